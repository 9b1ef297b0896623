// Nodes that campaign or lead after they have lost their vote.

import type { Edit } from '../../../designs/planted.ts';
import type { ExemptionCases, SomeCases } from '../trial.ts';
import { before, LED, pair, TRY } from './parts.ts';

const HIDES_CAMPAIGN: Edit = before(
  'outbox.ts',
  'const text =',
  "if (this.isWriting && status.role === 'pre-candidate') status.role = 'follower';",
);

const CAMPAIGNS_WITHOUT_VOTE: Edit = before(
  'inputs.ts',
  'if (node.members !== members)',
  "if (node.members !== members && !node.members.voters.includes(node.id)) node.become({ kind: 'pre-candidate', votes: new Set() });",
);

/** n2 campaigns while it writes the entry that takes its vote. */
function campaignDuring(change: string): ExemptionCases {
  return pair(
    {
      design: 'members-on-apply+tells-removed',
      edits: [HIDES_CAMPAIGN],
      lines: `${LED}; disk 2 slow 35; ${change}; tick 8; isolate 2; tick 30`,
    },
    {
      mistake: 'campaigns as it loses its vote, with no write to hide that',
      edits: [CAMPAIGNS_WITHOUT_VOTE],
      lines: `${LED}; ${change}; tick 12`,
    },
  );
}

const NEVER_LEAVES: Edit = ['leader.ts', 'leader.removedAt ??= now', 'leader.removedAt = now + 1'];
const COUNTS_ITSELF: Edit = [
  'leader.ts',
  'return hasMajority(members, has);',
  'return hasMajority({ voters: [...new Set([node.id, ...members.voters])] }, has);',
];
const SERVES_WHEN_REMOVED: Edit = ['requests.ts', 'role.removedAt !== null', 'false'];
const LEADS_AS_LEARNER: Edit = before(
  'leader.ts',
  'leader.removedAt ??=',
  'if (configuration.members.learners?.includes(node.id)) return;',
);
const WAITS_FOR_WRITES: Edit = before(
  'leader.ts',
  'const delay =',
  'if (node.outbox.isWriting) return;',
);
const WAITS_FOR_APPLY: Edit = before(
  'leader.ts',
  'const delay =',
  'if (node.applied < configuration.index) return;',
);

/** n0 has just committed its removal. */
const REMOVED = `${LED}; remove 0; tick until 0.commitIndex is 2`;
const WRITE = `${TRY} client 1 sends a to 0 without redirects`;

export const REMOVALS = {
  'learner-campaigns/during-write': campaignDuring('demote 2'),
  'non-member-campaigns/during-write': campaignDuring('remove 2'),
  'removed-leader-leads/left-to-host': pair(
    {
      design: 'keeps-leading',
      edits: [SERVES_WHEN_REMOVED],
      lines: `${LED}; no host help; remove 0; tick 9; isolate 2; ${WRITE}; tick 6`,
    },
    { mistake: 'counts itself after its removal', edits: [COUNTS_ITSELF], failsBy: 'no-quorum' },
  ),
  'removed-leader-leads/leads-as-learner': pair(
    {
      design: 'steps-down-later',
      edits: [LEADS_AS_LEARNER],
      lines: `${LED}; demote 0; tick 100; remove 0; tick 100`,
    },
    { mistake: 'also leads once the learner is removed', edits: [NEVER_LEAVES] },
  ),
  'removed-leader-leads/steps-down-later': pair(
    { design: 'steps-down-later', lines: `${REMOVED}; tick 100` },
    { mistake: 'never steps down', edits: [NEVER_LEAVES] },
  ),
  'removed-leader-leads/during-write': pair(
    {
      design: 'steps-down-later',
      edits: [SERVES_WHEN_REMOVED, WAITS_FOR_WRITES],
      lines: `${REMOVED}; disk 0 slow 100; ${WRITE}; tick 120`,
    },
    {
      mistake: 'leads for as long as clients write',
      edits: [NEVER_LEAVES],
      lines: `${REMOVED}; disk 0 slow 2; repeat 12 times; ${WRITE}; tick 12; end`,
    },
  ),
  'removed-leader-leads/not-applied': pair(
    { design: 'blocking', edits: [WAITS_FOR_APPLY], lines: `${REMOVED}; tick 40` },
    {
      mistake: 'never applies its own removal',
      edits: [
        before('apply.ts', 'if (upTo <= applied)', 'if (!isMember(node.members, id)) return;'),
      ],
    },
  ),
} satisfies SomeCases;
