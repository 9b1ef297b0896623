// Shorthands for the schemas of fields, each with a description for the manual.

import { type TObject, type TProperties, Type } from '@sinclair/typebox';

/** The schema of an object that allows no other fields, so that a misspelled one is noticed. */
export function object<P extends TProperties>(properties: P, description?: string): TObject<P> {
  return Type.Object(properties, {
    additionalProperties: false,
    ...(description === undefined ? {} : { description }),
  });
}

export const natural = (description: string) => Type.Integer({ minimum: 0, description });
export const text = (description: string) => Type.String({ description });
export const nodeId = (description: string) => Type.Integer({ minimum: 0, description });
export const nodeOrNone = (description: string) => Type.Integer({ minimum: -1, description });
export const ids = (description: string) =>
  Type.Array(Type.Integer({ minimum: 0 }), { description });

export const flag = (description: string) => Type.Optional(Type.Boolean({ description }));
export const choice = <const Value extends string>(values: readonly Value[], description: string) =>
  Type.Optional(
    Type.Unsafe<Value>(
      Type.Union(
        values.map((value: string) => Type.Literal(value)),
        { description },
      ),
    ),
  );
