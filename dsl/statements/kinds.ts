// The kinds of statements by their names, and the tree that their syntax makes.

import { formsOf } from '../syntax/forms.ts';
import type { Leaf } from '../syntax/parts.ts';
import type { Family, StatementKind } from '../syntax/statement-kind.ts';
import { FAMILIES } from '../syntax/statement-kind.ts';
import * as all from './index.ts';

type FieldsOf<K> = K extends StatementKind<infer T> ? T : never;

/** What a statement does: the fields of its syntax. `kind` is its name in the list. */
export type Action = {
  readonly [K in keyof typeof all]: { readonly kind: K } & FieldsOf<(typeof all)[K]>;
}[keyof typeof all];

/** Every kind of statement by its name. */
export const kinds: ReadonlyMap<string, StatementKind<unknown>> = new Map(
  Object.entries(all).sort(([one], [other]) => (one < other ? -1 : 1)),
);

/** The words and values of a statement, in the order of the text. */
export function leavesOf(action: Action): readonly Leaf[] {
  const found: Leaf[] = [];
  kinds.get(action.kind)?.syntax.leaves(action, found);
  return found;
}

/** A statement as help explains it. */
export interface CommandHelp {
  /** The words that distinguish it. */
  readonly name: string;
  /** Every form it has; the author fills in what is in capitals. */
  readonly forms: readonly string[];
  /** One or two sentences. */
  readonly help: string;
  /** The plainest form if `options` says what can follow it, and otherwise every form. */
  readonly usage: readonly string[];
  readonly options: Readonly<Record<string, string>>;
  /** Lines that are legal without changes, inside a test of five nodes. */
  readonly example: string;
  readonly family: Family;
}

/** `end` is read with the block that it closes. */
const END: CommandHelp = {
  name: 'end',
  forms: ['end'],
  help: 'Closes `repeat` and `define`.',
  usage: ['end'],
  options: {},
  example: 'repeat 2 times\n  tick\nend',
  family: 'files and tests',
};

const explained = [...kinds].flatMap(([kind, statement]): CommandHelp[] => {
  const { syntax, help, example, family, options = {} } = statement;
  const name = kind.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  const forms = formsOf(syntax.form);
  const usage = usageOf(forms, Object.keys(options));
  return kind === 'call' ? [] : [{ name, forms, help, usage, options, example, family }];
});

/** `show …` instead of `show state` if `state` is an option itself. */
function usageOf(forms: readonly string[], options: readonly string[]): readonly string[] {
  const [plain = ''] = forms;
  if (options.length === 0) return forms;
  const last = options.find((option) => plain.endsWith(` ${option}`));
  return [last === undefined ? plain : `${plain.slice(0, -last.length)}…`];
}

/** All statements, by their families. */
export const commands: readonly CommandHelp[] = FAMILIES.flatMap((family) =>
  [...explained, END].filter((each) => each.family === family),
);

const byFirstWord = new Map<string, CommandHelp[]>();
for (const command of commands) {
  const [first = ''] = command.forms[0]?.split(' ') ?? [];
  byFirstWord.set(first, [...(byFirstWord.get(first) ?? []), command]);
}

/** The words that statements begin with. */
export const firstWords: readonly string[] = [...byFirstWord.keys()];

/** The statements that begin with `word`, in lower case. */
export function commandsAt(word: string): readonly CommandHelp[] {
  return byFirstWord.get(word) ?? [];
}

/** First words that came after 0.5.0. Older files may define them, and a definition then counts instead. */
const LATER_WORDS = [
  'apply',
  'leave',
  'report',
  'setting',
  'aim',
  'call',
  'edition',
  'elect',
  'fail',
  'keep',
  'let',
  'mark',
  'nominate',
  'shut',
  'source',
  'time',
  'waive',
];

/** Whether a word, in lower case, cannot be the name of a definition. */
export function isReserved(word: string): boolean {
  return byFirstWord.has(word) && !LATER_WORDS.includes(word);
}
