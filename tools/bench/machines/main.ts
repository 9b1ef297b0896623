// `npm run bench -- machines`: the CPU time until a planted bug of a service has a shrunk test, for
// the default `fuzz`, for its pass of the state machine alone, and for fast-check.

import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { built, compile, progress, root, runBench, secondsIn, wholeNumber } from '../processes.ts';
import { table } from '../report.ts';

interface Bug {
  readonly id: string;
  /** The file of its service. */
  readonly service: string;
  /** The bug is deterministic and breaks none of the service's invariants, so no search can show it. */
  readonly isUnspecified?: boolean;
  readonly edits: readonly { readonly find: string; readonly replace: string }[];
}

interface Outcome {
  readonly seconds: number;
  /** How many requests the shrunk failure has. Undefined if there is none. */
  readonly requests: number | undefined;
}

/** Writes a project with the bug, and returns its folder. */
function planted({ id, service, edits }: Bug, from: string): string {
  const folder = join(built, 'machines', id);
  let text = readFileSync(join(from, service), 'utf8');
  for (const { find, replace } of edits) {
    if (text.split(find).length !== 2) throw new Error(`${id}: ${service} needs one ${find}`);
    text = text.replace(find, () => replace);
  }
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, service), text);
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(folder, 'whitewater.config.json'), JSON.stringify({ service }));
  return folder;
}

function timed(folder: string, words: readonly string[]) {
  const script = '"$@"; status=$?; times > cpu.times; exit $status';
  const { status, stdout } = spawnSync('bash', ['-c', script, '-', process.execPath, ...words], {
    cwd: folder,
    encoding: 'utf8',
  });
  return { status, stdout, seconds: secondsIn(join(folder, 'cpu.times')) };
}

function withFuzz(folder: string, seed: string): Outcome {
  const words = [join(root, 'bin/whitewater.js'), 'fuzz', '--seed', seed];
  const { status, stdout, seconds } = timed(folder, words);
  writeFileSync(join(folder, 'report.txt'), stdout);
  if (status === 0) return { seconds, requests: undefined };
  const file = / view (\S+\.raft)/.exec(stdout)?.[1];
  if (file === undefined) throw new Error(`fuzz has saved no test in ${folder}:\n${stdout}`);
  const test = readFileSync(join(folder, file), 'utf8');
  return { seconds, requests: test.match(/^client \d+ (sends|reads) /gm)?.length ?? 0 };
}

function withContender(folder: string, words: readonly string[]): Outcome {
  const { status, stdout, seconds } = timed(folder, words);
  if (status !== 0) throw new Error(`${words[0]} has crashed in ${folder}`);
  return { seconds, requests: stdout.trim() === '' ? undefined : Number(stdout) };
}

const cells = ({ seconds, requests }: Outcome): string[] => [
  `${seconds.toFixed(2)} s`,
  `${requests ?? 'passed'}`,
];

runBench(() => {
  const { values } = parseArgs({
    options: {
      from: { type: 'string', default: join(root, 'fixtures/services') },
      seed: { type: 'string', default: '1' },
      seconds: { type: 'string', default: '20' },
      correct: { type: 'boolean', default: false },
    },
  });
  const from = resolve(values.from);
  const [seed, limit] = (['seed', 'seconds'] as const).map(
    (name) => `${wholeNumber(name, values[name])}`,
  );
  const bugs = JSON.parse(readFileSync(join(from, 'bugs.json'), 'utf8')) as Bug[];
  const programs = ['lone-pass', 'fast-check'].map((name) => compile(`machines/${name}`));
  const { shown = [], skipped = [] } = Object.groupBy(bugs, ({ isUnspecified }) =>
    isUnspecified === true ? 'skipped' : 'shown',
  );
  const results = shown.map((bug) => {
    const folder = planted(bug, from);
    const words = [join(folder, bug.service), seed, limit];
    const outcomes = [
      withFuzz(folder, seed),
      ...programs.map((program) => withContender(folder, [program, ...words])),
    ];
    const row = [bug.id, ...outcomes.flatMap(cells)];
    progress(`bench: ${row.join(' ')}`);
    return { outcomes, row };
  });
  const services = values.correct ? new Set(bugs.map(({ service }) => service)) : [];
  const correct = [...services].map((service) => [
    service,
    ...cells(withFuzz(planted({ id: `correct-${service}`, service, edits: [] }, from), seed)),
  ]);
  const names = ['fuzz', 'the pass', 'fast-check'];
  const sums = names.map((_, at) =>
    results.reduce((sum, one) => sum + one.outcomes[at].seconds, 0),
  );
  const rows = [
    ['bug', ...names.flatMap((name) => [name, 'requests'])],
    ...results.map(({ row }) => row),
    ['all bugs', ...sums.flatMap((sum) => [`${sum.toFixed(2)} s`, ''])],
    ['ratio', ...sums.flatMap((sum) => [(sum / sums[2]).toFixed(2), ''])],
    ...correct,
  ];
  console.log(table(rows).join('\n'));
  for (const { id } of skipped) console.log(`${id} is skipped: it breaks no check of its service`);
});
