// The pass of the state machine alone: what it finds, and that a cluster of one node repeats it.

import { randomBytes, randomFillSync, randomInt, randomUUID } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { Applied } from '../../core/client/index.ts';
import type { Entry } from '../../core/index.ts';
import { ended, type RunOptions } from '../../dsl/index.ts';
import { FuzzRunner, type RunSpec } from '../../fuzz/index.ts';
import { loneCallLines, loneClusterLine } from '../../fuzz/scenario/index.ts';
import { runScenario } from '../../index.ts';
import {
  type AppliedCommand,
  bugKeyOf,
  type LoneCall,
  LoneNode,
  Service,
  Trial,
} from '../../sim/index.ts';
import { long } from '../setup/tier.ts';
import { Locks, workload } from './locks.ts';

declare const Temporal: {
  Now: { plainDateISO(): { year: number }; instant(): { epochMilliseconds: number } };
};

const SPEC: RunSpec = { seed: '1.1', profile: 'everything', overrides: {}, service: 'Locks' };
const done = (value: unknown): Applied => ({ outcome: 'done', value: String(value) });

function fuzzed(options: RunOptions, spec = SPEC) {
  const runner = new FuzzRunner({ workload, ...options });
  const run = ended(runner.startRandom({ ...spec, overrides: { ticks: 1 } }));
  const shrunk = (): string => {
    const shrinker = runner.startShrinker(run.planText(), { budgetWork: 100_000 });
    while (!shrinker.advance(100)) continue;
    return shrinker.best.text;
  };
  return { result: run.result(), shrunk };
}

function resultOf(text: string, options: object) {
  return runScenario(text, options).tests[0];
}

const requestsIn = (text: string): string[] => text.match(/^client .*/gm) ?? [];

describe('a lone node', () => {
  function entriesOf(make: (service: () => Locks) => void): string[] {
    const entries = new Set<string>();
    class Recorder extends Locks {
      override apply(entry: Entry): Applied {
        const { index, term, request, command } = entry;
        entries.add(JSON.stringify({ index, term, request, command }));
        return super.apply(entry);
      }
      rejects = (command: string) => (command.endsWith('b bob') ? 'no' : undefined);
    }
    make(() => new Recorder());
    return [...entries];
  }

  it.each([false, true])('gets the entries of `cluster of 1` (session: %s)', (hasSession) => {
    const trials = ['1', '2', '3', '4', '5', '6', '7', '8'].map((seed) => {
      const node = new LoneNode(new Service(() => new Locks()));
      new Trial(node, workload, seed).run(120);
      return node.calls;
    });
    const variety = (calls: readonly LoneCall[]): number =>
      new Set(calls.map(({ client, term, kind }) => `${client} ${term} ${kind}`)).size;
    const [drawn] = trials.sort((one, other) => variety(other) - variety(one));
    expect(new Set(drawn.map(({ kind }) => kind)).size).toBe(3);
    expect(drawn.at(-1)?.term).toBeGreaterThan(1);
    const calls = hasSession ? drawn.map((call) => ({ ...call, client: 1 })) : drawn;
    const text = [
      'edition 3.0',
      'plan',
      loneClusterLine(hasSession, calls),
      ...loneCallLines(calls),
    ].join('\n');
    const alone = entriesOf((service) => {
      const node = new LoneNode(new Service(service), { hasSession });
      for (const call of calls) node.make(call);
    });
    expect(entriesOf((service) => resultOf(text, { service }))).toEqual(alone);
  });
});

