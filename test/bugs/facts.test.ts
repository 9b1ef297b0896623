// Stale reads of different causes are different findings, so that a known one hides no other.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadBug, plantBug } from '../../tools/planting/index.ts';
import { BUGS, cleanTwin, runText, scenarioOf } from './planted.ts';

it.each([
  ['leader-local-read-no-quorum', ['no-peer-answered', 'replaced-leader']],
  ['readindex-before-noop-commit', ['no-commit-in-term']],
  ['readindex-context-reuse', ['quorum-answered', 'replaced-leader']],
  ['removed-leader-serves-readindex', ['no-leader']],
  ['lease-kept-after-timeout-now', ['by-lease', 'no-peer-answered', 'replaced-leader']],
])('%s has the facts %j', async (id, facts) => {
  const planted = await plantBug(loadBug(join(BUGS, id)));
  const { failure } = runText(planted, cleanTwin(scenarioOf(id)), { lenient: true });
  expect(failure?.finding).toMatchObject({ rule: 'stale-read', facts });
});
