// Whitewater's stored formats round-trip, and damaged input gets an error message, never a crash.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  jsonChecksumOf,
  serializeProgress,
  sortedKeysReplacer,
} from '../../apps/cli/shared/fuzzing/progress/progress-file.ts';
import { parseProgressFile } from '../../apps/cli/shared/fuzzing/progress/read-progress.ts';
import { parseShardFile, shardFileText } from '../../apps/cli/shared/fuzzing/shard-file.ts';
import { parseFile, RANDOM_PROFILES, runTest } from '../../dsl/index.ts';
import { RandomRun, readReplayId, formatReplayId } from '../../fuzz/index.ts';
import { AdapterFailure, type Call } from '../../sim/protocol/index.ts';
import { parseAnswerWithCache, serializeCall } from '../../apps/system/adapter/lines.ts';
import { UsageError } from '../../apps/system/common/exit.ts';
import { KNOWN_BUGS_FILE_FORMAT, readKnownBugList } from '../../apps/bugs/known/format.ts';
import { decodeLink, encodeLink } from '../../apps/page-data/index.ts';
import { filesIn, shards } from '../cli/shards/sharded.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { NO_FILES } from '../dsl/helpers.ts';
import { newProgress, OLD_PROGRESS, released, traceOf, VERSION } from '../stored/samples.ts';
import { damagedData, damagedLines, damagedText, SEEDED } from './damage.ts';
import { sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

const texts = fc.string({ unit: 'grapheme' });

/** Asserts that `read` throws no error but `meant`, and that it rejects at least one input. */
async function neverCrashes(
  inputs: fc.Arbitrary<string>,
  read: (text: string) => unknown,
  meant: typeof UsageError | typeof AdapterFailure,
): Promise<void> {
  let refused = 0;
  const property = fc.property(inputs, (text) => {
    try {
      read(text);
    } catch (error) {
      if (!(error instanceof meant)) throw error;
      refused += 1;
    }
  });
  await fc.assert(property, SEEDED);
  expect(refused).toBeGreaterThan(0);
}

test('a damaged replay id is decoded or rejected without a crash, even with a valid checksum', async () => {
  const whole = formatReplayId(VERSION, { seed: '1.7', profile: 'disk', overrides: { nodes: 3 } });
  const made = fc
    .tuple(damagedText(VERSION), damagedText('7:nodes=3:ticks=9'))
    .map(([version, seed]) => formatReplayId(version, { seed, profile: 'disk', overrides: {} }));
  const property = fc.property(fc.oneof(damagedText(whole), made), (text) => {
    const read = readReplayId(text);
    expect(read.ok ? read.spec.profile : read.problem).toMatch(/^disk$|replay id/);
  });
  await fc.assert(property, SEEDED);
});

slow.test(
  'a recorded run replays with the same hash, and a damaged one gets diagnostics with line numbers',
  async () => {
    let plan = '';
    const property = fc.property(
      fc.nat(),
      fc.constantFrom(...RANDOM_PROFILES),
      texts,
      (seed, profile, comment) => {
        const run = new RandomRun({ seed: String(seed), profile, overrides: { ticks: 30 } }, {});
        while (!run.advance(1_000)) continue;
        plan = run.planText([comment]);
        expect(runTest(parseFile('p.raft', plan, NO_FILES).tests[0], {}).hash).toBe(
          run.result().hash,
        );
      },
    );
    await fc.assert(property, { ...SEEDED, numRuns: sweep(5, 1) });
    const damaged = fc.property(damagedText(plan), (text) =>
      parseFile('p.raft', text, NO_FILES).diagnostics.every(({ span }) => span.line >= 1),
    );
    await fc.assert(damaged, { ...SEEDED, numRuns: sweep(50, 10) });
  },
);

test('a trace file keeps any test name and seed, and a damaged one is read or gets advice', async () => {
  const folder = folderWith({});
  const words = fc
    .string({ unit: fc.constantFrom(..."aä🌊 '{:#"), minLength: 1 })
    .map((text) => `a${text}z`);
  const kept = fc.property(words, fc.nat(), async (name, seed) => {
    writeFileSync(join(folder, 'a.raft'), `test "${name}"\ncluster of 1\n`);
    await whitewater(folder, ['run', '--seed', String(seed), '--trace-out', 't.jsonl']);
    const { recorded, notices } = await traceOf(readFileSync(join(folder, 't.jsonl'), 'utf8'));
    expect([notices, recorded.result.test, recorded.result.seed]).toEqual([[], name, String(seed)]);
  });
  await fc.assert(kept, { ...SEEDED, numRuns: sweep(5, 1) });
  const lines = released('failing.trace.jsonl').trim().split('\n');
  const short = [...lines.slice(0, 12), lines.at(-1)].join('\n');
  const damaged = fc.property(damagedLines(short), async (text) => {
    const said = await traceOf(text).then(({ notices }) => notices.join(), String);
    expect(said).toMatch(/^$|--trace-out|Upgrade|Open it with/);
  });
  await fc.assert(damaged, SEEDED);
});

test('a viewer link round-trips its scenario, and a damaged link never silently gives another', async () => {
  const scenarios = fc.record({
    file: texts,
    text: texts,
    used: fc.array(fc.tuple(texts, texts), { maxLength: 2 }),
    test: fc.nat(),
    seed: texts,
  });
  const property = fc.property(scenarios, fc.gen(), async (scenario, draw) => {
    const fragment = await encodeLink({ scenario }, VERSION);
    expect(await decodeLink(fragment, VERSION)).toMatchObject({
      link: { scenario },
      problem: null,
    });
    const { link, problem } = await decodeLink(draw(damagedText, fragment), VERSION);
    if (problem === null && link.scenario) expect(link.scenario).toEqual(scenario);
  });
  await fc.assert(property, { ...SEEDED, numRuns: sweep(50, 10) });
});

test('a list of known bugs round-trips any text, and damage causes at most a usage error', async () => {
  const path = join(folderWith({}), 'known.json');
  const read = (text: string) => {
    writeFileSync(path, text);
    return readKnownBugList(path, 'known.json');
  };
  const fileWith = (text: string) => ({
    ...KNOWN_BUGS_FILE_FORMAT,
    implementation: { name: text },
    findings: [
      { reason: text, cases: [{ property: 'statement', facts: [text], scenario: `${text}.raft` }] },
    ],
  });
  const kept = fc.property(texts, (text) => {
    expect(read(JSON.stringify(fileWith(`a${text}`), null, 2))).toEqual(fileWith(`a${text}`));
  });
  await fc.assert(kept, { ...SEEDED, numRuns: 20 });
  await neverCrashes(damagedLines(JSON.stringify(fileWith('a'))), read, UsageError);
});

test('a fuzz progress file round-trips, and a damaged one is never read as different progress', async () => {
  const { text } = await newProgress();
  const whole = parseProgressFile(text).progress!;
  const kept = fc.property(fc.nat(), fc.array(texts), (elapsedMs, earlier) => {
    const progress = { ...whole, elapsedMs, earlier };
    expect(parseProgressFile(serializeProgress(progress)).progress).toEqual(progress);
  });
  await fc.assert(kept, { ...SEEDED, numRuns: 20 });
  await fc.assert(
    fc.property(
      damagedLines(text),
      (each) => void expect(parseProgressFile(each).progress ?? whole).toEqual(whole),
    ),
    SEEDED,
  );
  // The first format has no checksum.
  const old = damagedLines(released(`campaign/${OLD_PROGRESS}`));
  await fc.assert(
    fc.property(old, (each) => (parseProgressFile(each).progress?.totals.runs ?? 0) >= 0),
    SEEDED,
  );
});

slow.test(
  'a shard file round-trips, and damage causes at most a usage error, even with a valid checksum',
  async () => {
    const folder = folderWith({});
    await shards(folder, 1, { runs: 1, ticks: '30' });
    const [, text] = Object.entries(filesIn(folder, 's1')).find(([name]) =>
      name.endsWith('.shard.json'),
    )!;
    const read = (each: string) => parseShardFile(each, 'a.shard.json');
    const whole = read(text);
    const kept = fc.property(fc.nat(), (elapsedMs) => {
      expect(read(shardFileText({ ...whole, elapsedMs }))).toEqual({ ...whole, elapsedMs });
    });
    await fc.assert(kept, { ...SEEDED, numRuns: 20 });
    const resealed = damagedData(whole).map((data) => {
      const rest = { ...(data as object) };
      return JSON.stringify({
        format: 'whitewater shard',
        version: 1,
        checksum: jsonChecksumOf(rest, sortedKeysReplacer),
        ...rest,
      });
    });
    await neverCrashes(fc.oneof(damagedText(text), resealed), read, UsageError);
  },
);

test('a call to an adapter is encoded as one line of JSON that round-trips', async () => {
  const node = fc.nat(99);
  const calls = fc.oneof(
    fc.record({
      node,
      call: fc.constant('step'),
      body: fc.oneof(fc.base64String(), texts, fc.jsonValue()),
    }),
    fc.record({ call: fc.constant('tick'), nodes: fc.array(node), count: fc.nat() }),
    fc.record({ node, call: fc.constantFrom('written', 'stop') }),
  );
  const property = fc.property(calls, (call) => {
    const [line, ...rest] = serializeCall(call).split('\n');
    expect([JSON.parse(line), rest]).toEqual([JSON.parse(JSON.stringify(call)), ['']]);
  });
  await fc.assert(property, SEEDED);
});

const OUTPUT = {
  status: { role: 'leader', term: 1, vote: 0, leader: 0, commit: 1 },
  write: { entries: [{ index: 1, term: 1, kind: 'configuration', members: { voters: [0] } }] },
  messages: [{ kind: 'other', to: 1, term: 1, body: { a: null } }],
};

test.each<[Call, object]>([
  [
    { call: 'hello', protocol: 5 },
    { protocol: 5, name: 'x', version: '1', can: ['reads'], options: [] },
  ],
  [
    { call: 'tick', nodes: [0], count: 1 },
    { ticks: 1, outputs: [{ node: 0, ...OUTPUT }] },
  ],
  [{ call: 'stop', node: 0 }, OUTPUT],
])(
  'a damaged answer to %j is parsed or reported as an adapter failure, without a crash',
  async (call, answer) => {
    const line = JSON.stringify(answer);
    expect(parseAnswerWithCache(line, call)).toEqual(answer);
    await neverCrashes(
      damagedLines(line),
      (text) => parseAnswerWithCache(text, call),
      AdapterFailure,
    );
  },
);
