// The exact effect of clogged links, latency distributions, replays, bounded queues and shuffling
// on packets.

import { describe, expect, it } from 'vitest';
import { linkKey } from '../../sim/network/link.ts';
import { DEFAULT_OPTIONS } from '../../core/index.ts';
import { drawLatency, type Latency } from '../../sim/common/latency.ts';
import {
  commandAsk,
  drawBetween,
  faults,
  type LatencyShape,
  type Packet,
  saltOf,
  submit,
  World,
} from '../../sim/index.ts';
import { sampleOf, sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

/** A vote-response that changes nothing, with a term that identifies it. */
function packet(term: number, from = 0, to = 1): Packet {
  return { kind: 'vote-response', id: 1, from, to, term: -term, granted: false };
}

/** A world whose nodes never campaign, so that the only messages are those of the test. */
function quietWorld(seed = '1', nodes = 3): World {
  const options = { electionTimeoutTicksMin: 100_000, electionTimeoutTicksMax: 200_000 };
  return new World({ nodes, seed, options, trace: true });
}

function send(world: World, ...packets: readonly Packet[]): readonly string[] {
  return packets.map((each) =>
    world.network.send(each, linkKey(each.from, each.to), -1, world.now),
  );
}

/** Ticks in which the packets with these terms arrive, as `tick:term`, in order. */
function arrivals(world: World): readonly string[] {
  return (world.trace?.events ?? [])
    .filter(({ kind, message }) => kind === 'deliver' && message?.kind === 'vote-response')
    .map(({ tick, message }) => `${tick}:${-(message as { term: number }).term}`);
}

function tick(world: World, ticks: number): void {
  for (let count = 0; count < ticks; count++) world.tick();
}

describe('a clogged link', () => {
  it('holds messages back, and then delivers them in order, ahead of those that are due in that tick', () => {
    const world = quietWorld();
    faults.clog(world, { from: 0, to: 1, bothWays: false }, 5);
    faults.delay(world, { min: 5, max: 5 }, { from: 0, to: 1, bothWays: false });
    send(world, packet(9));
    faults.delay(world, { min: 2, max: 2 }, { from: 0, to: 1, bothWays: false });
    send(world, packet(1), packet(2));
    world.tick();
    send(world, packet(3), packet(7, 1, 0));
    tick(world, 9);
    expect(arrivals(world)).toEqual(['2:7', '5:1', '5:2', '5:3', '5:9']);
  });

  it('stays clogged for the longest requested time, in both directions if requested', () => {
    const world = quietWorld();
    faults.clog(world, { from: 0, to: 1, bothWays: true }, 6);
    faults.clog(world, { from: 0, to: 1, bothWays: false }, 3);
    send(world, packet(1), packet(2, 1, 0));
    tick(world, 9);
    expect(arrivals(world)).toEqual(['6:1', '6:2']);
  });

  it('is unclogged by `clearFaults`, and the waiting messages arrive', () => {
    const world = quietWorld();
    faults.clog(world, { from: 0, to: 1, bothWays: false }, 600);
    send(world, packet(1));
    tick(world, 4);
    expect(world.network.isReliable).toBe(false);
    faults.clearFaults(world);
    expect(world.network.isReliable).toBe(true);
    tick(world, 2);
    expect(arrivals(world)).toEqual(['5:1']);
  });

  it('holds its messages during `settle`, but lets a test deliver them explicitly or drop them by a cut', () => {
    const world = quietWorld();
    faults.clog(world, { from: 0, to: 1, bothWays: false }, 5);
    send(world, packet(1), packet(2));
    expect(world.settle()).toBe(true);
    expect(arrivals(world)).toEqual([]);
    expect(faults.deliverByHand(world, { kind: 'vote-response' })).toBe(true);
    faults.cut(world, { from: 0, to: 1, bothWays: false });
    tick(world, 9);
    expect(arrivals(world)).toEqual(['0:1']);
  });
});

describe('a latency with a distribution', () => {
  const drawn = (latency: Latency): readonly number[] =>
    Array.from({ length: 20_000 }, (_, at) => drawLatency(saltOf('1', 'test'), at, 0, latency));
  const count = (ticks: readonly number[], low: number, high: number): number =>
    ticks.filter((each) => each >= low && each <= high).length;

  slow.it.each([undefined, 'exponential', 'bimodal'] as const)(
    'of the shape %s is a whole number, and reaches both ends of its range',
    (shape) => {
      const latency = shape === undefined ? { min: 3, max: 22 } : { min: 3, max: 22, shape };
      const ticks = drawn(latency);
      expect([...new Set(ticks)].every((each) => Number.isInteger(each))).toBe(true);
      expect([Math.min(...ticks), Math.max(...ticks)]).toEqual([3, 22]);
      const only = shape === undefined ? { min: 4, max: 4 } : { min: 4, max: 4, shape };
      expect(new Set(drawn(only))).toEqual(new Set([4]));
    },
  );

  it('is mostly short and sometimes long when it is exponential', () => {
    const ticks = drawn({ min: 0, max: 99, shape: 'exponential' });
    const mean = ticks.reduce((sum, each) => sum + each, 0) / ticks.length;
    expect(mean).toBeGreaterThan(17);
    expect(mean).toBeLessThan(21);
    // Each further quarter is rarer than the one before it.
    const quarters = [0, 25, 50, 75].map((low) => count(ticks, low, low + 24));
    expect(quarters).toEqual([...quarters].sort((one, other) => other - one));
    expect(quarters[3]).toBeGreaterThan(0);
  });

  it('has two peaks and nothing between them when it is bimodal', () => {
    const ticks = drawn({ min: 0, max: 99, shape: 'bimodal' });
    expect(count(ticks, 25, 74)).toBe(0);
    expect(count(ticks, 75, 99) / ticks.length).toBeCloseTo(1 / 8, 1);
  });
});

describe('the network fault `replay`', () => {
  it('delivers every packet once more, 10 to 60 ticks after it arrived', () => {
    const world = quietWorld();
    faults.setChance(world, 'replay', 100);
    const terms = Array.from({ length: 200 }, (_, at) => at + 1);
    expect(new Set(send(world, ...terms.map((term) => packet(term))))).toEqual(
      new Set(['replayed']),
    );
    tick(world, 80);
    const ticks = arrivals(world).map((each) => Number(each.split(':')[0]));
    expect(ticks.length).toBe(400);
    const late = ticks.filter((each) => each > 1);
    expect([late.length, Math.min(...late), Math.max(...late)]).toEqual([200, 11, 61]);
  });

  it('repeats about the requested share of packets', () => {
    const world = quietWorld();
    faults.setChance(world, 'replay', 20, { from: 0, to: 1, bothWays: false });
    const terms = Array.from({ length: 2_000 }, (_, at) => at + 1);
    const sent = send(world, ...terms.map((term) => packet(term)));
    const share = sent.filter((each) => each === 'replayed').length;
    expect(share).toBeGreaterThan(340);
    expect(share).toBeLessThan(460);
    expect(send(world, packet(1, 1, 0))).toEqual(['once']);
  });
});

describe('a bounded queue', () => {
  it('drops packets sent on a full link, separately for each link', () => {
    const world = quietWorld();
    faults.setQueue(world, 2);
    expect(send(world, packet(1), packet(2), packet(3), packet(4, 1, 0))).toEqual([
      ...['once', 'once', 'overflow', 'once'],
    ]);
    world.tick();
    expect(send(world, packet(5))).toEqual(['once']);
    expect(world.network.lastLoss(0, 1)?.reason).toBe('overflow');
  });

  it('counts packets due much later, packets on a clogged link, and duplicates', () => {
    const world = quietWorld();
    faults.setQueue(world, 3);
    faults.delay(world, { min: 100, max: 100 }, { from: 0, to: 1, bothWays: false });
    faults.setChance(world, 'duplicate', 100);
    expect(send(world, packet(1), packet(2), packet(3))).toEqual(['twice', 'once', 'overflow']);
    faults.setChance(world, 'duplicate', 0);
    faults.clog(world, { from: 1, to: 0, bothWays: false }, 50);
    send(world, packet(4, 1, 0), packet(5, 1, 0), packet(6, 1, 0));
    tick(world, 3);
    expect(send(world, packet(7, 1, 0))).toEqual(['overflow']);
    faults.clearFaults(world);
    expect(send(world, packet(8, 1, 0))).toEqual(['once']);
  });
});

describe('shuffled delivery', () => {
  it('delivers all due packets in an order that depends on seed and tick', () => {
    const terms = Array.from({ length: 8 }, (_, at) => at + 1);
    const order = (seed: string, isOn = true): readonly string[] => {
      const world = quietWorld(seed);
      if (isOn) faults.setShuffle(world, true);
      send(world, ...terms.map((term) => packet(term)));
      world.tick();
      send(world, ...terms.map((term) => packet(term)));
      tick(world, 2);
      return arrivals(world);
    };
    const plain = order('1', false);
    const shuffled = order('1');
    expect([...shuffled].sort()).toEqual([...plain].sort());
    expect(shuffled).not.toEqual(plain);
    expect(order('1')).toEqual(shuffled);
    expect(order('2')).not.toEqual(shuffled);
    const first = shuffled.slice(0, 8);
    const second = shuffled.slice(8);
    expect(first.map((each) => each.slice(2))).not.toEqual(second.map((each) => each.slice(2)));
  });

  it('lets each of three simultaneous candidates win a node’s vote with some seed', () => {
    const firsts = new Set<number>();
    for (let seed = 1; seed <= sweep(40, 10); seed++) {
      const world = new World({ nodes: 5, seed: String(seed), options: { preVote: false } });
      faults.setShuffle(world, true);
      for (const id of [0, 2, 4]) faults.startCampaign(world, id);
      tick(world, 4);
      const { core } = world.node(1);
      if (core !== null) firsts.add(core.votedFor);
    }
    expect([...firsts].sort((one, other) => one - other)).toEqual([0, 2, 4]);
  });

  it('is turned off by `clearFaults`, and packets arrive in order again', () => {
    const world = quietWorld();
    faults.setShuffle(world, true);
    faults.clearFaults(world);
    send(world, packet(1), packet(2), packet(3), packet(4), packet(5), packet(6));
    world.tick();
    expect(arrivals(world).join(' ')).toBe('1:1 1:2 1:3 1:4 1:5 1:6');
  });
});

slow.describe('all link faults together', () => {
  /** Some ticks of random link faults, which depend only on the seed and the tick. */
  function faultyTick(world: World): void {
    const salt = saltOf(world.seed, 'test');
    const draw = (ordinal: number, max: number): number =>
      drawBetween(salt, world.now, ordinal, 0, max);
    const from = draw(1, 4);
    const to = draw(2, 4);
    const shapes: readonly LatencyShape[] = ['exponential', 'bimodal'];
    if (from !== to) {
      if (draw(0, 9) === 0)
        faults.clog(world, { from, to, bothWays: draw(3, 1) === 0 }, draw(4, 30) + 1);
      if (draw(5, 19) === 0) {
        const link = { from, to, bothWays: false };
        faults.delay(world, { min: 1, max: draw(6, 90) + 1, shape: shapes[draw(7, 1)] }, link);
      }
    }
    if (draw(8, 29) === 0) faults.setChance(world, 'replay', draw(9, 40));
    if (draw(10, 29) === 0) faults.setQueue(world, draw(11, 6));
    if (draw(12, 29) === 0) faults.setShuffle(world, draw(13, 1) === 0);
    if (draw(14, 99) === 0) faults.clearFaults(world);
    if (draw(15, 9) === 0) {
      const ask = commandAsk({ kind: 'value', value: `v${world.now}` });
      submit(world, draw(16, 2) + 1, { ask, to: draw(17, 4), redirects: true });
    }
    world.tick();
  }

  it.each(sampleOf(['1', '2', '3', '4', '5', '6'], 1))(
    'cause no violation with seed %s, and a copy and a traced world have the same hash',
    (seed) => {
      const world = new World({ nodes: 5, seed });
      const traced = new World({ nodes: 5, seed, trace: true });
      for (let count = 0; count < 300; count++) faultyTick(world);
      const copy = world.copy();
      for (let count = 0; count < 600; count++) faultyTick(traced);
      for (let count = 300; count < 600; count++) faultyTick(world);
      for (let count = 300; count < 600; count++) faultyTick(copy);
      expect(world.violations).toEqual([]);
      expect([copy.hash.toString(), traced.hash.toString()]).toEqual([
        world.hash.toString(),
        world.hash.toString(),
      ]);
      faults.clearFaults(world);
      tick(world, 20 * DEFAULT_OPTIONS.electionTimeoutTicksMax);
      expect(world.leader()).toBeDefined();
    },
  );
});

describe('a paused node', () => {
  /** The order in which n1 gets what n0 and n2 have sent it during a pause. */
  function backlog(seed: string, resume: typeof faults.resume): string {
    const world = quietWorld(seed);
    faults.pause(world, 1);
    send(world, packet(1), packet(5, 2), packet(2), packet(6, 2), packet(3), packet(7, 2));
    tick(world, 3);
    resume(world, 1);
    send(world, packet(4));
    world.tick();
    return arrivals(world).join(' ').replaceAll('4:', '');
  }

  it('gets everything in order of arrival when it resumes', () => {
    expect(backlog('1', faults.resume)).toBe('1 5 2 6 3 7 4');
  });

  it('that resumes `in any order` interleaves its senders at random, but keeps each sender’s messages in order', () => {
    const orders = new Set(
      ['1', '2', '3', '4'].map((seed) => backlog(seed, faults.resumeInAnyOrder)),
    );
    expect(orders.size).toBeGreaterThan(1);
    for (const order of orders) {
      expect(order.replaceAll(/[567] ?/g, '').trim()).toBe('1 2 3 4');
      expect(order.replaceAll(/[1234] ?/g, '').trim()).toBe('5 6 7');
    }
    expect(backlog('1', faults.resumeInAnyOrder)).toBe(backlog('1', faults.resumeInAnyOrder));
  });
});
