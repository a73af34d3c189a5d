import { useSignal } from '@preact/signals';
import { useId } from 'preact/hooks';

/** Asks once for the token that changes need: this browser keeps it. */
export function TokenForm({ onToken, why }: { readonly onToken: (token: string) => void; readonly why: string }) {
  const token = useSignal('');
  const id = useId();
  return (
    <form
      class="change-form"
      onSubmit={(event) => {
        event.preventDefault();
        if (token.value.trim() !== '') onToken(token.value.trim());
      }}
    >
      <label for={id}>{why} It is the value of STEMMA_TOKEN; this browser keeps it.</label>
      <input
        id={id}
        type="password"
        autocomplete="off"
        value={token.value}
        onInput={(event) => {
          token.value = event.currentTarget.value;
        }}
      />
      <button type="submit" class="button is-main">
        Go on
      </button>
    </form>
  );
}
