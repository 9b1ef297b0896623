// The protocol cases that depend on the configuration, and the cases of client requests.

import type { NodeId } from '../../../core/index.ts';
import { hasMajority, isJoint, isSoleVoter, mayVote } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import { hasChangeAfter, hasCurrentOrNewerTerm, reachesLeaderOfSameTerm } from './axes.ts';
import {
  firstConflictingEntry,
  hasAcknowledgedAsMuch,
  acknowledgesNewEntry,
} from './replication.ts';
import type { NodeStep } from './step.ts';
import { axis, type CaseTable, caseTable } from './table.ts';

const needs = ['changes', 'writes'] as const;

type PeerRequestStep = NodeStep<'vote-request' | 'append-request' | 'snapshot-request'>;
type QuorumResponseStep = NodeStep<'vote-response' | 'append-response'>;

function membershipKindOf(
  { configuration }: NodeView,
  id: NodeId,
): 'voter' | 'learner' | 'outsider' {
  if (mayVote(configuration, id)) return 'voter';
  return configuration.learners.includes(id) ? 'learner' : 'outsider';
}

const MEMBERSHIP_WORDINGS = {
  voter: 'A voter',
  learner: ['A learner', 'learners'],
  outsider: 'A node outside its own configuration',
} as const;

const MEMBERSHIP_AXIS = axis(MEMBERSHIP_WORDINGS, ({ node }: NodeStep) =>
  membershipKindOf(node, node.id),
);

