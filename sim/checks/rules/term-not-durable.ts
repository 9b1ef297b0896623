// A term must be durable before a message carries it. A response that grants no vote and acknowledges no
// entry is exempt while that write is pending (`during-write`):
//
// 1. n2, whose log is behind, requests votes for term 2.
// 2. n1 begins to write term 2, and sends its rejection at once.
//
// Such a response shows only that its sender had not voted in a later term, which no crash makes false. If n1
// now crashes and forgets the term, it is like a node that the request never reached: the durable votes of
// others keep old leaders out.

import { endpointName } from '../../common/endpoint.ts';
import { isSoleVoter } from '../../common/majority.ts';
import { rule } from '../rule.ts';

export const termNotDurable = rule({
  property: 'durable-promises',
  code: 'term-not-durable',
  headline: 'Message sent before its term is durable',
  evidence: 'act',
  says: 'A message’s term is durable before it is sent.',
  source: 'paper Figure 2',
  exemptions: {
    'during-write': {
      when: 'the write of the term has begun',
      still: 'the message is a response that grants no vote and acknowledges no entry',
    },
    'repeated-term': {
      when: 'a response repeats a term that its sender has not adopted',
      still: 'the response is a rejection',
    },
    'server-rejects': {
      when: 'a server with a view may be saving the term, which shows only once its files change',
      still: 'the message is a rejection',
    },
    'candidate-rejects': {
      when: 'a candidate puts off the write of its term until it asks for votes',
      still: 'it sends only rejections until then',
    },
  },
  on: {
    sendsUnwrittenTerm(check, { id, name, disk, core }, message) {
      const { kind, term } = message;
      const isWriting = disk.pending.some((write) => write.term >= term);
      const isEmpty =
        'granted' in message
          ? !message.granted
          : 'matchIndex' in message && message.matchIndex === 0;
      if (isEmpty && isWriting) return check.exempt('during-write');
      const isRejection = isEmpty && !(kind === 'append-response' && message.success);
      if (isRejection && core !== null) {
        if (term > core.currentTerm) return check.exempt('repeated-term');
        if (core.role.kind === 'candidate') return check.exempt('candidate-rejects');
        if (check.world.raft.about.server !== undefined) return check.exempt('server-rejects');
      }
      const isAlone = core !== null && isSoleVoter(core.configuration, id);
      check.fail(id, {
        facts: [
          kind,
          ...(isAlone ? ['sole-voter'] : []),
          isWriting ? 'write-pending' : 'never-written',
        ].sort(),
        about: { term },
        message: `${name} sends a message of term ${term}, which is not on its disk`,
        expected: `a term of at most ${disk.term}`,
        observed: `term ${term} in its ${kind} to ${endpointName(message.to)}`,
      });
    },
  },
});
