/** Merged forms in memory, as the library keeps them in its file. */
import type { Form } from '../../ingest/works/forms/forms.ts';
import type { KnownForm, KnownForms, MergedChange } from '../../ingest/works/merge/merge-changes.ts';
import { identityKeys, titleKeys } from '../../ingest/works/pairs/shared-keys.ts';

export class FormsInMemory implements KnownForms {
  readonly #components = new Map<number, readonly Form[]>();
  readonly #having = new Map<string, Set<KnownForm>>();
  #next = 1;

  apply({ replaced, components }: MergedChange): void {
    for (const component of replaced) {
      for (const form of this.#components.get(component) ?? [])
        for (const key of keysOf(form))
          for (const known of this.#having.get(key)!)
            if (known.component === component) this.#having.get(key)!.delete(known);
      this.#components.delete(component);
    }
    for (const forms of components) {
      const component = this.#next++;
      this.#components.set(component, forms);
      for (const form of forms) {
        const known = { form, component };
        for (const key of keysOf(form)) this.#having.set(key, (this.#having.get(key) ?? new Set()).add(known));
      }
    }
  }

  withIdentity(keys: readonly string[]): number[] {
    return this.#with('identity', keys).map(({ component }) => component);
  }

  withTitles(asked: readonly (readonly string[])[]): KnownForm[][] {
    return asked.map((keys) => this.#with('title', keys));
  }

  ofComponents(components: readonly number[]): Form[] {
    return components.flatMap((component) => this.#components.get(component) ?? []);
  }

  all(): Form[][] {
    return [...this.#components.values()].map((forms) => [...forms]);
  }

  #with(kind: string, keys: readonly string[]): KnownForm[] {
    return [...new Set(keys.flatMap((key) => [...(this.#having.get(`${kind} ${key}`) ?? [])]))];
  }
}

function keysOf(form: Form): string[] {
  return [...identityKeys(form).map((key) => `identity ${key}`), ...titleKeys(form).has.map((key) => `title ${key}`)];
}
