// The contract of `MessageBus`, tested on the simulated one.

import { describe, expect, it } from 'vitest';
import type { Message, SendError } from '../../core/index.ts';
import { faults, SimulatedMessageBus, World } from '../../sim/index.ts';

interface Told {
  readonly error: SendError | null;
  readonly kind: string | undefined;
}

interface Bench {
  readonly world: World;
  readonly bus: SimulatedMessageBus;
  readonly told: Told[];
  /** Sends a request for n1's vote from n0. Returns its id. */
  readonly ask: (term?: number) => number;
  /** Advances the world and reports results. */
  readonly run: (ticks: number) => void;
}

function bench(): Bench {
  // Long timeouts keep the nodes from sending messages of their own.
  const options = { electionTimeoutTicksMin: 5000, electionTimeoutTicksMax: 5000 };
  // The requests are invented, so no disk has their terms.
  const world = new World({ nodes: 3, seed: '1', options, off: ['durable-promises'] });
  const bus = new SimulatedMessageBus(world, 20);
  const told: Told[] = [];
  const request = (term: number): Message => ({
    kind: 'vote-request',
    from: 0,
    to: 1,
    id: 0,
    term,
    lastLogIndex: 0,
    lastLogTerm: 0,
    force: false,
  });
  return {
    world,
    bus,
    told,
    ask: (term = 1) =>
      bus.send(0, 1, request(term), (error, response) => {
        told.push({ error, kind: response?.kind });
      }),
    run: (ticks) => {
      for (let count = 0; count < ticks; count++) {
        world.tick();
        bus.poll();
      }
    },
  };
}

const answered: Told = { error: null, kind: 'vote-response' };
const failed = (error: SendError): Told => ({ error, kind: undefined });

describe('the message bus', () => {
  it('gives every request its own id, never 0, and one answer', () => {
    const { ask, run, told } = bench();
    const ids = [ask(1), ask(2)];
    expect(new Set([...ids, 0]).size).toBe(3);
    expect(told).toEqual([]);
    run(30);
    expect(told).toEqual([answered, answered]);
  });

  it('makes the receiver handle the request', () => {
    const { ask, run, world } = bench();
    ask();
    run(1);
    expect(world.node(1).core?.votedFor).toBe(0);
  });

  it('does not call back synchronously from `send` or `cancel`', () => {
    const { ask, bus, told } = bench();
    bus.cancel(ask());
    expect(told).toEqual([]);
  });

  it('reports a cancellation once, and ignores a repeated one or an unknown id', () => {
    const { ask, run, bus, told, world } = bench();
    const id = ask();
    bus.cancel(id);
    bus.cancel(id);
    bus.cancel(9999);
    run(30);
    expect(told).toEqual([failed('cancelled')]);
    // The request was already on its way.
    expect(world.node(1).core?.votedFor).toBe(0);
  });

  it('cannot cancel an answered request', () => {
    const { ask, run, bus, told } = bench();
    const id = ask();
    run(3);
    bus.cancel(id);
    run(30);
    expect(told).toEqual([answered]);
  });

  it('reports `unreachable` if the receiver is partitioned before the request is sent', () => {
    const { ask, run, told, world } = bench();
    faults.isolate(world, 1);
    ask();
    run(30);
    expect(told).toEqual([failed('unreachable')]);
    expect(world.node(1).core?.votedFor).toBe(-1);
  });

  it('reports `unreachable` if the receiver is partitioned while the request is in flight', () => {
    const { ask, run, told, world } = bench();
    ask();
    faults.isolate(world, 1);
    run(30);
    expect(told).toEqual([failed('unreachable')]);
    expect(world.node(1).core?.votedFor).toBe(-1);
  });

  it('reports `unreachable` if a partition drops the response, although the request took effect', () => {
    const { ask, run, told, world } = bench();
    ask();
    run(1);
    faults.isolate(world, 1);
    run(30);
    expect(told).toEqual([failed('unreachable')]);
    expect(world.node(1).core?.votedFor).toBe(0);
  });

  it('reports a timeout when there is no answer', () => {
    const { ask, run, told, world } = bench();
    faults.addRule(world, 'drop', { kind: 'vote-response' }, Infinity);
    ask();
    run(19);
    expect(told).toEqual([]);
    run(1);
    expect(told).toEqual([failed('timed-out')]);
  });

  it('passes only the first of duplicated responses to the callback, and the others to the node', () => {
    const { ask, run, told, world } = bench();
    faults.setChance(world, 'duplicate', 100);
    const reached: string[] = [];
    const first = world.onArrival;
    world.onArrival = (message) => {
      const taken = first?.(message) === true;
      if (message.to === 0 && !taken) reached.push(message.kind);
      return taken;
    };
    ask();
    run(30);
    expect(told).toEqual([answered]);
    // Two copies of the request have two copies of each answer: one for the caller, three for the
    // node.
    expect(reached).toEqual(['vote-response', 'vote-response', 'vote-response']);
  });

  it('reports nothing to a crashed caller, not even after its restart', () => {
    const { ask, run, told, world } = bench();
    ask();
    faults.crash(world, 0);
    faults.restart(world, 0);
    run(30);
    expect(told).toEqual([]);
  });
});
