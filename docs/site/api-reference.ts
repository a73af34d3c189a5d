/** Describes every route with its parameters, from the OpenAPI description that the server gives. */
import { readConfig } from '../../app/config.ts';
import { describeApi } from '../../server/openapi.ts';
import { allRoutes } from '../../server/routes/all-routes.ts';

interface Parameter {
  readonly name: string;
  readonly required: boolean;
  readonly description?: string;
  readonly schema: { readonly default?: unknown; readonly enum?: readonly unknown[] };
}

interface Operation {
  readonly summary: string;
  readonly parameters: readonly Parameter[];
}

export function apiReference(): string {
  const { paths } = describeApi(allRoutes, readConfig({})) as unknown as {
    paths: Record<string, Record<string, Operation>>;
  };
  return [
    '# HTTP API',
    'The server answers JSON under `/api`. [openapi.json](../api/openapi.json) describes every parameter and answer for programs. Errors are `application/problem+json` with a stable `code`. Where a token is set, send it as `Authorization: Bearer TOKEN`.',
    ...allRoutes.flatMap(({ method, path, example }) =>
      routeText(`${method.toUpperCase()} ${path}`, paths[path]![method]!, example),
    ),
  ].join('\n\n');
}

function routeText(title: string, { summary, parameters }: Operation, example: string): string[] {
  const rows = parameters.map(
    ({ name, required, description = '', schema }) =>
      `| \`${name}\` | ${[description, ...choices(schema), required ? 'required' : '']
        .filter((part) => part !== '')
        .join('; ')
        .replaceAll('|', '\\|')} |`,
  );
  return [
    `## ${title}`,
    `${summary[0]!.toUpperCase()}${summary.slice(1)}.`,
    ...(title.startsWith('GET') ? [`\`\`\`\n${example}\n\`\`\``] : []),
    ...(rows.length === 0 ? [] : [['| parameter | meaning |', '| --- | --- |', ...rows].join('\n')]),
  ];
}

function choices({ default: usual, enum: values }: Parameter['schema']): string[] {
  return [
    ...(values === undefined ? [] : [`one of ${values.map((value) => `\`${value}\``).join(', ')}`]),
    ...(usual === undefined ? [] : [`default \`${JSON.stringify(usual)}\``]),
  ];
}