describe('the pass', () => {
  it('passes a correct service, the same way each time, and is not in older editions', () => {
    const service = () => new Locks();
    const { result } = fuzzed({ service });
    expect(result.verdict).toBe('passed');
    expect(result.service?.alone?.commands).toBeGreaterThan(2_000);
    expect(result.service?.commands['acquire'].unknown).toBeGreaterThan(0);
    expect(fuzzed({ service }).result.service).toEqual(result.service);
    expect(fuzzed({ service }, { ...SPEC, edition: '2.0' }).result.service?.alone).toBeUndefined();
  });

  class LosesToken extends Locks {
    override restore(data: string, position: Entry): void {
      super.restore(data, position);
      this.token = 0;
    }
    override snapshot = () => JSON.stringify({ owners: [...this.owners] });
  }
  class KeepsCache extends Locks {
    cache = new Map<string, string>();
    override apply(entry: Entry): Applied {
      this.cache.clear();
      return super.apply(entry);
    }
    override read = (lock: string) => this.cache.getOrInsertComputed(lock, () => super.read(lock));
  }
  class TrustsClients extends Locks {
    override apply(entry: Entry): Applied {
      if (entry.command.split(' ').length < 3) throw new Error('too short');
      return super.apply(entry);
    }
  }
  class MindsTerms extends Locks {
    term = 0;
    override apply(entry: Entry): Applied {
      if (this.term > 0 && entry.term !== this.term) this.owners.clear();
      this.term = entry.term;
      return super.apply(entry);
    }
  }

  it.each([
    ['service/loses-state (token)', LosesToken, 2],
    ['service/keeps-old-state (cache)', KeepsCache, 2],
    ['service/throws (in TrustsClients.apply)', TrustsClients, 1],
    ['service/loses-state (term)', MindsTerms, 2],
  ])('finds %s, and the shrunk test fails until the fix', (key, Machine, requests) => {
    const { result, shrunk } = fuzzed({ service: () => new Machine() });
    expect([result.verdict, bugKeyOf(result.failure!.finding!)]).toEqual(['violated', key]);
    const text = shrunk();
    expect(requestsIn(text).length).toBeLessThanOrEqual(requests + 1);
    const again = resultOf(text, { service: () => new Machine() });
    expect(bugKeyOf(again.failure!.finding!)).toBe(key);
    expect(resultOf(text, { service: () => new Locks() }).verdict).toBe('passed');
  });

  it('fails also if the test does not repeat the failure', () => {
    let calls = 0;
    class FailsOnce extends Locks {
      override read(lock: string): string {
        if (++calls === 1) throw new Error('once');
        return super.read(lock);
      }
    }
    const { failure } = fuzzed({ service: () => new FailsOnce() }).result;
    expect(failure?.message).toContain('read throws: once');
  });
});

describe('a damaged command', () => {
  const seen: string[] = [];
  const afterCommand = ({ command, earlier }: AppliedCommand): undefined =>
    void seen.push([...earlier.map((one) => one.command), command].join());
  function seenIn(...commands: string[]): string[] {
    seen.length = 0;
    const lines = commands.map((command) => `client 1 sends ${command}`);
    const invariants = [{ name: 'a spy', afterCommand }];
    const text = ['plan', 'cluster of 1', ...lines, 'settle'].join('\n');
    expect(resultOf(text, { service: () => new Locks(), invariants }).verdict).toBe('passed');
    return seen;
  }

  it('is hidden from invariants, which end if it changes the state', () => {
    expect(seenIn('one', '"" as damaged', 'damaged')).toEqual(['one', 'one,damaged']);
    expect(seenIn('one', '"acquire" as damaged', 'two')).toEqual(['one']);
  });

  it.each([
    [',', 'add ann'],
    ['\n', 'add ann'],
    ['|', '{"add":"ann"}'],
  ])('shows a snapshot that does not escape %j, from %s', (separator, command) => {
    class Names {
      names: string[] = [];
      apply({ command }: Entry): Applied {
        const name = /^(?:add |\{"add":")([^"]+)/.exec(command)?.[1];
        return done(name === undefined ? 0 : this.names.push(name));
      }
      read = () => '';
      snapshot = () => this.names.map((name) => `${name}${separator}`).join('');
      restore = (text: string) => void (this.names = text.split(separator).slice(0, -1));
    }
    const options = { service: () => new Names(), workload: { command: () => command } };
    const text = fuzzed(options).shrunk();
    expect(text).toContain(' as damaged');
    expect(resultOf(text, options).verdict).toBe('violated');
  });

  it('is named in the result if it has ended the invariants', () => {
    const gapsAfter = (command: string) =>
      resultOf(`plan\ncluster of 1\nclient 1 sends ${command} as damaged\nsettle`, {
        service: () => new Locks(),
      }).gaps?.map(({ code }) => code) ?? [];
    expect(gapsAfter('"acquire"')).toContain('invariants/damaged-command');
    expect(gapsAfter('""')).not.toContain('invariants/damaged-command');
  });

  it('may make `rejects` throw, which another command may not', () => {
    const rejects = (command: string) => void JSON.parse(command);
    const service = () => Object.assign(new Locks(), { rejects });
    const text = 'cluster of 1\nexpect error mismatch: client 1 sends "{"';
    expect(resultOf(`${text} as damaged`, { service }).verdict).toBe('passed');
    expect(resultOf(text, { service }).verdict).toBe('violated');
  });
});

