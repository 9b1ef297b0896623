import { noMatchProblem } from '../scope/each-node.ts';
import { nodesOf, numberOf, ticksOf } from '../scope/scope.ts';
import { untilRequired } from '../actions/required-wait.ts';
import { untilTick } from '../actions/waits.ts';
import { condition, count, node, optional, statement, time, within } from './building-blocks.ts';
import { rejectWithChoices } from '../syntax/wording.ts';

const ticks = count('the number of ticks');

export const tick = statement({
  family: 'time',
  syntax: ['tick', { count: optional(time('the number of ticks')) }],
  help: 'Advances time by one tick.',
  options: { N: 'advances by N ticks; `3 timeouts` is three maximum election timeouts' },
  example: 'tick 20',
  also: {
    '(WAIT | step) [for/by] TIME | tick NUMBER times | [let] TIME pass~/elapse~':
      'tick TIME NUMBER',
    step: 'tick',
    wait: rejectWithChoices('say how long', { 'tick 100': '' }),
  },
  isBetweenEvents: false,
  act: ({ count }, run) => {
    const until = run.world.now + (count === null ? 1 : ticksOf(count, run));
    run.wait(untilTick(until));
  },
});

export const tickTo = statement({
  family: 'time',
  syntax: ['tick to', { time: count('the time', 0, (limits) => limits.ticks, 'TIME') }],
  help: 'Advances time to this tick.',
  example: 'tick to 120',
  also: {
    'WAIT to/until/till [tick/time] NUMBER': 'tick to NUMBER',
  },
  isBetweenEvents: false,
  act: ({ time }, run) => {
    const { now } = run.world;
    const until = numberOf(time, run);
    if (until >= now) return run.wait(untilTick(until));
    return {
      message: `tick ${until} has already passed: it is tick ${now}`,
      expected: `a tick from ${now} on`,
      observed: `${until}`,
    };
  },
});

export const tickUntil = statement({
  family: 'time',
  syntax: ['tick until', { condition }, { within }],
  help: 'Advances time until a condition holds. Fails after 1,000 ticks.',
  options: { 'within N': 'fails after N ticks' },
  example: 'tick until 0.state is leader within 200',
  also: {
    'WAIT (until/till/for [that]) CONDITION [WITHIN] | await/wait CONDITION [WITHIN] | WAIT WITHIN until/for CONDITION':
      'tick until CONDITION WITHIN',
    '(wait for | await) (REQUEST | [a/an] answer/reply/response LATEST)': ({ REQUEST, LATEST }) =>
      `tick until ${REQUEST || `client ${LATEST}`} is answered`,
    '(wait for | await) CLIENTS': ({ CLIENTS }) =>
      `tick until ${CLIENTS.replace(/\d+/g, 'and client $& is answered').slice('and '.length)}`,
    'wait for node/server IDS': rejectWithChoices('this does not say what to wait for', {
      'tick until {IDS} follow leader': 'until it has caught up',
    }),
  },
  isBetweenEvents: false,
  act: ({ condition, within }, run) => run.wait(untilRequired(condition, within, run)),
});

export const tickNode = statement({
  family: 'time',
  injects: ['timing-faults'],
  syntax: ['tick', { nodes: node }, { count: ticks }, 'times'],
  help: 'Advances only the clocks of these nodes, and delivers nothing.',
  example: 'tick 0 3 times',
  also: {
    'advance/jump (clock [of/on] GROUP | GROUP [OF] clock) [forward] [by] TIME':
      'tick GROUP TIME times',
  },
  isBetweenEvents: false,
  act: ({ nodes, count }, run) => {
    const ids = nodesOf(nodes, run);
    const times = numberOf(count, run);
    for (let round = 0; round < times && !run.world.halted; round += 1) {
      for (const id of ids) run.world.tickNode(id, times - round);
    }
    return ids.length === 0 ? noMatchProblem(nodes, run) : undefined;
  },
});
