// Runs the command on a library, and keeps what the page needs of its summary in `measured/`.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs';
import type { ResultCaveats } from '../../apps/cli/shared/report/account.ts';
import type { SuiteSummary } from '../../apps/cli/shared/report/reporter.ts';
import type { KnownBugSummary } from '../../apps/bugs/known/summary.ts';
import { listOf, optionsOf } from './known.ts';
import type { Program } from './programs.ts';

type Counts = Readonly<Record<string, number | undefined>>;

export interface Measured {
  /** `lacks`: how many tests need each thing that the library cannot do. */
  readonly suite?: {
    readonly ran: number;
    readonly known: number;
    readonly skipped: number;
    readonly lacks: Counts;
  };
  /** `found` and `gaps`: in how many runs each title of the list, and each code of a gap, came up. */
  readonly fuzz?: {
    readonly seed: string;
    readonly runs: number;
    readonly ended: number;
    readonly found: Counts;
    readonly gaps: Counts;
  };
}

/** The last line of `suite --json` or `fuzz --json`. */
export interface Summary extends ResultCaveats {
  readonly type: string;
  readonly suite?: SuiteSummary;
  readonly command?: string;
  readonly interrupted?: boolean;
  readonly status: number;
  readonly runs: number;
  readonly failed: number;
  readonly accepted: number;
  readonly skipped: number;
}

const OUTPUTS = '.whitewater/implementations';

export function measuredFile({ id }: Program): string {
  return `tools/implementations/measured/${id}.json`;
}

export function measuredOf(program: Program): Measured {
  const file = measuredFile(program);
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as Measured) : {};
}

/** Runs `suite` or `fuzz` with the program's list. Returns the file with its output. */
export async function whitewater(program: Program, words: readonly string[]): Promise<string> {
  const out = `${OUTPUTS}/${program.id}-${words[0]}`;
  rmSync(out, { recursive: true, force: true });
  mkdirSync(OUTPUTS, { recursive: true });
  const fuzzing = words[0] === 'fuzz' ? ['--no-shrink', '--out', out] : [];
  const all = [...words, ...optionsOf(program), ...fuzzing, '--no-cause', '--json'];
  const output = openSync(`${out}.jsonl`, 'w');
  await once(
    spawn(process.execPath, ['bin/whitewater.js', ...all], {
      stdio: ['ignore', output, 'inherit'],
    }),
    'exit',
  );
  closeSync(output);
  return `${out}.jsonl`;
}

/** Undefined if the file does not end with the summary of a finished command. */
export function summaryIn(file: string): Summary | undefined {
  try {
    const last = JSON.parse(readFileSync(file, 'utf8').trim().split('\n').at(-1) ?? '') as Summary;
    return last.type === 'summary' && last.interrupted !== true ? last : undefined;
  } catch {
    return undefined;
  }
}

/** Where the program's list disagrees with the output in `file`. */
export function problemsOf(
  program: Program,
  { suite, failed, status, knownFindings }: Summary,
  file: string,
): string[] {
  const list = listOf(program);
  if (knownFindings?.file.endsWith(list) !== true)
    return [`${file} was not made with --known ${list}`];
  const unknown =
    suite?.failures.map(({ scenario, test }) => `${scenario}, "${test}"`) ??
    (failed > 0 ? [`${failed} of the random runs`] : []);
  if (unknown.length === 0 && status !== 0) unknown.push('how one of its own scenarios ends');
  return [
    ...unknown.map((what) => `${list} does not explain ${what}; the report is in ${file}`),
    ...staleLines(list, knownFindings),
  ];
}

export function staleLines(list: string, { stale }: KnownBugSummary): string[] {
  return stale.map(
    ({ scenario, finding, problem }) =>
      `${list}: ${scenario} no longer shows ${finding}: ${problem}`,
  );
}

export function figuresOf({
  suite,
  command = '',
  gaps,
  knownFindings,
  ...totals
}: Summary): Measured {
  if (suite !== undefined) {
    const sum = (column: 'passed' | 'known' | 'skipped'): number =>
      suite.topics.reduce((total, topic) => total + topic[column], 0);
    const lacks = Object.fromEntries(suite.lacks.map(({ reason, tests }) => [reason, tests]));
    return {
      suite: {
        ran: sum('passed') + sum('known'),
        known: sum('known'),
        skipped: sum('skipped'),
        lacks,
      },
    };
  }
  return {
    fuzz: {
      seed: /--seed (\S+)/.exec(command)?.[1] ?? '1',
      runs: totals.runs - totals.skipped,
      ended: totals.accepted,
      found: Object.fromEntries(
        knownFindings?.seen.map(({ reason, runs }) => [reason, runs]) ?? [],
      ),
      gaps: Object.fromEntries(
        gaps.filter(({ kind }) => kind !== 'skipped').map(({ code, runs }) => [code, runs]),
      ),
    },
  };
}
