// Observers cannot change a run. `npm run typecheck` fails if one of the marked lines compiles.

import { expect, test } from 'vitest';
import type { Check } from '../../sim/checks/rule.ts';
import type { CoverageWatch } from '../../sim/coverage/watch.ts';
import {
  type explainStall,
  faults,
  type Listener,
  type SimulatedHost,
  World,
  type WorldView,
} from '../../sim/index.ts';
import type { Tracer } from '../../sim/trace/tracer.ts';

type GivenToObservers = [
  rule: Check['world'],
  trace: ConstructorParameters<typeof Tracer>[0],
  coverage: ConstructorParameters<typeof CoverageWatch>[0],
  report: Parameters<typeof explainStall>[0],
  listener: Parameters<Listener['copy']>[0],
][number];

/** Whether an observer can reach the method with this name. */
type Has<Value, Name extends string> = Value extends unknown
  ? Name extends keyof Value
    ? true
    : false
  : never;

type SeenNode = GivenToObservers['nodes'][number];

test('no observer has a method that changes the run', () => {
  const reachable: [
    Has<GivenToObservers, 'tick' | 'settle' | 'noteFault' | 'hash' | 'part' | 'reseed'>,
    Has<GivenToObservers['network'], 'send' | 'clearFaults'>,
    Has<GivenToObservers['out'], 'clear'>,
    Has<GivenToObservers['clients'], 'add' | 'remove'>,
    Has<SeenNode['disk'], 'mend' | 'startWrite'>,
    Has<NonNullable<SeenNode['core']>['log'], 'append' | 'truncateFrom'>,
  ] extends false[]
    ? 'none'
    : 'some' = 'none';
  expect(reachable).toBe('none');
});

test('no observer can write a field, or pass its view on to a fault', () => {
  function meddle(world: WorldView): Listener {
    const [host] = world.nodes;
    // @ts-expect-error: the time is read-only.
    world.now = 5;
    // @ts-expect-error: so is a node,
    host.core = null;
    // @ts-expect-error: and all that is in it,
    host.options.preVote = false;
    // @ts-expect-error: also a list.
    host.disk.pending.length = 0;
    // @ts-expect-error: a fault needs the world itself.
    faults.crash(world, 1);
    return {
      // @ts-expect-error: a handler cannot ask for more than the view.
      crashing: (_node: SimulatedHost) => undefined,
      copy: () => null,
    };
  }
  // The view is only a type: it is the live world, and costs nothing.
  const world = new World({ nodes: 3, seed: '1' });
  meddle(world);
  expect(world.now).toBe(5);
});

test('nothing outside a part can write its fields', () => {
  const world = new World({ nodes: 3, seed: '1' });
  // @ts-expect-error: only its methods may.
  world.counts.eventOrdinal = 7;
  // @ts-expect-error: the same holds for the world.
  world.seed = '2';
  expect(world.copy().counts.eventOrdinal).toBe(7);
});
