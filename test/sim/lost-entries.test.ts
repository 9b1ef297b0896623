// A disk that loses durable entries: which ones can still be read, and what repairs the log.

import { describe, expect, it } from 'vitest';
import { commandAsk, faults, submit, World } from '../../sim/index.ts';

/** Three nodes led by n0. All have committed and applied the given number of entries. */
function worldWith(entries: number): World {
  const world = new World({ nodes: 3, seed: '1' });
  faults.startCampaign(world, 0);
  for (let count = 0; count < 5; count++) world.tick();
  write(world, entries);
  return world;
}

function write(world: World, entries: number): void {
  for (let count = 0; count < entries; count++) {
    const ask = commandAsk({ kind: 'value', value: `v${count}` });
    submit(world, 1, { ask, to: 0, redirects: true });
    for (let ticks = 0; ticks < 8; ticks++) world.tick();
  }
}

function tick(world: World, ticks: number): void {
  for (let count = 0; count < ticks; count++) world.tick();
}

describe('durable entries that are lost', () => {
  it('cannot be read, and neither can later ones', () => {
    const world = worldWith(4);
    const { disk } = world.node(1);
    expect(faults.loseSynced(world, 1, 2)).toBe(true);
    expect([disk.lastIndex, disk.readableIndex, disk.read().entries.length]).toEqual([5, 3, 3]);
    write(world, 1);
    expect([disk.lastIndex, disk.readableIndex, disk.syncedIndex]).toEqual([6, 3, 6]);
    expect(disk.entryAt(6)).toBeUndefined();
    expect(disk.writtenAt(6)).toBeDefined();
    expect(world.violations).toEqual([]);
  });

  it('prevent a node from starting, whether or not it was running', () => {
    const world = worldWith(3);
    faults.loseSynced(world, 1, 1);
    faults.crash(world, 1);
    faults.restart(world, 1);
    faults.crash(world, 2);
    faults.loseSynced(world, 2, 100);
    faults.restart(world, 2);
    expect([world.node(1).life.condition, world.node(2).life.condition]).toEqual([
      'corrupt',
      'corrupt',
    ]);
    expect(world.node(1).life.reason).toContain('entry 4');
    expect(world.node(2).life.reason).toContain('entry 1');
    expect(world.violations).toEqual([]);
  });

  it('do not make a commit that counted them a violation', () => {
    const world = worldWith(1);
    faults.crash(world, 2);
    const ask = commandAsk({ kind: 'value', value: 'x' });
    submit(world, 1, { ask, to: 0, redirects: true });
    // n1 confirms the entry, and loses it before the answer reaches the leader.
    while (world.node(1).disk.lastIndex < 3) world.tick();
    expect(world.node(0).core?.commitIndex).toBe(2);
    faults.loseSynced(world, 1, 1);
    tick(world, 8);
    expect(world.node(0).core?.commitIndex).toBe(3);
    expect(world.violations).toEqual([]);
  });

  it('stop preventing a restart once a snapshot covers all of them', () => {
    const world = worldWith(4);
    const { disk } = world.node(1);
    faults.loseSynced(world, 1, 3);
    faults.compact(world, 1, 4);
    expect(disk.base.index).toBe(4);
    expect(disk.readableIndex).toBe(4);
    expect(disk.hasLost).toBe(true);
    faults.compact(world, 1, 5);
    expect(disk.base.index).toBe(5);
    expect(disk.readableIndex).toBe(5);
    expect(disk.hasLost).toBe(false);
    faults.crash(world, 1);
    faults.restart(world, 1);
    expect(world.node(1).life.condition).toBe('up');
  });

  it('are repaired when a new leader overwrites that part of the log', () => {
    const world = worldWith(1);
    // n0 is isolated, so its entry is never committed, and then lost.
    faults.isolate(world, 0);
    const ask = commandAsk({ kind: 'value', value: 'lost' });
    submit(world, 2, { ask, to: 0, redirects: false });
    tick(world, 3);
    const { disk } = world.node(0);
    expect(disk.lastIndex).toBe(3);
    faults.loseSynced(world, 0, 1);
    expect(disk.hasLost).toBe(true);
    tick(world, 60);
    faults.heal(world);
    tick(world, 60);
    expect(disk.hasLost).toBe(false);
    expect(disk.readableIndex).toEqual(disk.lastIndex);
    expect(disk.entryAt(3)?.term).toBeGreaterThan(1);
    expect(world.violations).toEqual([]);
  });

  it('stay lost in a copied world, and an empty log has none to lose', () => {
    const world = worldWith(2);
    faults.loseSynced(world, 1, 1);
    expect(world.copy().node(1).disk.readableIndex).toBe(2);
    const empty = new World({ nodes: 1, seed: '1' });
    expect(faults.loseSynced(empty, 0, 1)).toBe(false);
  });
});
