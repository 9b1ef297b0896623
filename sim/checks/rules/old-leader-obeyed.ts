import { acknowledges } from '../facts/receivers.ts';
import { rule } from '../rule.ts';

export const oldLeaderObeyed = rule({
  property: 'term-and-vote-monotone',
  code: 'old-leader-obeyed',
  headline: 'Deposed leader obeyed',
  evidence: 'convention',
  guardsSafety: true,
  says: 'AppendEntries and InstallSnapshot of earlier terms change nothing.',
  source: 'paper 5.1',
  waivers: ['during-write'],
  on: {
    readOldRequest(check, { id, name, disk }, { log, commitIndex, role }, term) {
      const { before, out } = check.world;
      if (role.kind === 'leader' && before.role === 'leader') return;
      let does: readonly [fact: string, words: string] | undefined;
      if (out.install !== null) does = ['snapshot', 'loads the snapshot'];
      else if (log.lastIndex !== before.lastIndex || log.lastTerm !== before.lastTerm)
        does = ['entries', 'changes its log'];
      else if (commitIndex > before.commitIndex) does = ['commit', 'raises its commitIndex'];
      else if (acknowledges(check.world, 1)) does = ['acknowledgement', 'acknowledges entries'];
      if (does === undefined) return;
      if (disk.pending.length > 0) return check.waive('during-write');
      check.fail(id, {
        facts: [does[0]],
        about: { term },
        message: `${name} is in term ${before.term}, but obeys a request of term ${term}`,
        expected: 'it rejects or ignores a request of an earlier term',
        observed: `it ${does[1]}`,
      });
    },
  },
});
