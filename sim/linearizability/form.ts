// The common tree for JSON and EDN, as far as histories need it, with the offset of every part.

/** A value in a file. `at` is the offset of its first character. */
export type Form =
  | { readonly kind: 'nil'; readonly at: number }
  /** A number, `true`, `false` or a symbol, as written. */
  | { readonly kind: 'plain'; readonly text: string; readonly at: number }
  | { readonly kind: 'text'; readonly text: string; readonly at: number }
  /** Without its colon. */
  | { readonly kind: 'keyword'; readonly text: string; readonly at: number }
  | { readonly kind: 'list'; readonly items: readonly Form[]; readonly at: number }
  /** Keys and values alternate. */
  | { readonly kind: 'map'; readonly items: readonly Form[]; readonly at: number };

/** What is wrong with a text, and at which offset. */
export interface FormProblem {
  readonly at: number;
  readonly message: string;
}

/** The position of a reader. It stops at the first problem. */
export interface Cursor {
  readonly text: string;
  /** Whether the text is JSON. Otherwise, it is EDN. */
  readonly isJson: boolean;
  /** Whether the text is only one line of a file that goes on. */
  readonly isLine?: true;
  at: number;
  problem: FormProblem | undefined;
}

/** Notes a problem. */
export function refuse(cursor: Cursor, at: number, message: string): undefined {
  cursor.problem ??= { at, message };
  return undefined;
}

/** Notes that something that starts at an offset has no end. */
export function refuseCutOff(cursor: Cursor, at: number, what: string): undefined {
  const end = cursor.isLine
    ? 'does not end on its line'
    : 'never ends; the file seems to be cut off';
  return refuse(cursor, at, `this ${what} ${end}`);
}

/** The text of a keyword or string, which names fields and types. */
export function wordOf(form: Form | undefined): string | undefined {
  return form?.kind === 'keyword' || form?.kind === 'text' ? form.text : undefined;
}

export function keyword(text: string, at: number): Form {
  return { kind: 'keyword', text, at };
}

export function nil(at: number): Form {
  return { kind: 'nil', at };
}

/** A name without what differs between `mod_revision`, `ModRevision` and `:mod-revision`. */
export function plainName(name: string): string {
  return /^[a-z]*$/.test(name) ? name : name.toLowerCase().replace(/[-_?\s]/g, '');
}

/** The value of a key in a map, by its plain name. The last one if there are several, but the exact name comes first. */
export function fieldOf(form: Form | undefined, name: string): Form | undefined {
  if (form?.kind !== 'map') return undefined;
  const { items } = form;
  for (let offset = items.length - 2; offset >= 0; offset -= 2) {
    if (wordOf(items[offset]) === name) return items[offset + 1];
  }
  for (let offset = items.length - 2; offset >= 0; offset -= 2) {
    const word = wordOf(items[offset]) ?? '';
    if (word.length >= name.length && plainName(word) === name) return items[offset + 1];
  }
  return undefined;
}

/** A field of a map. */
interface Field {
  /** Its name as written, its plain name, and the key that has the name. */
  readonly name: string;
  readonly field: string;
  readonly label: Form;
  readonly form: Form;
}

/** None for other values than maps. */
export function fieldsOf(map: Form | undefined): readonly Field[] {
  const fields: Field[] = [];
  if (map?.kind !== 'map') return fields;
  for (let offset = 0; offset < map.items.length; offset += 2) {
    const label = map.items[offset];
    const name = 'text' in label ? label.text : '';
    fields.push({ name, field: plainName(name), label, form: map.items[offset + 1] });
  }
  return fields;
}

/** The items of a list of two. */
export function pairOf(form: Form | undefined): readonly Form[] | undefined {
  return form?.kind === 'list' && form.items.length === 2 ? form.items : undefined;
}

/** Whether a field has another value than nil, false, 0 or the empty text. */
export function isSet(form: Form | undefined): boolean {
  if (form === undefined || form.kind === 'nil') return false;
  return !('text' in form && (form.text === 'false' || form.text === '0' || form.text === ''));
}
