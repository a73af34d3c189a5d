/** Flattens interfaces into lines of text, so that "nothing has disappeared" is a subset test. */

/** The path and type of every value in JSON lines. Keys that are data, such as names of sources, become `*`. */
export function shapeOf(jsonLines) {
  const values = /^[{[]\n/.test(jsonLines) ? [jsonLines] : jsonLines.trim().split('\n');
  return [...new Set(values.flatMap((line) => valueFacts(JSON.parse(line), '')))].sort();
}

function valueFacts(value, path) {
  if (value === null) return [path];
  if (Array.isArray(value)) return [path, ...value.flatMap((item) => valueFacts(item, `${path}[]`))];
  if (typeof value !== 'object') return [path, `${path}: ${typeof value}`];
  const isMap = /\.(byRule|sources|requests)$/.test(path);
  return [path, ...Object.entries(value).flatMap(([key, item]) => valueFacts(item, `${path}.${isMap ? '*' : key}`))];
}

/** The fields, types, values, defaults and bounds of a JSON Schema. `root` resolves its references. */
export function schemaFacts(schema, path, root = schema, seen = []) {
  if (typeof schema !== 'object' || seen.includes(schema)) return [];
  const inner = (part, suffix = '') => schemaFacts(part, path + suffix, root, [...seen, schema]);
  const target = schema.$ref
    ?.split('/')
    .slice(1)
    .reduce((node, key) => node[key], root);
  const bounds = ['minimum', 'maximum', 'minLength', 'maxLength', 'minItems', 'maxItems'];
  return [
    path,
    ...[schema.type ?? []].flat().map((type) => `${path}: ${type}`),
    ...(schema.enum ?? [schema.const ?? []].flat()).map((value) => `${path} = ${value}`),
    ...('default' in schema ? [`${path} default ${JSON.stringify(schema.default)}`] : []),
    ...bounds.filter((name) => name in schema).map((name) => `${path} ${name} ${schema[name]}`),
    ...(schema.required ?? []).map((name) => `${path}.${name} required`),
    ...[target, schema.anyOf, schema.oneOf, schema.allOf].flat().flatMap((part) => inner(part)),
    ...Object.entries(schema.properties ?? {}).flatMap(([name, part]) => inner(part, `.${name}`)),
    ...[schema.items, schema.prefixItems].flat().flatMap((part) => inner(part, '[]')),
    ...inner(schema.additionalProperties, '.*'),
  ];
}

/** What the operations of an OpenAPI document accept and answer. */
export function apiFacts(document) {
  const facts = { inputs: [], outputs: [] };
  const ofContent = (content = {}, path) =>
    Object.entries(content).flatMap(([type, { schema = {} }]) => schemaFacts(schema, `${path} ${type} `, document));
  for (const [url, operations] of Object.entries(document.paths)) {
    for (const [method, { parameters = [], requestBody, responses }] of Object.entries(operations)) {
      const route = `${method.toUpperCase()} ${url}`;
      const properties = Object.fromEntries(parameters.map(({ name, schema }) => [name, asInUrl(schema)]));
      const required = parameters.filter((one) => one.required).map(({ name }) => name);
      facts.inputs.push(
        ...schemaFacts({ properties, required }, `${route} `, document),
        ...ofContent(requestBody?.content, route),
      );
      for (const [status, { content }] of Object.entries(responses))
        facts.outputs.push(...ofContent(content, `${route} ${status}`));
    }
  }
  return facts;
}

/** In a URL, a boolean is one of two words, and a number may be a whole one. */
function asInUrl(schema) {
  if (schema.type === 'number') return { ...schema, type: ['number', 'integer'] };
  return schema.type === 'boolean'
    ? { type: 'string', enum: ['true', 'false'], default: String(schema.default) }
    : schema;
}

export function toolFacts(tools) {
  return {
    inputs: tools.flatMap(({ name, inputSchema }) => schemaFacts(inputSchema, name)),
    outputs: tools.flatMap(({ name, outputSchema }) => schemaFacts(outputSchema, `${name} result`)),
  };
}

/** Of missing fields inside a missing field, only the outer one is named. */
export function missing(before, now) {
  const present = new Set(now);
  const gone = [...new Set(before)].filter((fact) => !present.has(fact));
  return gone.filter(
    (fact) => !gone.some((outer) => fact.startsWith(outer) && /^[.:[ ]/.test(fact.slice(outer.length))),
  );
}

/** What would break a program that was written for `before`. Inputs may be loosened; outputs may grow. */
export function breaks(before, now) {
  const boundOf = (fact) => /^(.* (min|max)(?:imum|Length|Items)) (\S+)$/.exec(fact);
  const old = new Set(before.inputs);
  const oldBounds = new Map(
    before.inputs.map(boundOf).flatMap((bound) => (bound ? [[bound[1], Number(bound[3])]] : [])),
  );
  const isTighter = (fact) => {
    if (fact.endsWith(' required')) return old.has(fact.slice(0, fact.lastIndexOf('.')));
    const [, name, end, value] = boundOf(fact) ?? [];
    return end === 'max' ? Number(value) < oldBounds.get(name) : Number(value) > oldBounds.get(name);
  };
  return [
    ...missing(
      before.inputs.filter((fact) => !boundOf(fact) && !fact.endsWith(' required')),
      now.inputs,
    ),
    ...missing(
      before.outputs.filter((fact) => !boundOf(fact) && !fact.endsWith(': null')),
      now.outputs,
    ),
    ...new Set(now.inputs.filter((fact) => !old.has(fact) && isTighter(fact)).map((fact) => `now: ${fact}`)),
  ];
}

/** The flags in a command's help, without the names of their values. */
export function helpFacts(command, help) {
  const flags = [...help.matchAll(/^ {2}(?:(-\w), )?(--[\w-]+)( [<[]\S+)?/gm)].flatMap(([, short, long, value = '']) =>
    [short ?? [], long].flat().map((flag) => `${flag}${value && ' VALUE'}${value.includes('...') ? '...' : ''}`),
  );
  return [command, ...flags.map((flag) => `${command} ${flag}`)];
}
