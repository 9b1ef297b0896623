// The deprecated API of the checks still works for programs that were written against 0.6.0.

import { describe, expect, it } from 'vitest';
import { NOBODY } from '../../api/public/core.ts';
import { faults, SafetyChecker, World } from '../../api/public/sim.ts';

function led(): World {
  const world = new World({ nodes: 3, seed: '1' });
  faults.startCampaign(world, 0);
  world.settle();
  for (let tick = 0; tick < 4; tick++) world.tick();
  return world;
}

describe('world.listeners', () => {
  it('still has every listener of 0.6.0, and each can be copied', () => {
    const world = led();
    const { coverage, trace, checker, evidence, history, ...watches } = world.listeners;
    expect([coverage, trace]).toEqual([null, null]);
    expect(checker).toBe(world.checker);
    expect(evidence).toBe(world.evidence);
    expect(history).toBe(world.history);
    expect(Object.keys(watches).sort().join(' ')).toBe(
      'catchUps commits disruption leadership leases promotions reads receivers refusals requests snapshots staleReads',
    );
    for (const watch of Object.values(watches))
      expect(typeof watch?.copy(world.copy()).copy).toBe('function');
  });

  it('of a copied world read and change the checks of that copy only', () => {
    const world = new World({ nodes: 3, seed: '1', options: { leaseReads: true } });
    faults.startCampaign(world, 0);
    world.settle();
    const copy = world.copy();
    copy.listeners.leases.faulted(0, 'pause', 'is paused');
    expect([world, copy].map(({ listeners }) => listeners.leases.doubtUntil > 0)).toEqual([
      false,
      true,
    ]);
    copy.listeners.leases.doubtUntil = 7;
    expect(copy.checks.leases.doubtUntil).toBe(7);
    copy.listeners.disruption.handedOver();
    expect([world, copy].map(({ checks }) => checks.contacts.leader)).toEqual([0, NOBODY]);
    expect(copy.listeners.staleReads.factsOf('c1.1')).toBeUndefined();
  });

  it('forwards an event to the rules, which report a violation', () => {
    const world = led();
    const server = world.node(0);
    world.listeners.refusals.leaveAppended(server, server.core!, 2);
    expect(world.violation?.rule).toBe('nothing-to-leave');
  });
});

it('`orderedInTerm` and `wasForced` track requested campaigns separately in a world and its copy', () => {
  const world = led();
  const copy = world.copy();
  faults.startCampaign(copy, 1);
  copy.makeRoom(3);
  const termsIn = ({ nodes }: World): number[] => nodes.map(({ orderedInTerm }) => orderedInTerm);
  expect([termsIn(world), termsIn(copy)]).toEqual([
    [0, -1, -1],
    [0, 1, -1, -1],
  ]);
  copy.node(2).forcedTerms.push(5);
  expect([world, copy].map((one) => one.node(2).wasForced({ term: 5, force: false }))).toEqual([
    false,
    true,
  ]);
});

it('a SafetyChecker that a program creates observes a world, and reports violations to the world or copy in which they occur', () => {
  const world = new World({ nodes: 3, seed: '1' });
  const checker = new SafetyChecker(world, []);
  world.listen(checker);
  faults.startCampaign(world, 0);
  world.settle();
  expect([[...checker.leaders], checker.committedIndex, world.violations]).toEqual([
    [[1, 0]],
    1,
    [],
  ]);

  const copy = world.copy();
  const server = copy.node(1);
  copy.call(server, server.core!, () => (server.core!.currentTerm = 0));
  expect(copy.violations.filter(({ rule }) => rule === 'term-falls')).toHaveLength(2);
  expect(world.violations).toEqual([]);
});
