// A deploy of a service: which edits pass, which fail and how, and that clusters upgrade under faults.

import { describe, expect, it } from 'vitest';
import type { Applied } from '../../core/client/index.ts';
import type { Entry } from '../../core/index.ts';
import { ended, type RunOptions } from '../../dsl/index.ts';
import { FuzzRunner } from '../../fuzz/index.ts';
import { type ClusterView, runScenario, type Workload } from '../../index.ts';
import type { AppliedCommand } from '../../sim/index.ts';
import { sampleOf, sweep } from '../setup/sweep.ts';
import { Locks, workload } from './locks.ts';

type Position = Pick<Entry, 'index' | 'term'>;

const done = (value: string): Applied => ({ outcome: 'done', value });
const parsed = (data: string) => JSON.parse(data) as Record<string, unknown>;
const of = (Machine: new () => Locks) => ({ service: () => new Machine() });
const deployed = of(Locks);

function started(options: RunOptions, seed: string, overrides = {}) {
  const runner = new FuzzRunner({ workload, ...options });
  const spec = { seed, profile: 'everything', overrides, service: 'Locks' } as const;
  return { runner, run: ended(runner.startRandom(spec)) };
}

class Refactored extends Locks {
  override apply(entry: Entry): Applied {
    const [verb, lock = '', who = ''] = entry.command.split(' ');
    if (verb !== 'acquire' || this.owners.has(lock)) return super.apply(entry);
    this.owners = new Map([...this.owners, [lock, who]]);
    return done(`token ${(this.token += 1)}`);
  }
}
class NewFormatOnly extends Locks {
  override snapshot(): string {
    return JSON.stringify([this.token, ...this.owners]);
  }
  override restore(data: string, _: Position): void {
    const [token, ...owners] = JSON.parse(data) as [number, ...[string, string][]];
    Object.assign(this, { token, owners: new Map(owners) });
  }
}
class NewFormat extends NewFormatOnly {
  override restore(data: string, position: Position): void {
    if (data.startsWith('[')) super.restore(data, position);
    else Locks.prototype.restore.call(this, data, position);
  }
}
class ForgetsOldToken extends NewFormat {
  override restore(data: string, position: Position): void {
    super.restore(data, position);
    if (!data.startsWith('[')) this.token = 0;
  }
}
class ForgetsIndex extends NewFormat {
  taken = 0;
  override apply(entry: Entry): Applied {
    if (this.taken !== this.owners.size) return done('');
    const result = super.apply(entry);
    this.taken = this.owners.size;
    return result;
  }
  override restore(data: string, position: Position): void {
    super.restore(data, position);
    if (data.startsWith('[')) this.taken = this.owners.size;
  }
}
class Pings extends Locks {
  override apply(entry: Entry): Applied {
    return entry.command === 'ping' ? done('pong') : super.apply(entry);
  }
}
class OtherReads extends Locks {
  override read = (lock: string): string => super.read(lock).toUpperCase();
}
class OtherAnswer extends Locks {
  override apply(entry: Entry): Applied {
    const result = super.apply(entry);
    return { ...result, value: result.value.replace('token', 'fence') };
  }
}
class CountsReleases extends Locks {
  releases = 0;
  override apply(entry: Entry): Applied {
    const result = super.apply(entry);
    if (result.value === '' && result.outcome === 'done') this.releases += 1;
    return result;
  }
  override snapshot(): string {
    return JSON.stringify({ ...parsed(super.snapshot()), releases: this.releases });
  }
  override restore(data: string, position: Position): void {
    super.restore(data, position);
    this.releases = Number(parsed(data)['releases'] ?? 0);
  }
}
const isMalformed = (command: string): boolean => command.split(' ').length !== 3;
class NamesMalformed extends Locks {
  override apply(entry: Entry): Applied {
    if (isMalformed(entry.command)) return { outcome: 'mismatch', value: 'malformed' };
    return super.apply(entry);
  }
}
class Throws extends Locks {
  override apply(entry: Entry): Applied {
    if (isMalformed(entry.command)) throw new Error('malformed');
    return super.apply(entry);
  }
}
class Rejects extends Throws {
  rejects = (command: string) => (isMalformed(command) ? 'malformed' : undefined);
}
/** Its `apply` relies on its `rejects`, which turns down what the version before it takes. */
class BansBob extends Locks {
  rejects = (command: string) => (command.endsWith('a bob') ? 'banned' : undefined);
  override apply(entry: Entry): Applied {
    if (this.rejects(entry.command) !== undefined) throw new Error('banned');
    return super.apply(entry);
  }
}
const durable = (Machine: typeof Locks) =>
  of(
    class extends Machine {
      applied = { index: 0, term: 0 };
      override apply(entry: Entry): Applied {
        this.applied = { index: entry.index, term: entry.term };
        return super.apply(entry);
      }
      override restore(data: string, position: Position): void {
        this.applied = position;
        super.restore(data, position);
      }
    },
  );

