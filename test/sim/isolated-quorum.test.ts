// A majority must recover alone while all other nodes are frozen.

import { describe, expect, it } from 'vitest';
import {
  commandAsk,
  drawBetween,
  drawIsolatedQuorum,
  faults,
  checkIsolatedQuorum,
  operators,
  recover,
  saltOf,
  submit,
  World,
  type WorldSetup,
} from '../../sim/index.ts';
import { slow } from '../setup/tier.ts';
import { breakTimers } from './broken-timers.ts';
import { memberTick, memberWorld } from './random-members.ts';
import { faultyTick, faultyWorld } from './random-faults.ts';
import { sweep } from '../setup/sweep.ts';

/** A cluster of five, twenty ticks after n0 became leader. */
function led(setup: Partial<WorldSetup> = {}): World {
  const world = new World({ nodes: 5, seed: '1', ...setup });
  faults.setLeaderTimeout(world, 0, 0);
  run(world, 20);
  expect(world.leader()?.id).toBe(0);
  return world;
}

function run(world: World, ticks: number): void {
  for (let count = 0; count < ticks; count++) world.tick();
}

describe('an isolated quorum', () => {
  it('elects a leader and commits in a copy, and leaves the original world unchanged', () => {
    const world = led();
    faults.partition(world, [[0, 1], [2], [3], [4]]);
    faults.crash(world, 2);
    faults.setChance(world, 'lose', 100);
    run(world, 5);
    const hash = world.hash.toString();
    const judged = checkIsolatedQuorum(world, [2, 3, 4]);
    expect(judged).toMatchObject({ state: 'recovered', reason: '', why: [] });
    expect(judged.world.leader()?.id).toBeGreaterThan(1);
    expect(judged.world.node(2).machine.data).toBe('converged');
    expect([world.hash.toString(), world.now, world.notes.lines]).toEqual([hash, 25, []]);
    expect([world.node(2).core, world.leader()?.id]).toEqual([null, 0]);
  });

  it('receives nothing from other nodes, not even messages already sent', () => {
    const world = led();
    faults.delay(world, { min: 9, max: 9 }, null);
    submit(world, 1, { ask: commandAsk({ kind: 'value', value: 'late' }), to: 0, redirects: true });
    run(world, 3);
    const { world: copy, state } = checkIsolatedQuorum(world, [1, 2, 3]);
    expect(state).toBe('recovered');
    const terms = [1, 2, 3].map((id) => copy.node(id).core?.log.termAt(2));
    expect(terms).toEqual([2, 2, 2]);
    expect(copy.node(0).life.reason).toMatchInlineSnapshot(
      `"frozen, because another majority must recover alone"`,
    );
  });

  it('stalls if a bug prevents elections, and the reason is named', () => {
    const world = led();
    breakTimers(world);
    const judged = checkIsolatedQuorum(world, [1, 2, 3]);
    expect(judged).toMatchObject({ state: 'stalled', ticks: 400 });
    expect(judged.state === 'stalled' && judged.reason).toMatchInlineSnapshot(
      `"there is no leader"`,
    );
    expect(judged.why.join('\n')).toMatchSnapshot();
  });

  it('needs neither pre-vote nor check-quorum, because frozen nodes disturb no election', () => {
    const world = led({ options: { preVote: false, checkQuorum: false } });
    expect(checkIsolatedQuorum(world, [0, 1, 2]).state).toBe('recovered');
  });

  it('recovers although an operator has a pending request to add voters', () => {
    const world = led({ nodes: 3 });
    operators.changeMembers(world, { kind: 'set', voters: [0, 1, 2, 3, 4, 5, 6] }, { through: 0 });
    expect(checkIsolatedQuorum(world, [0, 1]).state).toBe('recovered');
  });
});

describe('`recover alone` is not checked, and says why, for', () => {
  function reasonOf(world: World, ids: readonly number[]): string {
    const { state, reason } = checkIsolatedQuorum(world, ids);
    expect(state).toBe('impossible');
    return reason;
  }

  it('a minority', () => {
    expect(reasonOf(led(), [0, 1])).toBe(
      'n0 and n1 are no majority of the configuration {0 1 2 3 4}, the newest that was committed',
    );
  });

  it('a majority of the old configuration, if one of its nodes has a newer one in which they are no majority', () => {
    const world = led({ nodes: 3 });
    faults.isolate(world, 0);
    operators.changeMembers(world, { kind: 'set', voters: [0, 3, 4] }, { through: 0 });
    run(world, 2);
    expect(reasonOf(world, [0, 1])).toBe(
      'n0 and n1 are no majority of the configuration {0 1 2} to {0 3 4}, from entry 2 of n0',
    );
    expect(checkIsolatedQuorum(world, [1, 2]).state).toBe('recovered');
    expect(checkIsolatedQuorum(world, [0, 1, 3]).state).toBe('recovered');
  });

  it('nodes that lost or damaged confirmed entries, or belong to no cluster', () => {
    const world = led();
    faults.wipe(world, 1);
    faults.corrupt(world, 2, 1);
    world.makeRoom(5);
    expect(reasonOf(world, [0, 1, 3])).toBe('n1 has been out since tick 20: its disk was wiped');
    expect(reasonOf(world, [0, 2, 3])).toMatchInlineSnapshot(`"entry 1 of n2 is damaged"`);
    expect(reasonOf(world, [0, 3, 4, 5])).toBe('n5 was never started');
    recover(world, [3]);
    expect(reasonOf(world, [0, 3, 4])).toBe(
      'n0 belongs to a cluster that was recovered without it',
    );
  });
});

describe('the random majority for `recover alone`', () => {
  const salt = saltOf('draw', 'alone');

  it('is a majority of every active configuration, of nodes that can serve', () => {
    const world = led({ nodes: 5 });
    faults.wipe(world, 1);
    faults.crash(world, 2);
    const drawn = Array.from({ length: 40 }, (_, ordinal) =>
      drawIsolatedQuorum(world, salt, ordinal * 20)?.join(' '),
    );
    expect(new Set(drawn)).toEqual(new Set(['0 2 3', '0 2 4', '0 3 4', '2 3 4', '0 2 3 4']));
  });

  it('does not exist when too many nodes are lost', () => {
    const world = led();
    for (const id of [1, 2, 3]) faults.wipe(world, id);
    expect(drawIsolatedQuorum(world, salt, 0)).toBeNull();
  });

  slow.it('recovers in the middle of any random run', () => {
    const ends: string[] = [];
    for (let seed = 0; seed < sweep(60, 6); seed++) {
      const name = `alone-${seed}`;
      const tick = seed % 2 === 0 ? faultyTick : memberTick;
      const world = seed % 2 === 0 ? faultyWorld(name) : memberWorld(name);
      for (const { id } of world.nodes) {
        faults.setOptions(world, id, { preVote: true, checkQuorum: true });
      }
      const ticks = drawBetween(salt, 0, seed, 0, 300);
      for (let count = 0; count < ticks; count++) tick(world, name);
      const hash = world.hash.toString();
      const ids = drawIsolatedQuorum(world, salt, 0);
      if (ids === null) continue;
      const { state, reason, why } = checkIsolatedQuorum(world, ids);
      ends.push(state === 'recovered' ? state : [name, state, reason, ...why].join('; '));
      expect(world.hash.toString()).toBe(hash);
    }
    expect(ends.length).toBeGreaterThan(sweep(40, 4));
    expect(new Set(ends)).toEqual(new Set(['recovered']));
  });
});
