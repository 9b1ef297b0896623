// How `whitewater lab` reports a mistake that no scenario can show alone.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { BuiltLabAdapter } from '../../apps/cli/lab/build.ts';
import { problemsInRun } from '../../apps/cli/lab/observations.ts';
import { describeFinding } from '../../apps/cli/lab/story.ts';
import { parseFile, Runner } from '../../dsl/index.ts';
import { NEWEST_EDITION } from '../../sim/index.ts';
import { loadBug, plantInCore } from '../../tools/detection/planting/index.ts';
import { BUGS } from '../bugs/planted.ts';
import { coreAdapter } from '../protocol/core-adapter.ts';
import { reported } from './examples.ts';

const BUILT = { timing: { timeoutMs: 300 } } as BuiltLabAdapter;
/** With that bug, half of the votes are enough, so n0 and n2 both win. It begins as a recorded run does. */
const TEXT = `edition ${NEWEST_EDITION}\ncluster of 4 with preVote off\npartition 0 1 | 2 3\ncampaign 0 2\nsettle\nno convergence\n`;

test('a finding has no scenario if another one ends its run first, but names that one and has a timeline', async () => {
  const raft = coreAdapter(await plantInCore(loadBug(join(BUGS, 'quorum-too-small'))));
  const [scenario] = parseFile('a.raft', TEXT).tests;
  const runner = new Runner({ raft, failOn: 'outcome' });
  const whole = runner.run(scenario);
  const [observation] = problemsInRun(whole).filter(({ key }) => key === 'two-leaders');
  const { warnings: all = [] } = whole;
  const storyWith = async (warnings: typeof all) => {
    const example = {
      index: 1,
      observation,
      result: { ...whole, warnings },
      text: TEXT,
      isSmall: true,
      restart: () => runner.start(scenario),
    };
    const finding = await reported({ runs: 1, examples: [example] }, raft);
    return describeFinding(finding, BUILT, 5);
  };

  // The scenario waives the rules that the run went on past.
  const alone = await storyWith(all);
  expect(alone.scenario).not.toEqual([]);
  expect(alone.happened.join()).not.toContain('no scenario');

  // A rule that ends the run in the same step is not among those.
  const hidden = await storyWith(all.filter(({ rule }) => rule === observation.rule));
  expect(hidden.scenario).toEqual([]);
  expect(hidden.timeline.map(({ text }) => text)).toContain('n0 becomes leader of term 1');
  expect(hidden.happened.at(-1)).toMatchInlineSnapshot(
    `"It has no scenario, because “A server leads without the votes of a majority” comes first in the same run"`,
  );
});