const withPings: Workload = {
  ...workload,
  command: (random, ...rest) => (random() < 0.2 ? 'ping' : workload.command(random, ...rest)),
};
const toList = (data: string): string => {
  const { token, owners } = parsed(data) as { token: number; owners: unknown[] };
  return JSON.stringify([token, ...owners]);
};
const withField = (field: object) => (data: string) =>
  JSON.stringify({ ...parsed(data), ...field });
const second = (Machine: typeof Locks, more = {}) => ({
  ...of(Machine),
  version: 2,
  previous: { ...deployed, ...more },
});
const third = {
  ...of(NewFormatOnly),
  version: 3,
  previous: { ...of(OtherAnswer), convert: toList, previous: deployed },
};
const tokensGrow = {
  name: 'tokens grow',
  afterCommand({ value, earlier }: AppliedCommand) {
    if (value.startsWith('token') && earlier.some((one) => one.value === value))
      return `${value} again`;
    return undefined;
  },
};
const keepsToken = ({ before, after }: { before: Locks; after: Locks }) =>
  before.token === after.token ? undefined : 'the token differs';

const HARMLESS: Record<string, RunOptions> = {
  'a refactoring': { ...of(Refactored), deployed },
  'a new format that reads the old one': { ...of(NewFormat), deployed },
  'a new command that clients send after the deploy': {
    ...of(Pings),
    workload: withPings,
    deployed: { ...deployed, workload },
  },
  'another answer to a query': { ...of(OtherReads), deployed },
  'a refusal in place of an exception': { ...of(NamesMalformed), deployed: of(Throws) },
  'another answer, as a new version': { ...second(OtherAnswer), deployed },
  'another state, as a new version': { ...second(CountsReleases), invariants: [tokensGrow] },
  'a new format, as a new version': second(NewFormatOnly, { convert: toList }),
  'another answer to a query, with a check': second(OtherReads, { check: keepsToken }),
  'a stricter rejects, as a new version': second(BansBob),
  'a laxer rejects, as a new version': { ...of(Locks), version: 2, previous: of(BansBob) },
  'a new version of a durable machine': {
    ...durable(OtherAnswer),
    version: 2,
    previous: durable(Locks),
  },
  'a third version': third,
  'two versions at once': { ...third, deployed },
  'the deletion of an old version': { ...of(BansBob), version: 2, deployed: second(BansBob) },
};

