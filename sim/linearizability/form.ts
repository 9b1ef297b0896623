// The syntax tree that JSON and EDN histories are parsed into. Every node has its file offset, for error
// messages.

/** A parsed JSON or EDN value. `at` is the offset of its first character. */
export type ParsedValue =
  | { readonly kind: 'nil'; readonly at: number }
  /** A number, `true`, `false` or a symbol, as written. */
  | { readonly kind: 'plain'; readonly text: string; readonly at: number }
  | { readonly kind: 'text'; readonly text: string; readonly at: number }
  /** An EDN keyword. `text` omits the colon. */
  | { readonly kind: 'keyword'; readonly text: string; readonly at: number }
  | { readonly kind: 'list'; readonly items: readonly ParsedValue[]; readonly at: number }
  /** Keys and values alternate. */
  | { readonly kind: 'map'; readonly items: readonly ParsedValue[]; readonly at: number };

/** What is wrong with a text, and at which offset. */
export interface ParseProblem {
  readonly at: number;
  readonly message: string;
}

/**
 * The state of a parser: its text and its offset. `problem` keeps the first syntax error, at which parsing
 * stops.
 */
export interface ParseCursor {
  readonly text: string;
  /** Whether the text is JSON. Otherwise, it is EDN. */
  readonly isJson: boolean;
  /** Set if the text is a single line from the middle of a file, so that its end is not the end of the file. */
  readonly isLine?: true;
  at: number;
  problem: ParseProblem | undefined;
}

/** Records a syntax error, unless the cursor already has one. */
export function recordSyntaxError(cursor: ParseCursor, at: number, message: string): undefined {
  cursor.problem ??= { at, message };
  return undefined;
}

/** Records the error that the string, list or map which starts at `at` is never closed. */
export function recordUnclosedError(cursor: ParseCursor, at: number, what: string): undefined {
  const end = cursor.isLine
    ? 'does not end on its line'
    : 'never ends; the file seems to be cut off';
  return recordSyntaxError(cursor, at, `this ${what} ${end}`);
}

/** The text of a keyword or string, which names fields and types. */
export function keywordOrStringOf(form: ParsedValue | undefined): string | undefined {
  return form?.kind === 'keyword' || form?.kind === 'text' ? form.text : undefined;
}

export function keyword(text: string, at: number): ParsedValue {
  return { kind: 'keyword', text, at };
}

export function nil(at: number): ParsedValue {
  return { kind: 'nil', at };
}

/**
 * Normalizes a field name, so that `mod_revision`, `ModRevision` and `:mod-revision` all become `modrevision`.
 */
export function normalizedName(name: string): string {
  return /^[a-z]*$/.test(name) ? name : name.toLowerCase().replace(/[-_?\s]/g, '');
}

/**
 * Looks up a field of a map by its normalized name. An exact spelling wins, and among duplicates the last one.
 */
export function fieldOf(form: ParsedValue | undefined, name: string): ParsedValue | undefined {
  if (form?.kind !== 'map') return undefined;
  const { items } = form;
  for (let offset = items.length - 2; offset >= 0; offset -= 2) {
    if (keywordOrStringOf(items[offset]) === name) return items[offset + 1];
  }
  for (let offset = items.length - 2; offset >= 0; offset -= 2) {
    const word = keywordOrStringOf(items[offset]) ?? '';
    if (word.length >= name.length && normalizedName(word) === name) return items[offset + 1];
  }
  return undefined;
}

/** A field of a map. */
interface Field {
  /**
   * `name` is the field's name as written, `field` the normalized name, `label` the parsed key and `form` the
   * value.
   */
  readonly name: string;
  readonly field: string;
  readonly label: ParsedValue;
  readonly form: ParsedValue;
}

/** The fields of a map. Empty if the value is not a map. */
export function fieldsOf(map: ParsedValue | undefined): readonly Field[] {
  const fields: Field[] = [];
  if (map?.kind !== 'map') return fields;
  for (let offset = 0; offset < map.items.length; offset += 2) {
    const label = map.items[offset];
    const name = 'text' in label ? label.text : '';
    fields.push({ name, field: normalizedName(name), label, form: map.items[offset + 1] });
  }
  return fields;
}

/** The two items of a two-item list. Undefined for any other value. */
export function pairOf(form: ParsedValue | undefined): readonly ParsedValue[] | undefined {
  return form?.kind === 'list' && form.items.length === 2 ? form.items : undefined;
}

/** Whether a field has another value than nil, false, 0 or the empty text. */
export function isNonZeroValue(form: ParsedValue | undefined): boolean {
  if (form === undefined || form.kind === 'nil') return false;
  return !('text' in form && (form.text === 'false' || form.text === '0' || form.text === ''));
}
