// A change on the page becomes the most readable lines that keep the past. `fork.full.test.ts` tries
// every shipped scenario.

import { describe, expect, it } from 'vitest';
import { fork, offersAt, type Target } from '../../apps/web/fork/index.ts';
import { switchesOf, toggleLine } from '../../apps/web/fork/switches.ts';
import { scenarios } from '../scenarios/scenarios.ts';
import { checkForks, eventsOf, forked, scenarioOf } from './forks.ts';
import { sampleOf, sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

const START = 'cluster of 3\ncampaign 0\n';
const CRASH = { statement: 'crash 2' };
const BLOCKS = `define put $v\n  client 1 writes x = $v\n  settle\n  tick 2\nend\n${START}tick 6\nrepeat 4 times\n  put 5\nend\ntick 20`;

function endOfTick(text: string, tick: number): number {
  return eventsOf(text).findLastIndex((event) => event.tick <= tick);
}

function menu(text: string, moment: number, target: Target): string[] {
  return offersAt(scenarioOf(text), moment, target).map(({ statement }) => statement);
}

describe('a fork', () => {
  it.each([
    [
      'tick 2\ncheck 3 nodes\n\n# Later.\ntick 30',
      'tick 2\ncheck 3 nodes\ncrash 2\n\n# Later.\ntick 30',
    ],
    ['tick 30  # long', 'tick 2\ncrash 2\ntick 28  # long'],
    ['tick to 30', 'tick to 2\ncrash 2\ntick to 30'],
    ['eventually one leader\ntick 30', 'at tick 2: crash 2\neventually one leader\ntick 30'],
    ['repeat 9 times\n  tick 3\nend', 'at tick 2: crash 2\nrepeat 9 times\n  tick 3\nend'],
    ['tick', 'tick\ncalm\ntick 1\ncrash 2\ntick 60'],
  ])('of %j at the end of a tick is %j', (before, after) => {
    expect(forked(START + before, endOfTick(START + before, 2), CRASH)).toBe(START + after);
  });

  it('names the event inside a tick', () => {
    const text = `${START}settle\ntick 30`;
    const moment = eventsOf(text).findIndex(({ kind }) => kind === 'deliver');
    expect(forked(text, moment, CRASH)).toContain('at event 2 of tick 0: crash 2\nsettle');
  });

  it('can be in a tick without events, and keeps the line breaks', () => {
    expect(fork(scenarioOf('cluster of 3\r\ntick 30'), -1, CRASH, 4)).toEqual({
      ok: true,
      text: 'cluster of 3\r\ntick 4\r\ncrash 2\r\ntick 26',
      lines: [2, 3, 4],
      event: 0,
    });
  });

  it('leaves a loop as it is if `at event` can name the moment', () => {
    const moment = eventsOf(BLOCKS).findIndex(({ request }) => request?.sequence === 3);
    expect(forked(BLOCKS, moment, CRASH)).toContain(
      'at event 4 of tick 10: crash 2\nrepeat 4 times\n',
    );
  });

  it('writes out only the round that it needs', () => {
    const text = `${START}repeat 5 times\n  cut 0 -> 1\n  heal\n  tick 2\nend\ntick 20`;
    const cuts = eventsOf(text).filter(({ text: words }) => words.endsWith('is cut'));
    const [, , third] = cuts.filter(({ kind }) => kind === 'fault');
    const rounds = 'repeat 2 times\n  cut 0 -> 1\n  heal\n  tick 2\nend\n';
    expect(forked(text, third.i, CRASH)).toContain(
      `${rounds}cut 0 -> 1\ncrash 2\nheal\ntick 2\n${rounds}`,
    );
  });

  it('is refused in a final recovery that a line of the test would stop', () => {
    const text = `${START}crash 1\nalways 1.state is down\ntick 9`;
    expect(() => forked(text, endOfTick(text, 11), CRASH)).toThrowErrorMatchingInlineSnapshot(
      `[Error: \`crash 2\` cannot run here: the test's lines would change the final recovery. Go back to tick 9, before it begins.]`,
    );
  });

  it('drops the second of two like messages', () => {
    const text = `${START}campaign 0\ntick 30`;
    const sent = eventsOf(text).findLastIndex(({ tick, kind }) => tick === 0 && kind === 'send');
    const [drop] = offersAt(scenarioOf(text), sent, { kind: 'message', sent });
    expect(eventsOf(forked(text, sent, drop)).filter(({ kind }) => kind === 'lose')).toMatchObject([
      { cause: sent },
    ]);
  });

  it('holds a message, and delivers it later', () => {
    const text = `${START}tick 30`;
    const sent = eventsOf(text).findIndex(({ kind }) => kind === 'send');
    const target = { kind: 'message', sent } as const;
    const held = forked(text, sent, offersAt(scenarioOf(text), sent, target)[1]);
    const moment = endOfTick(held, 5);
    const freed = forked(held, moment, offersAt(scenarioOf(held), moment, target)[0]);
    expect(
      eventsOf(freed).filter(({ cause, kind }) => cause === sent && kind !== 'send'),
    ).toMatchObject([
      { kind: 'hold', tick: 1 },
      { kind: 'deliver', tick: 5 },
    ]);
  });

  it.each(['crash 9', 'restart 1'])('says why `%s` cannot run', (statement) => {
    expect(() => forked(`${START}tick 30`, 3, { statement })).toThrowErrorMatchingSnapshot();
  });

  slow.it.each([
    { name: 'blocks', text: BLOCKS, count: sweep(40, 8) },
    { name: 'a random run', text: 'cluster of 3\nrun random 80 ticks', count: sweep(20, 3) },
    {
      name: 'a failing test',
      text: `${START}tick 9\ncrash 0 1\neventually one leader within 40`,
      count: sweep(10, 3),
    },
    ...sampleOf(
      scenarios.filter(({ text }) => text.includes('# goal:')),
      2,
    ).map((each) => ({ ...each, count: 4 })),
  ])('keeps the past of $name', ({ text, count }) => {
    // The final recovery of a random run cannot always be written out.
    const isLimit = (why: string) =>
      text.includes('run random') && why.includes('change the final recovery');
    expect(checkForks(text, count).filter((why) => !isLimit(why))).toEqual([]);
  });
});

describe('offers', () => {
  const text = `${START}tick 8\ncrash 1\npause 2\ncut 1 <-> 2\ntick 20`;
  const moment = endOfTick(text, 8);

  it('follow the state of a node', () => {
    expect(menu(text, moment, { kind: 'node', node: 1 })).toEqual([
      'restart 1',
      'isolate 1',
      'heal 1',
    ]);
    expect(menu(text, moment, { kind: 'node', node: 2 })).toContain('resume 2');
    expect(menu(text, moment, { kind: 'node', node: 0 })).not.toContain('campaign 0');
  });

  it('include a partition only if the cuts divide the nodes', () => {
    const target = { kind: 'links', links: [{ from: 0, to: 1 }] } as const;
    expect(menu(text, 0, target)).toEqual(['cut 0 <-> 1', 'cut 0 -> 1', 'cut 1 -> 0']);
    expect(menu(text, moment, target)[0]).toBe('partition 0 2 | 1');
  });
});

describe('a switch', () => {
  const text = 'cluster of 3\n# Why.\nrepeat 2 times\n  tick\nend\nshow state\n> n0\n';

  it('turns a line and its expected output into comments, and back', () => {
    const off = toggleLine(toggleLine(text, 4), 6);
    expect(off).toContain('  # off: tick\nend\n# off: show state\n# off: > n0\n');
    expect(switchesOf(off)).toEqual([
      { line: 4, isOn: false },
      { line: 6, isOn: false },
    ]);
    expect(toggleLine(toggleLine(off, 4), 6)).toBe(text);
    expect(toggleLine(text, 1)).toBe(text);
  });
});
