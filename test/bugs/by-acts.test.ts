// With `--fail-on act`, no bug of the built-in Raft goes unnoticed in its own scenario. Its assertions are off.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadBug, plantBug } from '../../tools/planting/index.ts';
import { sampleOf } from '../setup/sweep.ts';
import { BUGS, bugIds, cleanTwin, runText, scenarioOf } from './planted.ts';

/** Their scenarios end before a node does anything unsafe, or they only disturb or delay the cluster. */
const ONLY_WARN: Record<string, string> = {};

const bugs = bugIds
  .map((id) => loadBug(join(BUGS, id)))
  .filter(({ edits }) => edits.every(({ file }) => file.startsWith('core/')));

test.each(sampleOf(bugs, 1))('$id', async (bug) => {
  const text = cleanTwin(scenarioOf(bug.id));
  const engine = await plantBug(bug);
  const { verdict, warnings = [] } = runText(engine, text, { failOn: 'act', lenient: true });
  if (bug.id in ONLY_WARN)
    expect([verdict, warnings[0].rule]).toEqual(['passed', ONLY_WARN[bug.id]]);
  else expect(['violated', 'stalled', 'broken']).toContain(verdict);
});
