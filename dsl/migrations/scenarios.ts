// Scenarios of earlier releases. A file that names its edition keeps those meanings of its lines that were
// legitimate then. Each line is translated in memory, and only `fmt` writes the translation.

import { type EditionName, isNewerVersion, type WorldSetup } from '../../sim/index.ts';
import type { Operand, Statement } from '../syntax/ast.ts';
import { checkStatement } from '../kinds/check-statement.ts';
import { commandsStartingWith } from '../kinds/kinds.ts';
import { IGNORE_DIAGNOSTICS, type AmbiguityFamily } from '../syntax/diagnostics.ts';
import { DEFAULT_LIMITS } from '../syntax/limits.ts';
import { OperandChecker } from '../syntax/operand-checker.ts';
import { printStatements } from '../kinds/printer.ts';
import { PLURAL_OF_ROLE } from '../words/vocabulary.ts';

/** What 0.1.0 called some faults and a profile. Its files name no edition. */
const RENAMED_FAULTS: Readonly<Record<string, string>> = {
  calm: 'clients',
  swizzles: 'staggered-clogs',
  suicides: 'leader-crashes',
  forgetting: 'forgotten-leaders',
  moments: 'triggered-faults',
  laggards: 'lagging-followers',
  depositions: 'stale-leaders',
  relapses: 'repeated-crashes',
  rivalries: 'campaigns',
  handovers: 'disturbed-transfers',
  departures: 'returning-members',
  schisms: 'split-reconfigurations',
};

/** The first edition that rejected each family of ambiguous lines. */
const REJECTED_SINCE = {
  other: '0.7',
  misreading: '1.0',
  group: '1.1',
  data: '1.2',
  trigger: '2.0',
} as const;

/** Statement keywords added after 0.5.0. Older files may use them as names of definitions, which then win. */
const REDEFINABLE_KEYWORDS = [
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
  'stage',
  'time',
  'waive',
];

/** Today's text for a statement below the line `edition`, or undefined if the statement means the same. */
export function migratedLine(
  statement: Statement,
  edition: EditionName | undefined,
  file: { isKey(word: string): boolean },
): string | undefined {
  if (statement.action.kind === 'runRandom') return withRenamedFaults(statement);
  if (!isBefore('2.0', edition) || 'body' in statement.action) return undefined;
  const [written] = printStatements([statement]);
  let [line] = isBefore('0.6', edition) ? printStatements([withPluralRoles(statement)]) : [written];
  if (isBefore('0.8', edition)) line = line.replace(/(?<=^|: )shut down (?!.* cleanly)/, 'crash ');
  line = withEventOnAnyNode(line);
  if (isBefore('1.2', edition) && line.includes('operator is') && file.isKey('operator'))
    line = line.replaceAll(/(?<=[ (])operator(?= is (?:not )?done\b)/g, 'stateMachine.operator');
  return line === written ? undefined : line;
}

/** Whether an edition ran the ambiguous lines of a family, each with the meaning that the parser gives it. */
export function ranWithWarning(
  family: AmbiguityFamily | undefined,
  edition: EditionName | undefined,
): boolean {
  return isBefore(REJECTED_SINCE[family ?? 'other'], edition);
}

/** Whether a word, in lower case, cannot be the name of a definition. */
export function isReserved(word: string): boolean {
  return commandsStartingWith(word).length > 0 && !REDEFINABLE_KEYWORDS.includes(word);
}

/** The settings that a stored run on a library needs to fail as it did. */
export function librarySettingsOf(test: {
  readonly writtenIn?: EditionName | undefined;
}): Partial<WorldSetup> {
  return {
    ...(isBefore('0.7', test.writtenIn) && { writesBeforeCatchUp: true }),
    ...(isBefore('1.1', test.writtenIn) && { sendsOrdersAtOnce: true }),
  };
}

/** Before 3.0, busy clients sent in the same ticks, and a request could time out before it was sent. */
export function clientSettingsOf(test: {
  readonly writtenIn?: EditionName | undefined;
}): Partial<WorldSetup> {
  return isBefore('3.0', test.writtenIn) ? { hasHastyClients: true } : {};
}

/** Before 2.0, no client asked for a session. That takes a round trip, which would shift every later line. */
export function hostSettingsOf(
  test: { readonly writtenIn?: EditionName | undefined },
  { ownSettings = new Map() }: Pick<WorldSetup, 'ownSettings'>,
): Partial<WorldSetup> {
  if (!isBefore('2.0', test.writtenIn)) return {};
  return { ownSettings: new Map([['plainClients', 1], ...ownSettings]) };
}

function isBefore(later: EditionName, edition: EditionName | undefined): boolean {
  return edition !== undefined && isNewerVersion(later, edition);
}

function withRenamedFaults(statement: Statement): string | undefined {
  const [written] = printStatements([statement]);
  const line = written.replaceAll(/(?<=with |, )[a-z]+(?=,|$)/gi, (name) =>
    Object.hasOwn(RENAMED_FAULTS, name.toLowerCase()) ? RENAMED_FAULTS[name.toLowerCase()] : name,
  );
  return line === written ? undefined : line;
}

/** One node was enough for `event elected on {1 2}`. A watch means that in any case. */
function withEventOnAnyNode(line: string): string {
  if (/(?:^|: )(?:always|never) /.test(line)) return line;
  return line.replaceAll(
    /(?<!not )(event [\w-]+) on \{([^\s{}]+(?: [^\s{}]+)+)\}/g,
    (_, event: string, nodes: string) =>
      `(${nodes
        .split(' ')
        .map((node) => `${event} on ${node}`)
        .join(' or ')})`,
  );
}

/** `crash follower` crashed all followers. */
function withPluralRoles(statement: Statement): Statement {
  const finder = new GroupFinder(IGNORE_DIAGNOSTICS, DEFAULT_LIMITS, 0, new Map());
  checkStatement(statement, finder);
  const pluralOf = (value: unknown): unknown => {
    const group = finder.groups.find((one) => one === value);
    if (group?.kind !== 'word') return value;
    return { ...group, text: PLURAL_OF_ROLE.get(group.text.toLowerCase()) ?? group.text };
  };
  return JSON.parse(JSON.stringify(statement, (_, value) => pluralOf(value))) as Statement;
}

/** Collects the operands that may name several nodes. */
class GroupFinder extends OperandChecker {
  readonly groups: Operand[] = [];

  override nodesIn(operand: Operand): void {
    this.groups.push(operand);
  }

  override endpointsIn(operand: Operand): void {
    this.groups.push(operand);
  }
}
