// adapters/samples.jsonl: calls and answers that have every field and every word of the protocol.
// The kits of compiled languages read each into their types, and must write it again.

import { ANSWER_SCHEMAS, CALL_SCHEMAS, type Schema } from './schema.ts';

export function samples(): string {
  const lines = [
    ...Object.values(CALL_SCHEMAS).flatMap((schema) =>
      [...allOf(schema), sampleOf(schema, 0, false)].map((value) => ({ type: 'call', value })),
    ),
    ...Object.entries(ANSWER_SCHEMAS).flatMap(([type, schema]) =>
      allOf(schema).map((value) => ({ type, value })),
    ),
  ];
  return [...new Set(lines.map((line) => `${JSON.stringify(line)}\n`))].join('');
}

function allOf(schema: Schema): unknown[] {
  return Array.from({ length: choicesIn(schema) }, (_, choice) => sampleOf(schema, choice, true));
}

/** How many samples it takes to have each word. A list has all of its own. */
function choicesIn({ anyOf, properties = {} }: Schema): number {
  return Math.max(anyOf?.length ?? 1, ...Object.values(properties).map(choicesIn));
}

/** No value is one that a language takes for "left out". */
function sampleOf(schema: Schema, choice: number, isFull: boolean): unknown {
  const { type, anyOf, items, properties, required = [], minimum = 0 } = schema;
  if (schema.const !== undefined) return schema.const;
  if (anyOf !== undefined) return sampleOf(anyOf[choice % anyOf.length], choice, isFull);
  if (items !== undefined) return isFull ? allOf(items) : [sampleOf(items, 0, false)];
  if (properties !== undefined) {
    const fields = Object.entries(properties).filter(([name]) => isFull || required.includes(name));
    return Object.fromEntries(fields.map(([name, one]) => [name, sampleOf(one, choice, isFull)]));
  }
  if (type === 'integer') return minimum < 0 && choice % 2 === 1 ? -1 : 7;
  if (type === 'boolean') return true;
  return type === 'string' ? 'a "é"\n' : 'Ym9keQ==';
}
