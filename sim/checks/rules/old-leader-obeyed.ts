import type { Term } from '../../../core/index.ts';
import type { NodeView } from '../../common/node-view.ts';
import { hasStoredLaterTerm } from '../facts/elections/votes.ts';
import type { LeaderRequest } from '../facts/replication/backlog.ts';
import { type Check, rule } from '../rule.ts';
import { holdUpExemptions, currentHoldUpExemption } from '../hold-ups.ts';
import type { HostView } from '../../state/view.ts';
import type { CheckedWorld } from '../checked-world.ts';

export const oldLeaderObeyed = rule({
  property: 'term-and-vote-monotone',
  code: 'old-leader-obeyed',
  headline: 'Deposed leader obeyed',
  evidence: 'convention',
  paperReliesOnIt: true,
  isActIf: 'it changes its log for an AppendEntries, although it has stored a later term',
  says: 'AppendEntries and InstallSnapshot of earlier terms change nothing.',
  source: 'paper 5.1',
  exemptions: {
    // A call that delivers a stale request may also finish earlier work:
    //
    // 1. n2 is writing when an AppendEntries of n1, leader of term 2, arrives. n2 puts it aside.
    // 2. A delayed heartbeat of n0, leader of term 1, arrives.
    // 3. In that call, n2 handles n1's request, so it only seems to obey n0.
    ...holdUpExemptions(
      ['write'],
      'a request that arrived in time during its writes asks for that change',
    ),
    'own-work': {
      when: 'the node leads, and may do its own work in any call',
      still: 'it only commits, or appends entries of its own term',
    },
    'waiting-messages': {
      when: 'later messages have waited behind that request on its TCP connection, so the server reads them with it',
      still: 'an old request that is read alone changes nothing',
    },
  },
  on: {
    readOldRequest(check, host, node, term) {
      const { id, name } = host;
      const holdUp = currentHoldUpExemption(check.world, host, ['write']);
      const { before } = check.world;
      const leads = node.role.kind === 'leader' && before.role === 'leader';
      for (const { fact, words, isOwn, follows } of effectsOf(check.world, node)) {
        if (leads && isOwn) check.exempt('own-work');
        else if (holdUp && check.ledger.backlog.hasRequest(id, follows)) check.exempt(holdUp);
        else if (check.world.raft.library?.hasNotice(node, 'read-waiting'))
          check.exempt('waiting-messages');
        else
          return check.fail(id, {
            ...(fact === 'entries' &&
              storesOldEntries(check, host, node, term, follows) && { evidence: 'act' }),
            facts: [fact],
            about: { term },
            message: `${name} is in term ${before.term}, but obeys a request of term ${term}`,
            expected: 'it rejects or ignores a request of an earlier term',
            observed: `it ${words}`,
          });
      }
    },
  },
});

/**
 * Whether only the old request can have changed the log. The other effects harm nobody by themselves: an old
 * leader's snapshot and commit index cover only committed entries, and a success that carries the node's own
 * term deposes that leader.
 */
function storesOldEntries(
  { ledger }: Check,
  host: HostView,
  { log }: NodeView,
  term: Term,
  follows: CallEffect['follows'],
): boolean {
  return (
    log.lastTerm <= term &&
    hasStoredLaterTerm(host, term) &&
    !host.life.hasStorageError &&
    !ledger.backlog.hasRequest(host.id, follows)
  );
}

/** A change or acknowledgement that a node makes in the call that delivers a request of an earlier term. */
interface CallEffect {
  readonly fact: string;
  readonly words: string;
  /** Whether a leader has this effect without any request. */
  readonly isOwn: boolean;
  /** Whether a request asks for this effect. */
  readonly follows: (request: LeaderRequest) => boolean;
}

function* effectsOf(
  { before, out }: CheckedWorld,
  { log, commitIndex, currentTerm }: NodeView,
): Generator<CallEffect> {
  const { install } = out;
  if (install !== null)
    yield {
      fact: 'snapshot',
      words: 'loads the snapshot',
      isOwn: false,
      follows: (request) => request.kind === 'snapshot-request' && request.index === install.index,
    };
  const { lastIndex, lastTerm } = log;
  if (lastIndex !== before.lastIndex || lastTerm !== before.lastTerm)
    yield {
      fact: 'entries',
      words: 'changes its log',
      isOwn: lastIndex > before.lastIndex && lastTerm === currentTerm,
      follows: (request) =>
        request.kind === 'snapshot-request'
          ? request.index === lastIndex
          : request.entries.some(({ index, term }) =>
              index === lastIndex
                ? term === lastTerm
                : index === lastIndex + 1 && index <= before.lastIndex,
            ),
    };
  if (commitIndex > before.commitIndex)
    yield {
      fact: 'commit',
      words: 'raises its commitIndex',
      isOwn: true,
      follows: (request) =>
        commitIndex <= (request.kind === 'append-request' ? request.leaderCommit : request.index),
    };
  for (const message of [...out.messages, ...out.messagesAfterWrite]) {
    if (message.kind !== 'append-response' || !message.success || message.matchIndex === 0)
      continue;
    yield {
      fact: 'acknowledgement',
      words: 'acknowledges entries',
      isOwn: false,
      follows: ({ from, term }) => from === message.to && term === message.term,
    };
  }
}
