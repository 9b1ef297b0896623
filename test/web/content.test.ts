// The stories can be read and solved, and every scenario of the bug gallery shows its bug.

import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadBug, plantBug } from '../../tools/detection/planting/index.ts';
import { GALLERY, STORIES } from '../../apps/web/content/index.ts';
import { downloadOf } from '../../apps/web/engine/download.ts';
import { narrate } from '../../apps/web/content/narration.ts';
import { withNewEnding } from '../../apps/web/content/new-ending.ts';
import { fork, offersAt } from '../../apps/web/fork/index.ts';
import { runText } from '../bugs/planted.ts';
import { slow } from '../setup/tier.ts';
import { eventsOf, resultOf, scenarioOf } from './forks.ts';
import { sampleOf } from '../setup/sweep.ts';

/** A click on a node, a word of the chosen item, and the ticks since the click before. */
type Click = readonly [node: number, word: string, ticks?: number];

/** Clicks start at the end of a caption: the last one, unless another is named. */
const SOLUTIONS: Record<string, { caption?: number; clicks: readonly Click[] }> = {
  election: { clicks: [[0, 'crash']] },
  'split-vote': {
    clicks: [
      [0, 'crash'],
      [1, 'campaign'],
      [2, 'campaign'],
    ],
  },
  replication: {
    clicks: [
      [1, 'isolate'],
      [0, 'writes'],
    ],
  },
  partition: { clicks: [[0, 'heal']] },
  'figure-7': { caption: 0, clicks: [[4, 'campaign']] },
  'figure-8': { caption: 1, clicks: [[0, 'writes']] },
  'pre-vote': { clicks: [[0, 'isolate']] },
  'joint-consensus': {
    clicks: [
      [0, 'crash'],
      [1, 'crash'],
      [2, 'writes'],
    ],
  },
  snapshot: {
    clicks: [
      [1, 'crash'],
      [0, 'writes'],
      [0, 'compact', 6],
      [1, 'restart'],
    ],
  },
  'stale-read': {
    clicks: [
      [2, 'heal'],
      [1, 'isolate'],
      [0, 'writes'],
    ],
  },
};

function click(start: string, from: number, clicks: readonly Click[]): string {
  let [text, moment] = [start, from];
  for (const [node, word, ticks = 0] of clicks) {
    const events = eventsOf(text);
    const until = (events[moment]?.tick ?? 0) + ticks;
    if (ticks > 0) moment = events.findLastIndex(({ tick }) => tick <= until);
    const offer = offersAt(scenarioOf(text), moment, { kind: 'node', node }).find(({ statement }) =>
      statement.includes(word),
    );
    if (offer === undefined) throw new Error(`n${node} does not offer ${word}`);
    const result = fork(scenarioOf(text), moment, offer);
    if (!result.ok) throw new Error(result.reason);
    [text, moment] = [withNewEnding(scenarioOf(result.text)), result.event];
  }
  return text;
}

describe.each(STORIES)('$title', ({ id, path }) => {
  const text = readFileSync(path, 'utf8');
  const { captions, goal } = narrate(scenarioOf(text));
  const { caption = -1, clicks } = SOLUTIONS[id];

  it('has three to six sentences, and a moment for each caption', () => {
    const sentences = captions.flatMap((each) => each.text.split('. '));
    expect(sentences.length).toBeGreaterThanOrEqual(3);
    expect(sentences.length).toBeLessThanOrEqual(6);
    expect(new Set(captions.map(({ to }) => to)).size).toBe(captions.length);
  });

  if (sampleOf(STORIES, 2).some((story) => story.id === id))
    slow.it('has a goal that is not met until the reader clicks', () => {
      expect(goal?.metAt).toBeNull();
      const solved = click(text, captions.at(caption)?.to ?? 0, clicks);
      expect(narrate(scenarioOf(solved)).goal?.metAt).toBeGreaterThan(0);
      expect(resultOf(solved).verdict).toBe('passed');
    });
});

slow.it.each(sampleOf(GALLERY, 1))(
  '$title has captions, and fails with its bug',
  async ({ bug, path, issue, breaksAssertion }) => {
    const text = readFileSync(path, 'utf8');
    expect(issue).toMatch(/^[\w-]+\/\w+#\d+$/);
    expect(narrate(scenarioOf(text)).captions.length).toBeGreaterThanOrEqual(3);
    const engine = await plantBug(loadBug(dirname(path)));
    const { verdict, hash } = runText(engine, text, { ignoreExpectedViolation: true });
    expect(verdict).toMatch(/violated|stalled/);
    const download = downloadOf({ file: path, text, used: [], test: 0, seed: '1' }, bug);
    expect(runText(engine, download.text)).toMatchObject({
      verdict: breaksAssertion === true ? 'passed' : verdict,
      hash,
    });
  },
);

describe('narration', () => {
  const text =
    '# A claim.\n\n# One\n# node.\ncluster of 1\n# off: pause 0\n# It stops.\ncrash 0\n\n# Two.\ntest "b"\ncluster of 2\n';

  it('gives each test its own comments', () => {
    expect(narrate(scenarioOf(text)).captions).toEqual([
      { text: 'One node.', line: 3, from: -1, to: -1 },
      { text: 'It stops.', line: 7, from: 0, to: 0 },
    ]);
    expect(narrate({ ...scenarioOf(text), test: 1 }).captions).toMatchObject([{ text: 'Two.' }]);
  });

  it('has no goal if its condition is wrong', () => {
    expect(
      narrate(scenarioOf('cluster of 1\n# Now you: win.\n# goal: 7.state is leader')).goal,
    ).toBeNull();
  });
});
