import type { Name, Operand } from '../syntax/ast.ts';
import { spellingHint } from '../syntax/diagnostics.ts';
import {
  after,
  count,
  either,
  flag,
  list,
  listValue,
  optionNameOperand,
  optionalList,
  userDefinedName,
  librarySettingValue,
  setting,
  statement,
} from './building-blocks.ts';
import type { OperandChecker } from '../syntax/operand-checker.ts';
import { CLUSTER_SETTINGS, nodeProperty } from '../words/properties.ts';

const option = either({
  learners: [
    { count: count('the number of learners', 0, ({ nodes }) => nodes, 'M') },
    'learners/learner',
  ],
  sessions: ['sessions', { count: count('the number of sessions', 1, 1_000_000, 'M') }],
  logs: ['logs', { logs: list(listValue) }],
  unsafeRejoin: ['unsafe rejoin'],
  durable: ['durable state machine/machines'],
  own: [
    'setting',
    { name: userDefinedName },
    { value: librarySettingValue },
    { isOptional: flag('if possible') },
  ],
  setting: [
    { name: optionNameOperand('OPTION') },
    { value: setting },
    { isOptional: flag('if possible') },
  ],
});

/** The `cluster of` statement, which begins a test. `dsl/scope/setup.ts` builds the cluster from its fields. */
export const cluster = statement({
  family: 'files and tests',
  syntax: [
    'cluster of',
    { size: count('the size of a cluster', 1, ({ nodes }) => nodes) },
    { options: optionalList(after('with', list(option, ','))) },
  ],
  help: 'Starts a test with N nodes, n0 to n(N-1).',
  options: {
    'with OPTION VALUE': 'changes a setting, such as `preVote off`',
    'with OPTION VALUE if possible': 'the same, but never skips the test',
    'with M learners': 'adds M learners',
    'with logs [TERM …] …': 'gives the terms of each node’s log, such as `[1 1 2]`',
    'with sessions M': 'keeps M client sessions instead of 1,000',
    'with unsafe rejoin': 'lets a wiped node rejoin as if it had lost nothing',
    'with durable state machine': 'makes applied state survive a crash',
    'with setting NAME VALUE': 'changes a library’s own setting, such as `asyncWrites on`',
    'with setting NAME VALUE if possible': 'the same, but never skips the test',
  },
  example: 'cluster of 3 with preVote on, checkQuorum off',
  also: {
    '[create/start/new/with] [a] [new] (cluster [of/with] [size] [=/:] NUMBER [MACHINES] | NUMBER [-] MACHINES [cluster] | nodes/servers [=/:] NUMBER) [[,] [with/and] OPTIONS]':
      ({ NUMBER, OPTIONS }) => `cluster of ${NUMBER}${OPTIONS && ` with ${OPTIONS}`}`,
    'cluster [of] NUMBER [MACHINES] [,] [with] seed [=] ITEM': 'seed ITEM\ncluster of NUMBER',
    'cluster [of] NUMBER [MACHINES] with [OPTIONS ,/and] WORLD [=/:/of] SETTING [entry~]': ({
      NUMBER,
      OPTIONS,
      WORLD,
      SETTING,
    }) => `cluster of ${NUMBER}${OPTIONS && ` with ${OPTIONS}`}\nset ${WORLD} to ${SETTING}`,
    // Snapshots, sessions, ReadIndex and transfers need no option, so the `with` clause is dropped.
    'cluster of NUMBER with [client] snapshots/sessions/readindex/transfer': 'cluster of NUMBER',
    'cluster of NUMBER with learner ID': ({ NUMBER, ID }) =>
      ID.replace('n', '') === NUMBER ? `cluster of ${NUMBER} with 1 learner` : undefined,
  },
  describe: (fields, tests, span) => tests.begin({ kind: 'cluster', ...fields }, span),
  check: ({ size, options }, by) => {
    const seen = new Set<string>();
    for (const one of options) {
      const name = 'name' in one ? one.name.text.toLowerCase() : one.kind;
      const { span } = 'name' in one ? one.name : size;
      if (seen.has(name))
        by.accept('duplicate', span, `\`${name}\` is given twice`, 'delete one of them');
      seen.add(name);
      if (one.kind === 'setting') checkSetting(one.name, one.value, by);
      if (one.kind === 'logs') checkLogs(one.logs, size, by);
    }
  },
});

function checkSetting(name: Name, value: Operand, check: OperandChecker): void {
  const property = nodeProperty(name.text);
  if (property?.sets !== undefined && CLUSTER_SETTINGS.includes(property.name)) {
    return check.setting(value, property.name, property.sets);
  }
  const known = [...CLUSTER_SETTINGS, 'logs', 'learners', 'sessions'];
  const message = `a cluster has no option \`${name.text}\``;
  check.accept('unknown-option', name.span, message, spellingHint(name.text, known));
}

function checkLogs(logs: readonly Operand[], cluster: Operand, check: OperandChecker): void {
  for (const size of check.valuesOf(cluster)) {
    if (size.kind !== 'number' || size.value === logs.length) continue;
    const message = `a cluster of ${size.text} needs ${size.text} logs, one per node, but there are ${logs.length}`;
    check.accept('logs', cluster.span, message, 'use `[]` for a node with an empty log');
  }
  const terms: number[][] = [];
  for (const log of logs) {
    const items = log.kind === 'list' ? log.items : [];
    for (const item of items) check.count(item, 'a term', 1, 1_000_000);
    const numbers = items.map((item) => (item.kind === 'number' ? item.value : NaN));
    if (numbers.some((term, offset) => offset > 0 && term < (numbers[offset - 1] ?? 0))) {
      const message = 'the terms in a log never decrease';
      check.accept('logs', log.span, message, 'write them in ascending order, such as [1 1 2]');
    }
    terms.push(numbers);
  }
  checkInitialLogMatching(logs, terms, check);
}

/** Rejects initial logs that violate Log Matching: they share an index and term, but differ before that entry. */
function checkInitialLogMatching(
  logs: readonly Operand[],
  terms: readonly number[][],
  check: OperandChecker,
): void {
  const prefixes = new Map<string, string>();
  terms.forEach((log, node) => {
    let prefix = '';
    for (const [offset, term] of log.entries()) {
      const place = `entry ${offset + 1} of term ${term}`;
      const known = prefixes.get(place);
      const operand = logs[node];
      if (known !== undefined && known !== prefix && operand !== undefined) {
        const message = `two of these logs have ${place}, but differ before it, which Raft rules out`;
        const hint = 'make the earlier terms equal, or change the term of that entry';
        check.accept('logs', operand.span, message, hint);
        return;
      }
      prefixes.set(place, prefix);
      prefix = `${prefix} ${term}`;
      if (prefix.length > 20_000) return;
    }
  });
}
