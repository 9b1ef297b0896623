// Building blocks for the TypeBox schemas of stored data, and for the types derived from them.
// TypeBox is slow to load, so the code of a plain `run` or `fuzz` imports only types from a file
// with schemas.

import {
  type Static,
  type TNull,
  type TObject,
  type TOptional,
  type TProperties,
  type TSchema,
  type TUnion,
  type TUnsafe,
  Type,
} from '@sinclair/typebox';
import { TypeCompiler } from '@sinclair/typebox/compiler';

type DeepReadonly<T> = T extends object ? { readonly [Key in keyof T]: DeepReadonly<T[Key]> } : T;

/** The type of the values that fit a schema. */
export type DataOfSchema<Schema extends TSchema> = DeepReadonly<Static<Schema>>;

/**
 * An object with one schema for each field of `T`. Use it with `satisfies`, so that the compiler
 * reports a field of `T` that has no schema.
 */
export type FieldSchemasOf<T> = Record<keyof T, TSchema>;

export const CountSchema = Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });
export const StringSchema = Type.String();
export const StringArraySchema = Type.Array(StringSchema);

export function strictObjectSchema<Fields extends TProperties>(fields: Fields): TObject<Fields> {
  return Type.Object(fields, { additionalProperties: false });
}

export function stringEnumSchema<Word extends string>(words: readonly Word[]): TUnsafe<Word> {
  return Type.Unsafe<Word>(Type.Union(words.map((word) => Type.Literal(word))));
}

export function orNull<Schema extends TSchema>(schema: Schema): TUnion<[Schema, TNull]> {
  return Type.Union([schema, Type.Null()]);
}

/** Makes a field's schema optional. Its type also allows undefined, which JSON leaves out. */
export function optional<Schema extends TSchema>(
  schema: Schema,
): TOptional<TUnsafe<Static<Schema> | undefined>> {
  return Type.Optional(Type.Unsafe<Static<Schema> | undefined>(schema));
}

/** Compiles a schema into a function that says what is wrong with a value, or returns undefined. */
export function compileSchemaValidator(schema: TSchema): (value: unknown) => string | undefined {
  const compiled = TypeCompiler.Compile(schema);
  return (value) => {
    if (compiled.Check(value)) return undefined;
    const { path = '', message = '' } = compiled.Errors(value).First() ?? {};
    return `${path.slice(1).replaceAll('/', '.') || 'all of it'}: ${message.toLowerCase()}`;
  };
}
