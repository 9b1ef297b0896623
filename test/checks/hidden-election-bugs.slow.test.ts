// Bugs in elections that a transfer, a lease, an old request or a library's design must not hide.

import { expect, it } from 'vitest';
import { ELECT, LED, PLAIN } from './bugs.ts';
import { outcomeOf } from './case.ts';
import { before, eachTick, TIMER_NEEDS_ACCEPTANCE } from './exemptions/elections/edits.ts';
import { type FaultyTrial, runTrial } from './exemptions/trial.ts';

const BUGS: readonly FaultyTrial[] = [
  {
    mistake: 'has leases, and resets no timer for a request that it rejects',
    failsBy: 'times-out-early',
    design: 'rpc',
    edits: [
      ...TIMER_NEEDS_ACCEPTANCE,
      ['switches.ts', "'checkQuorum']", "'checkQuorum', 'leaseReads']"],
    ],
    lines: `cluster of 3 with leaseReads on, logs [1] [] [1]; set 1.leaderTimeout to 12; tick 5; drop all vote-request to 1; cut 1 -> 0; ${ELECT}`,
  },
  {
    mistake: 'heeds a candidate after a transfer to another node has failed',
    failsBy: 'follower-heeds-candidate',
    design: 'paper',
    edits: [before('election.ts', 'if (options.checkQuorum)', 'if (node.id === 1) return false;')],
    lines: `cluster of 3 with preVote off; ${ELECT}; drop all timeout-now; allow error timed-out: transfer leadership to 1; tick 5; cut 0 -> 2; tick 30`,
  },
  {
    mistake: 'obeys an old TimeoutNow, which only a blocking write of the leader shows',
    failsBy: 'leader-heeds-candidate',
    design: 'blocking',
    edits: [['inputs.ts', 'if (isCurrent) campaign(node, true);', 'campaign(node, true);']],
    lines: `cluster of 3 with preVote off; ${ELECT}; hold timeout-now; allow error timed-out: transfer leadership to 1; tick 4; crash 0; restart 0; elect 2; tick 3; disk {0 2} slow 4; cut 1 -> 0; release; tick 20`,
  },
  {
    mistake: 'has mapped terms, and skips the pre-vote',
    failsBy: 'campaign-without-pre-votes',
    design: 'mapped-terms',
    edits: [['election.ts', 'preVote && !forced', 'preVote && node.id !== 2']],
    lines: `${LED}; cut 0 -> 2; tick 30`,
  },
  {
    mistake: 'drops the name of its leader one tick before it campaigns too early',
    failsBy: 'times-out-early',
    design: 'paper',
    edits: [
      eachTick(
        'if (node.id === 1 && node.now - node.heardAt > 4) { if (node.leader < 0) campaign(node); node.leader = -1; }',
      ),
    ],
    lines: `${LED}; isolate 1; tick 9`,
  },
  {
    mistake: 'pre-votes for a node whose log was up to date in an earlier campaign',
    failsBy: 'pre-vote-for-shorter-log',
    design: 'paper',
    edits: [['election.ts', 'isFree && isUpToDate', 'isFree && (isUpToDate || isPre)']],
    lines: `${LED}; campaign 2; tick 5; isolate 2; client 1 sends a to 0; tick 5; crash 0; tick 12; heal; campaign 2; settle`,
  },
  {
    mistake: 'votes by its durable log while it writes a longer one',
    failsBy: 'vote-for-shorter-log',
    design: 'paper',
    edits: [['election.ts', 'last.index >= own.index', 'last.index >= node.outbox.durable.index']],
    lines: `${PLAIN}; ${ELECT}; cut 0 <-> 2; disk 1 slow 5; client 1 sends a to 0; tick 2; crash 0; campaign 2; tick 12`,
  },
];

it.each(BUGS)('the rule $failsBy fails a Raft that $mistake', async (bug) => {
  expect((await runTrial(bug)).map(outcomeOf)).toEqual([bug.failsBy, bug.failsBy]);
});
