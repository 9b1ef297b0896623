// A disk that is too slow for a correct Raft gives a warning, and hides no race.

import { expect, it } from 'vitest';
import type { Edit } from '../designs/planted.ts';
import { outcomeOf } from './case.ts';
import { before, onInput } from './exemptions/progress/edits.ts';
import { EAGER, SAVES_ALWAYS } from './exemptions/progress/slow-disk.ts';
import { runTrial } from './exemptions/trial.ts';

async function reported(lines: string, ...edits: Edit[]): Promise<string[]> {
  const [result] = await runTrial({ design: 'hobby', edits, lines }, [false]);
  const gaps = (result.gaps ?? []).filter(({ kind }) => kind === 'excused');
  const warnings = (result.warnings ?? []).map(({ rule }) => rule);
  return [outcomeOf(result), ...warnings, ...gaps.map(({ code }) => code)];
}

const WARNED = ['passed', 'stalls-under-delays', 'convergence/slow-disk'];

it('a Raft that stalls on a slow disk because a vote takes four writes passes with a warning', async () => {
  const saves = before('node.ts', 'this.hard = hard;', 'this.store({ term, vote });'.repeat(3));
  expect(await reported('cluster of 3; set disk.latency to 3', saves)).toEqual(WARNED);
});

it('a stall fails if no writes are queued, although a fast disk would end it', async () => {
  const bug = [
    before('election.ts', 'if (vote.refused ||', 'if (node.now > node.timerStartedAt + 3) return;'),
  ];
  const slow = 'cluster of 2; set network.latency to 1; set disk.latency to 2; tick 100';
  expect(await reported(slow, ...bug)).toEqual(['no-leader']);
  expect(await reported(`${slow}; set disk.latency to 0`, ...bug)).toEqual(['passed']);
});

const BACKLOG = `${EAGER}; disk 1 slow 50; tick 700; disk 1 works; tick 100`;

it('a node may work off a backlog of more than 500 writes', async () => {
  expect(await reported(BACKLOG, SAVES_ALWAYS)).toEqual(['passed']);
});

it('endless writes fail after a backlog too, and are not called a crash', async () => {
  const edits = [onInput('if (node.id === 1 && node.now > 700) node.save({});')];
  const [{ failure }] = await runTrial({ design: 'hobby', edits, lines: BACKLOG }, [false]);
  expect(failure?.headline).toMatchInlineSnapshot(`"Too many writes in a row"`);
});
