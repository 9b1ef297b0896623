// The fields and choices that a JSON Schema allows.

/** The keywords that lead to a field or a choice. */
export interface Schema {
  readonly $ref?: string;
  readonly anyOf?: readonly Schema[];
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly const?: string | number;
  readonly enum?: readonly (string | number)[];
}

/** The protocol's calls and answers, by their names in `$defs`. */
const LINES = ['call', 'helloAnswer', 'tickAnswer', 'answer'];

/** The fields of docs/protocol.schema.json, whichever definitions they share. */
export function protocolFieldsIn(text: string): string[] {
  const root = JSON.parse(text) as object;
  return LINES.flatMap((name) => schemaFieldsOf({ $ref: `#/$defs/${name}` }, name, root));
}

/** Paths such as `call.start.entries[].kind`, and choices such as `answer.status.role=leader`. */
export function schemaFieldsOf(schema: Schema, path: string, root: object = schema): string[] {
  const { $ref, anyOf = [], items, properties = {} } = schema;
  if ($ref !== undefined) return schemaFieldsOf(targetOf($ref, root), path, root);
  const call = 'call' in properties ? properties.call.const : undefined;
  const owner = call === undefined ? path : `${path}.${call}`;
  return [
    ...[schema.const ?? [], schema.enum ?? []].flat().map((choice) => `${path}=${choice}`),
    ...anyOf.flatMap((one) => schemaFieldsOf(one, path, root)),
    ...(items === undefined ? [] : schemaFieldsOf(items, `${path}[]`, root)),
    ...Object.entries(properties).flatMap(([name, field]) => [
      `${owner}.${name}`,
      ...schemaFieldsOf(field, `${owner}.${name}`, root),
    ]),
  ];
}

function targetOf(reference: string, root: object): Schema {
  const [, ...keys] = reference.split('/');
  return keys.reduce((node, key) => (node as Record<string, object>)[key], root);
}
