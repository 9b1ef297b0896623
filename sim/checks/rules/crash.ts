import { WORLD } from '../../common/endpoint.ts';
import { crashFacts } from '../../common/findings/panic-message.ts';
import { unusualStates } from '../facts/causes.ts';
import { rule } from '../rule.ts';

export const crash = rule({
  property: 'assertion',
  code: 'crash',
  headline: 'Crash',
  evidence: 'outcome',
  says: 'The implementation does not panic, throw, or fail an assertion.',
  source: 'the implementation',
  reports: [],
  exemptions: {
    'storage-error': {
      when: 'the library stops a node for which the test has injected a storage error',
      still: 'it does not panic, and the node keeps running after its restart',
    },
    removed: {
      when: 'the library stops a node whose removal is committed, or may have reached it',
      still: 'a node keeps running once a new addition has reached it',
    },
    'lost-addition': {
      when: 'the library stops a new node, and another entry is committed in place of its addition',
      still: 'a node keeps running while an addition that has reached it can still commit',
    },
    'older-snapshot': {
      when: 'the log on a disk has a gap, and continues from a stored snapshot that is not the newest',
      still: 'the log begins right after that snapshot, which has the committed state',
    },
  },
  on: {
    crashed(check, { said, ...words }) {
      // A library may panic at an impossible change, and with the same words if it takes a legal one for impossible.
      const isImpossible = check.ledger.askedVoters.some((voters) => voters.length === 0);
      const details = [
        ...(isImpossible ? ['no-voters-requested'] : []),
        ...unusualStates(check.world.nodes),
        ...check.ledger.causes.ofPanic(),
      ];
      check.fail(WORLD, { facts: crashFacts(said), details, ...panicOf(said), ...words });
    },
  },
});

/** The most characters of a panic in a headline. */
const QUOTED_MAX = 80;

/** The headline of a crash in which the implementation said something. */
function panicOf(said: string): { headline?: string } {
  const [line] = said.trim().split('\n', 1);
  const words = [...line.slice(0, 1_000).replace(/^panic: /i, '')];
  if (words.length === 0) return {};
  const cut = words.length > QUOTED_MAX ? '…' : '';
  return { headline: `Panic: ${words.slice(0, QUOTED_MAX).join('')}${cut}` };
}
