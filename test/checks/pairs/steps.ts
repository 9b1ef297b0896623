// The steps of the final check, each with a planted bug that only this step finds. Every bug exists
// twice: for the built-in Raft, and for the Raft of tools/designs.

import * as core from '../../../core/index.ts';
import type { RuleCode } from '../../../sim/index.ts';
import type { Edit } from '../../designs/planted.ts';
import { ignores, misreads } from '../bugs.ts';
import type { Bug } from '../case.ts';
import { before } from '../exemptions/progress/edits.ts';

export interface Step {
  /** The rules that report a stall in this step. */
  readonly rules: readonly RuleCode[];
  /** The last lines of the scenario, which give the step something to do. */
  readonly lines: readonly string[];
  readonly bug: Bug;
  /** `term` is the last one in which the scenario itself needs a leader. */
  readonly edit: (term: number) => Edit;
}

/** The command that the final check writes. */
const FINAL_WRITE = 'converged';

const PATIENT = 'set client.timeout to 100000';

const holds = (entries: readonly core.Entry[], text: string): boolean =>
  entries.some(({ command }) => command.includes(text));

function rejects(text: string): Pick<Step, 'bug' | 'edit'> {
  return {
    bug: {
      propose: (node, command, request, out) =>
        command.includes(text)
          ? { ok: false, reason: 'not-leader', leader: core.NOBODY }
          : core.propose(node, command, request, out),
    },
    edit: () =>
      before(
        'requests.ts',
        'node.appendNew({ data',
        `if (request.data.includes('${text}')) return 'no';`,
      ),
  };
}

export const STEPS = {
  election: {
    rules: ['no-leader', 'blocked-majority'],
    lines: ['tick 100'],
    bug: ignores('vote-response'),
    edit: (term) =>
      before('election.ts', 'if (vote.refused ||', `if (node.term > ${term}) return;`),
  },
  // Followers learn of a commit only with the next write.
  'catch-up': {
    rules: ['idle-member-behind', 'idle-joint'],
    lines: [PATIENT, 'client 8 sends lazy', 'tick 100'],
    bug: misreads('append-request', ({ log, commitIndex }, { entries, leaderCommit }) => {
      const all = [...log.entriesFrom(log.baseIndex + 1), ...entries];
      return {
        leaderCommit: holds(all, FINAL_WRITE) ? leaderCommit : Math.min(leaderCommit, commitIndex),
      };
    }),
    edit: (term) =>
      before(
        'follower.ts',
        'node.commit = Math.max(node.commit, Math.min(',
        `const has = (text) => log.after(0).some(({ data }) => data?.includes(text));
        if (has('${FINAL_WRITE}') || !(has('lazy') || node.term > ${term}))`,
      ),
  },
  write: {
    rules: ['no-write', 'member-behind', 'stays-joint', 'no-promotion', 'peer-behind'],
    lines: [],
    ...rejects(FINAL_WRITE),
  },
  reads: {
    rules: ['leader-refuses-read', 'leader-ignores-read', 'member-ignores-read'],
    lines: [],
    bug: { readIndex: () => ({ ok: false, reason: 'not-leader', leader: core.NOBODY }) },
    edit: () => before('requests.ts', 'if (!role.reads.has', "return 'no';"),
  },
  'waiting-clients': {
    rules: ['clients-wait'],
    lines: [PATIENT, 'client 9 sends poison'],
    ...rejects('poison'),
  },
} satisfies Record<string, Step>;
