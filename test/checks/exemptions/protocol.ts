// Nodes that their library stops, logs on a disk of their own, and wiped nodes.

import type { AdapterOutput, Call } from '../../../sim/protocol/index.ts';
import {
  changing,
  type Habit,
  hasDiskThread,
  libraryWith,
  onlyStoresSnapshotsOf,
} from '../../designs/habits.ts';
import type { Edit } from '../../designs/planted.ts';
import type { SomeCases } from './trial.ts';

const LED = 'cluster of 3; elect 0; tick until all follow 0; tick 3';
const ANY_END = 'allow error superseded, not-leader, timed-out:';

/** A library that stops one node when a condition holds. Each start of the node makes its own condition. */
export function stopping(
  node: number,
  condition: (start: Call<'start'>) => (output: AdapterOutput, call: Call) => boolean,
) {
  const habit: Habit = (inner, start) => {
    const holds = condition(start);
    return changing((output, call) => {
      if (start.id === node && holds(output, call)) output.stopped = 'goodbye';
    })(inner, start);
  };
  return () =>
    libraryWith([habit], ['tells-removed'], {
      can: [
        'campaign',
        'timeouts',
        'changes',
        'learners',
        'concurrent-writes',
        'progress',
        'write-errors',
      ],
    });
}

function atFailedWrite(hasError = false) {
  let fails = hasError;
  return ({ write }: AdapterOutput, { call }: Call): boolean =>
    (fails ||= call === 'failStorage') && write !== undefined;
}

export function atTick(tick: number) {
  let ticks = 0;
  return (_: AdapterOutput, { call }: Call): boolean => call === 'tick' && ++ticks === tick;
}

const WRITE_FAILS = `${LED}; disk 2 fails next write; client a; tick 10`;

/** Only n3 gets the entry that adds it, and the next leader commits another. */
const ADDITION_IS_LOST = `no convergence; ${LED}; cut 0 -> {1 2}; ${ANY_END} add 3 as learner through 0; tick 5; crash 0; elect 1; tick 5`;

/** n2 stores the snapshot of n0 without loading it, and then gets the older one of n1. */
const TWO_SNAPSHOTS =
  `${LED}; isolate 2; client a; tick until {0 1} has applied a; compact 1; client b; tick until {0 1} has applied b; ` +
  'compact 0; tick; heal; tick 5; crash 0; elect 1; eventually 2 has applied b';

const storesPartOfSnapshot = changing(({ write }) => {
  if (write?.snapshot)
    write.snapshot = { ...write.snapshot, data: write.snapshot.data.slice(0, -1) };
});

/** n1 is wiped and added again, and the leader's snapshot is from the time when n1 was the sole voter. */
const SOLE_VOTER_RETURNS =
  'cluster of 2; set snapshot.every to 10; elect 1; tick 5; remove 0; tick 20; client a b c d e f g h i; tick 40; ' +
  'add 2; tick 20; add 3; tick 20; wipe 1; tick until one leader; add 1; repeat 20 times; settle; tick; end';

/** A seed node founds a cluster whenever its disk is empty, even if it was told to join. */
export function bootstraps(seed: number): Edit {
  const resume = "if (on.has('resumes')) maybeResume(node);";
  const found = `if (joins && node.id === ${seed} && log.last.index === 0) {
    log.append([{ index: 1, term: 1, kind: 'configuration', members: { voters: [node.id] } }]);
    node.hard = { ...node.hard, term: 1 };
    node.store({ entries: log.after(0) });
  }`;
  return ['inputs.ts', resume, `${found} ${resume}`];
}

export const PROTOCOL = {
  'crash/storage-error': {
    legal: { library: stopping(2, () => atFailedWrite()), lines: WRITE_FAILS },
    bug: {
      mistake: 'gives up again after its restart',
      library: stopping(2, ({ term }) => atFailedWrite(term > 0)),
      lines: WRITE_FAILS,
    },
  },
  'crash/removed': {
    legal: {
      library: stopping(
        2,
        () =>
          ({ write }) =>
            write?.entries?.at(-1)?.members?.voters.includes(2) === false,
      ),
      lines: `${LED}; remove 2; eventually 2.state is down`,
    },
    bug: {
      mistake: 'stops a node whose removal only a cut-off leader has',
      library: stopping(2, () => atTick(60)),
      lines: `no convergence; ${LED}; cut 0 <-> {1 2}; ${ANY_END} remove 2 through 0; tick 60`,
    },
  },
  'crash/lost-addition': {
    legal: { library: stopping(3, () => atTick(80)), lines: `${ADDITION_IS_LOST}; tick 80` },
    bug: {
      mistake: 'stops a node whose lost addition is replaced together with a new one',
      library: stopping(
        3,
        () =>
          ({ write }) =>
            write?.entries?.some(({ term }) => term > 1) === true,
      ),
      lines: `${ADDITION_IS_LOST}; cut 2 -> 1; ${ANY_END} add 3 as learner through 1; tick 10`,
    },
  },
  'crash/older-snapshot': {
    legal: {
      library: () => libraryWith([hasDiskThread, onlyStoresSnapshotsOf(0)]),
      lines: TWO_SNAPSHOTS,
    },
    bug: {
      mistake: 'stores only a part of the older snapshot',
      library: () => libraryWith([hasDiskThread, storesPartOfSnapshot, onlyStoresSnapshotsOf(0)]),
      lines: TWO_SNAPSHOTS,
      failsBy: 'other-content',
    },
  },
  'leader-lacks-entry/former-sole-voter': {
    legal: { design: 'sole-voter', lines: SOLE_VOTER_RETURNS, endsRun: true },
    bug: {
      mistake: 'founds a new cluster on a wiped seed node',
      design: 'sole-voter',
      edits: [bootstraps(1)],
      lines: SOLE_VOTER_RETURNS,
      failsBy: 'position-reused',
    },
  },
} satisfies SomeCases;