describe('each copy has its own luck', () => {
  const TEST = 'cluster of 1\nclient 1 sends a\ntick until client 1 is answered';
  const SOURCES: Record<string, () => unknown> = {
    'Date.now': () => Math.floor(Date.now() / 1e10),
    'new Date': () => new Date().getUTCFullYear(),
    Date: () => Date().slice(11, 15),
    'Temporal.Now.plainDateISO': () => Temporal.Now.plainDateISO().year,
    'Temporal.Now.instant': () => Temporal.Now.instant().epochMilliseconds > 1e12,
    'performance.now': () => performance.now() > 1e9,
    'process.hrtime': () => process.hrtime()[0] > 1e9,
    'process.hrtime.bigint': () => process.hrtime.bigint() > 10n ** 18n,
    'Math.random': () => Math.random() < 0.001,
    'crypto.randomUUID': () => randomUUID() + crypto.randomUUID(),
    'crypto.randomInt': () => randomInt(1000) === 0,
    'crypto.randomBytes': () => randomBytes(8).toString('hex'),
    'crypto.randomFillSync': () => randomFillSync(new Uint32Array(3), 1, 1).join(),
    'crypto.getRandomValues': () => crypto.getRandomValues(new Uint32Array(2)).join(),
  };
  const withApply = (apply: () => Applied) => ({
    service: () => Object.assign(new Locks(), { apply }),
  });

  it.each(Object.entries(SOURCES))('so an answer from %s fails, and repeats', (name, source) => {
    const options = withApply(() => done(source()));
    const { failure } = resultOf(TEST, options);
    expect(failure?.finding?.rule).toBe('not-deterministic');
    expect(failure?.why[0]).toContain(`it calls ${name}() at `);
    expect(failure?.why[0]).toContain('service-alone.slow.test.ts');
    expect(resultOf(TEST, options).failure?.observed).toBe(failure?.observed);
  });

  it('but a machine may measure time, and other code has the real values', () => {
    const before = Date.now();
    const options = withApply(() => {
      const start = performance.now();
      for (const source of Object.values(SOURCES)) source();
      return done(performance.now() > start);
    });
    expect(resultOf(`${TEST}\ncheck client 1 got "true"`, options).verdict).toBe('passed');
    expect(Date.now()).toBeGreaterThanOrEqual(before);
    expect(new Date().getFullYear()).toBe(new Date(before).getFullYear());
    expect(new Date().constructor).toBe(Date);
  });
});

it('one invariant cannot change what another sees', () => {
  const afterCommand = ({ before, after, earlier }: AppliedCommand<Locks>): undefined => {
    expect([before.token, after.token]).toEqual([earlier.length, earlier.length + 1]);
    before.token = after.token = (earlier as unknown[]).length = 9;
  };
  const invariants = ['one', 'other'].map((name) => ({ name, afterCommand }));
  const text = 'cluster of 1\nclient 1 sends "acquire a"\nclient 1 sends "acquire b"\nsettle';
  expect(resultOf(text, { service: () => new Locks(), invariants }).verdict).toBe('passed');
});

long.it('a saved test has JSON without escapes, up to the length that a node takes', () => {
  const command = JSON.stringify({ op: 'a # "b"\n', rest: 'x'.repeat(999_900) });
  const read = () => '';
  const apply = (entry: Entry) => done(entry.command === command ? undefined!['x'] : '');
  const service = () => Object.assign(new Locks(), { apply, read });
  const text = fuzzed({ service, workload: { command: () => command } }).shrunk();
  expect(requestsIn(text)[0] === `client 1 sends '${command}'`).toBe(true);
  expect(resultOf(text, { service }).failure?.finding?.rule).toBe('throws');
});
