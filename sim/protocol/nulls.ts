// Many JSON libraries write null for a field without a value, and Go's does for an empty list.

import { KindGuard, type TSchema } from '@sinclair/typebox';

/**
 * An answer in which each null has become what it stands for: a field that is left out, an empty list, or the -1 of
 * "no node". Any other null stays, as does everything in the `body` of a message.
 */
export function withoutNulls(schema: TSchema, value: unknown): unknown {
  if (KindGuard.IsArray(schema)) {
    if (!Array.isArray(value)) return value ?? [];
    return value.map((item) => withoutNulls(schema.items, item));
  }
  if (value === null) return schema.minimum === -1 ? -1 : null;
  if (!KindGuard.IsObject(schema) || typeof value !== 'object' || Array.isArray(value))
    return value;
  const { properties, required = [] } = schema;
  const fields = Object.entries(value).flatMap(([name, field]: [string, unknown]) => {
    if (!Object.hasOwn(properties, name)) return [[name, field] as const];
    if (field === null && !required.includes(name)) return [];
    return [[name, withoutNulls(properties[name], field)] as const];
  });
  return Object.fromEntries(fields);
}
