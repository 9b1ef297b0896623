// The registry of statement kinds, and the `Action` type and help entries that are derived from it.

import { formsForHelp } from '../syntax/forms.ts';
import type { SyntaxLeaf } from '../syntax/parts.ts';
import type { Family, StatementKind } from '../statements/statement-kind.ts';
import { STATEMENT_FAMILIES } from '../statements/statement-kind.ts';
import type { Action } from '../syntax/ast.ts';
import * as all from '../statements/index.ts';

type FieldsOf<K> = K extends StatementKind<infer T> ? T : never;

type DeclaredFields = { readonly [K in keyof typeof all]: FieldsOf<(typeof all)[K]> };

declare module '../syntax/ast.ts' {
  // eslint-disable-next-line @typescript-eslint/no-empty-object-type
  interface FieldsByKind extends DeclaredFields {}
}

/** Every kind of statement by its name. */
export const statementKinds: ReadonlyMap<string, StatementKind<unknown>> = new Map(
  Object.entries(all).sort(([one], [other]) => (one < other ? -1 : 1)),
);

/** The words and values of a statement, in the order of the text. */
export function leavesOf(action: Action): readonly SyntaxLeaf[] {
  const found: SyntaxLeaf[] = [];
  statementKinds.get(action.kind)?.syntax.leaves(action, found);
  return found;
}

/** The help entry of a statement. */
export interface CommandHelp {
  /** The statement's kind as separate words, such as `tick until`. */
  readonly name: string;
  /** The statement's usage forms, with placeholders in capitals. */
  readonly forms: readonly string[];
  /** The description: one or two sentences. */
  readonly help: string;
  /** The forms that help prints: only the shortest if there are `options`, and otherwise all. */
  readonly usage: readonly string[];
  readonly options: Readonly<Record<string, string>>;
  /** An example that is valid in a test with five nodes. */
  readonly example: string;
  readonly family: Family;
}

/** The help for `end`, which is parsed with its block and so has no declaration of its own. */
const END_HELP: CommandHelp = {
  name: 'end',
  forms: ['end'],
  help: 'Closes `repeat` and `define`.',
  usage: ['end'],
  options: {},
  example: 'repeat 2 times\n  tick\nend',
  family: 'files and tests',
};

const declaredStatementHelp = [...statementKinds].flatMap(([kind, statement]): CommandHelp[] => {
  const { syntax, help, example, family, options = {} } = statement;
  const name = kind.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  const forms = formsForHelp(syntax.form);
  const usage = usageOf(forms, Object.keys(options));
  return kind === 'call' ? [] : [{ name, forms, help, usage, options, example, family }];
});

/** The forms that help prints. A last word that is listed as an option is elided: `show state` gives `show …`. */
function usageOf(forms: readonly string[], options: readonly string[]): readonly string[] {
  const [plain = ''] = forms;
  if (options.length === 0) return forms;
  const last = options.find((option) => plain.endsWith(` ${option}`));
  return [last === undefined ? plain : `${plain.slice(0, -last.length)}…`];
}

/** The help entries of all statements, ordered by category. */
export const commands: readonly CommandHelp[] = STATEMENT_FAMILIES.flatMap((family) =>
  [...declaredStatementHelp, END_HELP].filter((each) => each.family === family),
);

const byFirstWord = Map.groupBy(commands, ({ forms }) => forms[0]?.split(' ')[0] ?? '');

/** The words that statements begin with. */
export const firstWords: readonly string[] = [...byFirstWord.keys()];

/** The help entries of the statements that start with a lower-case word. */
export function commandsStartingWith(word: string): readonly CommandHelp[] {
  return byFirstWord.get(word) ?? [];
}
