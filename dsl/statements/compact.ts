import { faults } from '../../sim/index.ts';
import { eachNodeUntilProblem, rejectionProblem } from '../scope/members.ts';
import { nodesOf } from '../scope/scope.ts';
import type { Operand } from '../syntax/ast.ts';
import { NOWHERE } from '../syntax/tokens.ts';
import { after, count, mapPart, node, optional, statement } from './building-blocks.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { waitFirstAdvice } from '../actions/wait-first.ts';
import { compactionProbe } from '../probes/effects/on-storage.ts';
import {
  isIndexOmitted,
  compactionTargetIndex,
  entriesKeptByCompact,
} from '../actions/compaction.ts';

/** The value of `to` if it is omitted: compact all applied entries. The public type does not allow null. */
const UP_TO_LAST_APPLIED: Operand = { kind: 'number', value: 0, text: '', span: NOWHERE };

const to = mapPart(
  optional(after('to', count('the index', 1, Number.MAX_SAFE_INTEGER, 'INDEX'))),
  (index) => index ?? UP_TO_LAST_APPLIED,
  (index) => (isIndexOmitted(index) ? null : index),
);

export const compact = statement({
  family: 'snapshots',
  syntax: ['compact', { node }, { to }],
  help: 'Takes a snapshot and drops the log that it covers. `snapshot.keep` entries stay.',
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
      rejectWithChoices('dropping the beginning of a log is called `compact`', {
        [`compact ${GROUP}${NUMBER && ` to ${NUMBER}`}`]: '',
      }),
  },
  needs: () => ['snapshots'],
  effect: ({ node, to }, run) =>
    nodesOf(node, run).map((id) =>
      compactionProbe(id, compactionTargetIndex(id, to, run) - entriesKeptByCompact(to, run), run),
    ),
  act: ({ node, to }, run) =>
    eachNodeUntilProblem(node, run, (id) => {
      const { core, state } = run.world.node(id);
      const index = compactionTargetIndex(id, to, run);
      if (faults.compact(run.world, id, index, entriesKeptByCompact(to, run))) return undefined;
      const observed =
        core === null ? `it is ${state}` : `it has applied entries up to ${core.lastApplied}`;
      const why = waitFirstAdvice(id, isIndexOmitted(to) ? undefined : index, run.world);
      return { ...rejectionProblem(id, `to have applied entry ${index}`, observed), why };
    }),
});
