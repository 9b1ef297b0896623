import { batchOf, type Switches } from '../raft/switches.ts';
import type { Unreachable } from './unreachable.ts';

const sendsAll = (on: Switches): boolean => batchOf(on) === Infinity;
const hasNoOp = (on: Switches): boolean => !on.has('no-no-op');
const hasNoHints = (on: Switches): boolean => on.has('no-hints');

const TO_THE_END = 'Every request reaches the end of the leader’s log, and so its commit index.';
const STEPS_BACK = 'The leader goes back one entry at a time, so it stops at the first conflict.';

export const REPLICATION: readonly Unreachable[] = [
  {
    cases: 'append-match/none/*/beyond',
    because: 'A request is empty only at the end of the leader’s log, or behind a large snapshot.',
    isRare: true,
  },
  {
    cases: 'append-match/none/stale',
    in: hasNoOp,
    because: 'An empty request follows the leader’s no-op, and no stale entry does.',
  },
  { cases: 'append-match/*/*/beyond', in: sendsAll, because: TO_THE_END },
  { cases: 'append-commit/below/same|higher', in: sendsAll, because: TO_THE_END },
  {
    cases: 'append-match/known/stale',
    in: (on) => sendsAll(on) && hasNoOp(on),
    because: 'Every request ends with an entry of the leader’s term, which no stale entry follows.',
  },
  { cases: 'append-match/known/stale', in: hasNoHints, because: STEPS_BACK },
  { cases: 'append-match/later-conflict', in: hasNoHints, because: STEPS_BACK },
  {
    cases: 'append-match/overlap|later-conflict',
    in: (on) => batchOf(on) === 1,
    because: 'A request has at most one entry.',
  },
  {
    cases: 'commit/older/last',
    in: hasNoOp,
    because: 'A leader’s log ends with its no-op or a later entry.',
  },
];
