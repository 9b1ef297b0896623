import { WORLD } from '../../common/endpoint.ts';
import { crashFacts } from '../../common/findings/panic-message.ts';
import { panicStateDetails } from '../facts/causes.ts';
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
      // A library may panic when asked to remove its last voter, and with the same message when it mistakes a
      // legal change for that. The detail `no-voters-requested` tells these two bugs apart.
      const isImpossible = check.ledger.askedVoters.some((voters) => voters.length === 0);
      const details = [
        ...(isImpossible ? ['no-voters-requested'] : []),
        ...panicStateDetails(check.world.nodes),
        ...check.ledger.causes.ofPanic(),
      ];
      check.fail(WORLD, { facts: crashFacts(said), details, ...panicHeadline(said), ...words });
    },
  },
});

/** A headline quotes at most this many characters of a panic message. */
const PANIC_QUOTE_LENGTH_MAX = 80;

/** Makes a headline from the first line of a panic message. Returns no headline if the message is empty. */
function panicHeadline(said: string): { headline?: string } {
  const [line] = said.trim().split('\n', 1);
  const words = [...line.slice(0, 1_000).replace(/^panic: /i, '')];
  if (words.length === 0) return {};
  const cut = words.length > PANIC_QUOTE_LENGTH_MAX ? '…' : '';
  return { headline: `Panic: ${words.slice(0, PANIC_QUOTE_LENGTH_MAX).join('')}${cut}` };
}
