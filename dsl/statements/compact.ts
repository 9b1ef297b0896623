import type { NodeId } from '../../core/index.ts';
import { faults } from '../../sim/index.ts';
import { eachMember, refusal } from '../run/actions/members.ts';
import { nodesOf, numberOf, type Scope } from '../run/scope.ts';
import type { Operand } from '../syntax/ast.ts';
import { NOWHERE } from '../syntax/tokens.ts';
import { after, count, made, node, optional, statement } from '../syntax/index.ts';
import { unclear } from '../syntax/wordings/wording.ts';
import { compactionEffect, ignoredKeep } from '../warnings/effects/on-storage.ts';

/** The value of `to` if it is omitted: compact all applied entries. The public type does not allow null. */
const APPLIED: Operand = { kind: 'number', value: 0, text: '', span: NOWHERE };
const isApplied = (index: Operand): boolean => index.kind === 'number' && index.text === '';

const to = made(
  optional(after('to', count('the index', 1, Number.MAX_SAFE_INTEGER, 'INDEX'))),
  (index) => index ?? APPLIED,
  (index) => (isApplied(index) ? null : index),
);

export const compact = statement({
  family: 'snapshots',
  syntax: ['compact', { node }, { to }],
  help: 'Takes a snapshot and drops the log that it covers. Since edition 0.9, `snapshot.keep` entries stay.',
  options: { 'to INDEX': 'drops the log up to exactly this entry' },
  example: 'compact 0 to 10',
  also: {
    'compact [log~ [of/on]] GROUP [[OF] log~] | GROUP compact~ [its/their] [log~]': 'compact GROUP',
    'compact [log~ [of/on]] GROUP [[OF] log~] [up] to/at/through [index/entry] NUMBER':
      'compact GROUP to NUMBER',
    'purge/trim/prune [log~ [of/on]] GROUP [[OF] log~] [[up] to/through [index/entry] NUMBER]': ({
      GROUP,
      NUMBER,
    }) =>
      unclear('dropping the beginning of a log is called `compact`', {
        [`compact ${GROUP}${NUMBER && ` to ${NUMBER}`}`]: '',
      }),
  },
  needs: () => ['snapshots'],
  effect: ({ node, to }, run) => [
    ...(isApplied(to) ? ignoredKeep(run) : []),
    ...nodesOf(node, run).map((id) =>
      compactionEffect(id, lastCovered(id, to, run) - keptBy(to, run), run),
    ),
  ],
  act: ({ node, to }, run) =>
    eachMember(node, run, (id) => {
      const { core, state } = run.world.node(id);
      const index = lastCovered(id, to, run);
      if (faults.compact(run.world, id, index, keptBy(to, run))) return undefined;
      const observed =
        core === null ? `it is ${state}` : `it has applied entries up to ${core.lastApplied}`;
      return refusal(id, `to have applied entry ${index}`, observed);
    }),
});

function lastCovered(id: NodeId, to: Operand, scope: Scope): number {
  const applied = scope.world.node(id).core?.lastApplied ?? 0;
  return isApplied(to) ? Math.max(1, applied) : numberOf(to, scope);
}

function keptBy(to: Operand, { world }: Scope): number {
  return isApplied(to) && world.edition.compactKeepsEntries === true
    ? world.settings.snapshotKeep
    : 0;
}

/** Whether a node's log is already compacted as far as a `compact` statement asks. */
export function isCompacted(id: NodeId, to: Operand, scope: Scope): boolean {
  return (scope.world.node(id).core?.log.baseIndex ?? 0) >= lastCovered(id, to, scope);
}