export const MEMBERSHIP_CASE_TABLES: readonly CaseTable[] = [
  caseTable({
    name: 'member-request',
    source: 'thesis 4.1',
    on: ['vote-request', 'append-request', 'snapshot-request'],
    needs,
    when: hasCurrentOrNewerTerm,
    sentence: [
      MEMBERSHIP_AXIS,
      axis(
        {
          'vote-request': 'gets a RequestVote',
          'append-request': 'gets an AppendEntries',
          'snapshot-request': ['gets an InstallSnapshot', 'snapshots'],
        },
        ({ input }: PeerRequestStep) => input.kind,
      ),
      axis(
        { voter: 'from a voter', other: 'from a node that is no voter in its configuration' },
        ({ input, node }: PeerRequestStep) =>
          mayVote(node.configuration, input.from) ? 'voter' : 'other',
      ),
    ],
  }),
  caseTable({
    name: 'member-response',
    source: 'thesis 4.2',
    on: ['append-response'],
    needs,
    when: reachesLeaderOfSameTerm,
    sentence: [
      axis(
        { voter: 'A leader', removed: 'A leader that is no voter any more' },
        ({ node }: NodeStep) => (mayVote(node.configuration, node.id) ? 'voter' : 'removed'),
      ),
      'gets a response from',
      axis(
        {
          voter: 'a voter',
          learner: ['a learner', 'learners'],
          outsider: 'a removed node',
          returned: ['a node that it has removed and added again', 'reused-ids'],
        },
        ({ input: { from }, node, past }: NodeStep<'append-response'>) => {
          const standing = membershipKindOf(node, from);
          return standing !== 'outsider' && past.removed.includes(from) ? 'returned' : standing;
        },
      ),
    ],
  }),
  caseTable({
    name: 'member-timeout',
    source: 'thesis 4.2.2',
    on: ['timeout'],
    needs,
    when: ({ input }) => input.role !== 'leader',
    sentence: [
      axis({ ...MEMBERSHIP_WORDINGS, sole: 'The only voter' }, ({ node }: NodeStep) =>
        isSoleVoter(node.configuration, node.id) ? 'sole' : membershipKindOf(node, node.id),
      ),
      'times out',
      axis(
        {
          settled: 'with no membership change under way',
          uncommitted: 'with an uncommitted membership change',
          unapplied: ['with a committed membership change that it has not applied', 'slow-apply'],
        },
        ({ node, world: { before } }: NodeStep) => {
          if (hasChangeAfter(node, before.commitIndex)) return 'uncommitted';
          return hasChangeAfter(node, node.lastApplied) ? 'unapplied' : 'settled';
        },
      ),
    ],
  }),
  caseTable({
    name: 'brief-voter',
    source: 'thesis 4.2.2',
    on: ['timeout'],
    needs: [...needs, 'learners', 'demotions', 'members-on-append'],
    when: ({ node: { id, configurations, configurationIndex, commitIndex } }) => {
      const votes = configurations.slice(-3).map(({ configuration }) => mayVote(configuration, id));
      return (
        configurationIndex > commitIndex && votes.length === 3 && !votes[0] && votes[1] && !votes[2]
      );
    },
    sentence: [
      'A node times out while an uncommitted change takes the vote that the change before gave it',
    ],
  }),
  caseTable({
    name: 'first-change',
    source: 'thesis 4.1',
    on: ['client-request'],
    needs: [...needs, 'no-op'],
    when: ({ input, node: { role, log, commitIndex, currentTerm } }) =>
      input.ask.kind === 'change' &&
      role.kind === 'leader' &&
      log.holds(commitIndex, currentTerm) &&
      log.entryAt(commitIndex)?.kind === 'no-op',
    sentence: ['A leader that has committed only its no-op is asked for a membership change'],
  }),
  caseTable({
    name: 'joint',
    source: 'thesis 4.3',
    on: ['vote-response', 'append-response'],
    needs: [...needs, 'joint-consensus'],
    when: ({ node }) => isJoint(node.configuration),
    sentence: [
      axis(
        {
          votes: 'A candidate in a joint configuration has the votes',
          entry: 'A leader in a joint configuration has the acknowledgements',
        },
        (step: QuorumResponseStep) => {
          const { input, node } = step;
          if (input.kind === 'append-response')
            return acknowledgesNewEntry({ ...step, input }) ? 'entry' : undefined;
          return input.granted && node.role.kind === 'candidate' && hasCurrentOrNewerTerm(step)
            ? 'votes'
            : undefined;
        },
      ),
      axis(
        {
          neither: 'of neither majority',
          old: 'of only the old majority',
          new: 'of only the new majority',
          both: 'of both majorities',
        },
        (step: QuorumResponseStep) => {
          const { input, node, past } = step;
          const counts = (id: NodeId): boolean =>
            id === node.id ||
            id === input.from ||
            (input.kind === 'vote-response'
              ? past.votes.includes(id)
              : hasAcknowledgedAsMuch({ ...step, input }, id));
          const has = (voters: readonly NodeId[]): boolean =>
            hasMajority({ ...node.configuration, voters, outgoing: [] }, counts);
          const { voters, outgoing } = node.configuration;
          if (has(voters)) return has(outgoing) ? 'both' : 'new';
          return has(outgoing) ? 'old' : 'neither';
        },
      ),
    ],
  }),
  caseTable({
    name: 'rollback',
    source: 'thesis 4.1',
    on: ['append-request'],
    needs,
    when: (step) => hasChangeAfter(step.node, (firstConflictingEntry(step)?.index ?? Infinity) - 1),
    sentence: [
      'An AppendEntries replaces a membership change, and the configuration before it is',
      axis(
        { first: 'the first one', log: 'in the log', snapshot: ['in the snapshot', 'snapshots'] },
        (step: NodeStep<'append-request'>) => {
          const { configurations, log } = step.node;
          const from = firstConflictingEntry(step)?.index ?? 0;
          const index = configurations.findLast((one) => one.index < from)?.index ?? 0;
          if (index <= 1) return 'first';
          return index > log.baseIndex ? 'log' : 'snapshot';
        },
      ),
    ],
  }),
  caseTable({
    name: 'member-append',
    source: 'thesis 4.1',
    on: ['append-request'],
    needs,
    when: (step) => {
      const index = firstConflictingEntry(step)?.index ?? 0;
      return index > 2 && step.node.log.entryAt(index - 1)?.kind === 'configuration';
    },
    sentence: ['An AppendEntries replaces the entry right after a membership change'],
  }),
  caseTable({
    name: 'client',
    source: 'thesis 4.1, 6.2, 6.4',
    on: ['client-request'],
    needs: ['writes'],
    sentence: [
      axis(
        {
          follower: 'A follower',
          candidate: 'A campaigning node',
          new: 'A leader that has committed nothing in its term',
          settled: 'An established leader',
          changing: ['A leader with an uncommitted membership change', 'changes'],
          replaced: 'A leader that does not know of its successor',
        },
        ({ node, world }: NodeStep) => {
          const { kind } = node.role;
          if (kind === 'read-only') return undefined;
          if (kind !== 'leader') return kind === 'follower' ? kind : 'candidate';
          if (world.leader()?.id !== node.id) return 'replaced';
          if (!node.log.holds(node.commitIndex, node.currentTerm)) return 'new';
          return hasChangeAfter(node, node.commitIndex) ? 'changing' : 'settled';
        },
      ),
      'is asked for',
      axis(
        {
          command: 'a write',
          read: ['a read', 'reads'],
          change: ['a membership change', 'changes'],
          transfer: ['a leadership transfer', 'transfer'],
        },
        ({ input }: NodeStep<'client-request'>) => input.ask.kind,
      ),
    ],
  }),
];