/** Each edit has the signature of its failure, the requests of its test, and a fix. */
const HARMFUL: Record<string, [RunOptions, string, number, RunOptions]> = {
  'another answer': [{ ...of(OtherAnswer), deployed }, 'changed-answer', 1, second(OtherAnswer)],
  'another state': [
    { ...of(CountsReleases), deployed },
    'changed-state releases',
    2,
    second(CountsReleases),
  ],
  'a new format only': [
    { ...of(NewFormatOnly), deployed },
    'unreadable-snapshot',
    1,
    { ...of(NewFormat), deployed },
  ],
  'a field that is lost from old snapshots': [
    { ...of(ForgetsOldToken), deployed },
    'changed-state',
    1,
    { ...of(NewFormat), deployed },
  ],
  'an index that is not rebuilt from old snapshots': [
    { ...of(ForgetsIndex), deployed },
    'unreadable-snapshot',
    2,
    { ...of(NewFormat), deployed },
  ],
  'a new command that clients send at once': [
    { ...of(Pings), workload: withPings, deployed },
    'changed-answer',
    1,
    second(Pings),
  ],
  'another refusal of a damaged command': [
    { ...of(NamesMalformed), deployed },
    'changed-answer',
    1,
    second(NamesMalformed),
  ],
  'a command that only the old rejects keeps from the old apply': [
    { ...of(NamesMalformed), deployed: of(Rejects) },
    'changed-answer',
    1,
    { ...of(Rejects), deployed: of(Rejects) },
  ],
  'a conversion that drops the owners': [
    second(Locks, { convert: withField({ owners: [] }) }),
    'wrong-conversion read',
    2,
    second(Locks),
  ],
  'a conversion that breaks an invariant': [
    { ...second(Locks, { convert: withField({ token: 0 }) }), invariants: [tokensGrow] },
    'invariant tokens grow',
    2,
    { ...second(Locks), invariants: [tokensGrow] },
  ],
  'a conversion that fails its check': [
    second(Locks, { convert: withField({ token: 0 }), check: keepsToken }),
    'wrong-conversion check',
    1,
    second(Locks, { check: keepsToken }),
  ],
  'a conversion that reads a clock': [
    second(CountsReleases, {
      convert: (data: string) => withField({ releases: Date.now() })(data),
    }),
    'not-deterministic releases',
    0,
    second(CountsReleases),
  ],
  'a missing conversion': [
    second(NewFormatOnly),
    'throws restore',
    0,
    second(NewFormatOnly, { convert: toList }),
  ],
  'an edited old version': [
    { ...second(Locks, of(OtherAnswer)), deployed },
    'changed-answer',
    1,
    { ...second(Locks), deployed },
  ],
  'an edited version from before the deployed one': [
    { ...second(Locks, of(OtherAnswer)), deployed: second(Locks) },
    'changed-answer',
    1,
    { ...second(Locks), deployed: second(Locks) },
  ],
};

describe.each(sampleOf(Object.entries(HARMLESS), 5))('%s', (name, options) => {
  it('passes alone, and in clusters that upgrade under faults', () => {
    let upgrades = 0;
    for (let seed = 1; seed <= (upgrades > 0 ? sweep(40, 1) : 40); seed++) {
      const { run } = started({ ...options, isClusterOnly: seed > 1 }, `${name.length}.${seed}`);
      const { failure, service } = run.result();
      expect(failure?.message, `seed ${seed}`).toBeUndefined();
      upgrades += service?.deploy?.upgrades ?? 0;
    }
    expect(upgrades).toBeGreaterThan(0);
  });
});

it.each(Object.entries(HARMFUL))(
  '%s fails, and its test passes after the fix',
  (_, [options, signature, requests, fixed]) => {
    const { runner, run } = started(options, '1.0', { ticks: 1 });
    const { finding } = run.result().failure ?? {};
    expect([finding?.rule, ...(finding?.facts ?? [])].join(' ')).toBe(signature);
    const shrinker = runner.startShrinker(run.planText(), { budgetWork: 2_000 });
    while (!shrinker.advance(100)) continue;
    const { text } = shrinker.best;
    expect(text.match(/^client /gm) ?? [], text).toHaveLength(requests);
    const [again, after] = [options, fixed].map(
      (code) => runScenario(text, code as object).tests[0],
    );
    expect([again.failure?.finding, after.verdict]).toEqual([finding, 'passed']);
  },
);

