// Mistakes that this design masks, so planting them violates nothing. If one of them does violate a
// property, it is no longer masked and belongs to the planted bugs.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadBug, loadCleanEngine, plantBug } from '../../tools/detection/planting/index.ts';
import type { PlantedEngine } from '../../tools/detection/planting/index.ts';
import { findProperty } from '../../sim/index.ts';
import { slow } from '../setup/tier.ts';
import { BUGS, bugIds, runText } from './planted.ts';

const MASKED = join(import.meta.dirname, '../../fixtures/masked');

const ids = readdirSync(MASKED).sort();
const isPlantable = (id: string): boolean => existsSync(join(MASKED, id, 'bug.json'));
const plantable = ids.filter(isPlantable);
const clean = await loadCleanEngine();

function scenarioOf(id: string): string {
  return readFileSync(join(MASKED, id, 'scenario.raft'), 'utf8');
}

/** The verdict of a run, and the reason. */
function outcome(engine: PlantedEngine, text: string, lenient: boolean): readonly unknown[] {
  const result = runText(engine, text, { lenient });
  return [result.verdict, result.failure?.message];
}

/** All events of a run, as one text. */
function traceOf(engine: PlantedEngine, text: string): string {
  return JSON.stringify(runText(engine, text, { lenient: true, trace: true }).trace);
}

describe.each(ids)('the scenario of the masked bug %s', (id) => {
  const text = scenarioOf(id);

  it('starts with a description, and is not a planted bug', () => {
    expect(text).toMatch(/^# [A-Z].*\.\n/);
    expect(text).not.toContain('expect violation');
    expect(bugIds).not.toContain(id);
  });

  it('passes on the unmodified Raft', () => {
    expect(outcome(clean, text, false)).toEqual(['passed', undefined]);
  });
});

slow.describe.each(plantable)('the masked bug %s, once planted,', (id) => {
  const bug = loadBug(join(MASKED, id));
  const text = scenarioOf(id);

  it('violates nothing, although it changes its scenario’s trace if it is reachable', async () => {
    expect(bug.id).toBe(id);
    expect(findProperty(bug.property)?.id).toBe(bug.property);
    const planted = await plantBug(bug);
    expect(outcome(planted, text, true)).toEqual(['passed', undefined]);
    const isReached = traceOf(planted, text) !== traceOf(clean, text);
    expect(isReached).toBe(id !== 'chunk-load-failure-leaves-offset');
  });
});

describe('masked bugs', () => {
  it('all have a bug.json, except the two with no code to edit', () => {
    expect(ids.filter((id) => !isPlantable(id))).toEqual([
      'force-commit-preceding-on-config-commit',
      'stale-ack-after-log-reversion',
    ]);
  });

  slow.it(
    'the stale-acknowledgement scenario fails once appends are acknowledged before fsync',
    async () => {
      const planted = await plantBug(loadBug(join(BUGS, 'ack-append-before-fsync')));
      const result = runText(planted, scenarioOf('stale-ack-after-log-reversion'), {
        lenient: true,
      });
      expect(result.failure?.property?.name).toBe(findProperty('durable-promises')?.name);
    },
  );
});
