// Keeps other files from writing the fields of a node's parts, at no cost at run time.

/**
 * A class as other files see it: they read its fields, lists and maps, and change them only by its methods.
 * Each part exports just this type and a constructor, so no other file can name the writable class.
 */
export type Sealed<Part> = { readonly [Key in keyof Part]: ReadonlyField<Part[Key]> };

type ReadonlyField<Value> = Value extends (infer Item)[]
  ? readonly Item[]
  : Value extends Map<infer Key, infer Item>
    ? ReadonlyMap<Key, Item>
    : Value;