describe('Host', () => {
  const upgrade = (id: number, oldCode: number) =>
    `crash ${id}; setting oldCode is ${oldCode} on ${id}; restart ${id}`;
  const failureOf = (lines: string, code: object) =>
    runScenario(lines.replaceAll('; ', '\n'), code).tests[0].failure?.message;

  it.each([4, 5, 6, 7])(
    'asks the rejects of the version that will apply a command, %i ticks after an upgrade',
    (ticks) => {
      const start =
        'cluster of 1 with setting oldCode 1, setting plainClients 1; elect 0; set disk.latency to 2';
      const lines = `${start}; ${upgrade(0, 0)}; campaign 0; tick ${ticks}; allow error mismatch: client 1 sends "acquire a bob"`;
      expect(failureOf(lines, second(BansBob))).toBeUndefined();
    },
  );

  it('serves the first command of a new cluster whose machine has no version 1', () => {
    const lines =
      'cluster of 1 with setting plainClients 1; set disk.latency to 3; campaign 0; tick until 0 is leader; client 1 sends "acquire a ann"';
    expect(failureOf(lines, { ...of(BansBob), version: 2 })).toBeUndefined();
  });

  it('may switch while it removes a node with the old code, which then stops', () => {
    const start = `plan; cluster of 3 with setting oldCode 1, joint off; elect 0; tick 5; ${upgrade(1, 0)}; ${upgrade(0, 0)}; elect 0; tick 5`;
    const text = `${start}; set network.latency to 1..3; remove 2; tick 30`.replaceAll('; ', '\n');
    const results = [1, 2, 3, 4, 5, 6].map(
      (seed) => runScenario(text, { ...second(OtherAnswer), seed, trace: true }).tests[0],
    );
    expect(results.filter(({ verdict }) => verdict !== 'passed')).toEqual([]);
    expect(JSON.stringify(results.map(({ trace }) => trace))).toContain('the cluster has switched');
  });

  it('switches twice under one leader', () => {
    const leader = `cluster of 2 with setting oldCode 2; elect 0; tick 5; ${upgrade(0, 0)}; elect 0`;
    const lines = `${leader}; ${upgrade(1, 1)}; tick 8; ${upgrade(1, 0)}; tick 8; check 0.term is 2; client 1 sends "acquire a ann"; tick 9; check client 1 got "token 1"`;
    expect(failureOf(lines, third)).toBeUndefined();
  });
});

describe('bad exports', () => {
  const { service } = deployed;
  const one = new Locks();

  it.each([
    [{ version: '2' }, 'version must be a whole number from 1'],
    [{ previous: deployed }, 'previous would be version 0: raise version by one'],
    [{ version: 2, previous: service }, 'previous must be an object such as'],
    [{ version: 2, previous: { machine: one } }, 'got undefined as its service'],
    [second(Locks, { covert: toList }), 'there is no `covert` in previous'],
    [second(Locks, { convert: 'x' }), 'previous.convert must be a function'],
    [second(Locks, { service: Locks }), 'in previous, service is a class'],
    [second(Locks, { service: () => one }), 'in previous, service returns the same object twice'],
    [second(Locks, durable(Locks)), 'must have `applied` if its successor has'],
    [{ deployed: Locks }, 'deployed must be an object such as'],
    [{ deployed: { service: () => ({}) } }, 'in deployed, correct the state machine'],
    [{ deployed: { service, workload: {} } }, 'deployed.workload.command must be a function'],
    [{ deployed: second(Locks) }, 'cannot go back to an earlier version'],
    [{ version: 2, deployed }, 'has version 1, which the new code lacks'],
  ])('%o is refused', (exports, message) => {
    expect(() => runScenario('cluster of 1', { service, ...exports } as object)).toThrow(message);
  });

  it('a test of a deploy is an error without the old code', () => {
    const [{ verdict, failure }] = runScenario(
      'cluster of 1 with setting oldCode 1',
      deployed,
    ).tests;
    expect([verdict, failure?.message]).toEqual([
      'broken',
      expect.stringContaining('nothing was tested'),
    ]);
  });
});

it('a pass says if the deployed code cannot read the new snapshots', () => {
  const lines = 'cluster of 1 with setting oldCode 1\nclient 1 sends "acquire a ann"';
  const gapsOf = (Machine: typeof Locks) =>
    runScenario(lines, { ...of(Machine), deployed }).tests[0].gaps?.map(({ code }) => code);
  expect([gapsOf(NewFormat), gapsOf(Refactored)]).toEqual([
    ['deploy/new-snapshot-on-old-node'],
    undefined,
  ]);
});

it('an invariant of the cluster sees only the newest version', () => {
  const seen = new Set<string>();
  const check = ({ nodes }: ClusterView<Locks>) =>
    void nodes.map((node) => seen.add(String(node.machineState?.constructor.name)));
  const lines =
    'cluster of 1 with setting oldCode 1\nelect 0\ntick 5\nclient 1 sends "acquire a ann"\ntick 5';
  runScenario(lines, { ...second(OtherAnswer), invariants: [{ name: 'looks', check }] });
  expect([...seen]).toEqual(['OtherAnswer']);
});
