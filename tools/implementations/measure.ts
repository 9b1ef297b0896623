// Runs the command on an implementation, and reads its JSON.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CountedGap } from '../../cli/report/account.ts';
import type { KnownSummary } from '../../system/known/list.ts';
import { optionsOf } from './known.ts';
import type { Program } from './programs.ts';

/** The result of a test. */
export interface Tested {
  readonly file: string;
  readonly test: string;
  readonly line: number;
  readonly verdict: string;
  /** The known findings that it shows, and whether its failure is one. */
  readonly known: readonly string[];
  readonly accepted: boolean;
  readonly failure?: { readonly message: string };
  readonly skipped?: { readonly reason: string };
}

/** Runs that failed alike. */
interface Bug {
  readonly runs: number;
  readonly smallest: {
    readonly property: string;
    readonly message: string;
    readonly ticket: string;
  };
}

/** A fuzzing campaign. */
export interface Campaign {
  readonly runs: number;
  /** Runs that ended with a new finding, with a known one, or were skipped. */
  readonly failed: number;
  readonly accepted: number;
  readonly skipped: number;
  readonly gaps: readonly CountedGap[];
  readonly knownFindings: KnownSummary;
  readonly bugs: readonly Bug[];
}

/** What the scenarios that ship came to. */
export interface Suite {
  readonly tests: readonly Tested[];
  readonly stale: KnownSummary['stale'];
}

/** Whether a test fails without the list. */
export function isFailed({ failure, known }: Tested): boolean {
  return failure !== undefined || known.length > 0;
}

export function runScenarios(program: Program): Suite {
  const lines = whitewater(['run', 'scenarios', ...optionsOf(program)]);
  const [{ knownFindings }] = ofType<Pick<Campaign, 'knownFindings'>>(lines, 'summary');
  return { tests: ofType(lines, 'test'), stale: knownFindings.stale };
}

/** Makes random runs with seed 1. */
export function fuzz(program: Program, { runs, jobs }: { runs: string; jobs?: string }): Campaign {
  const out = mkdtempSync(join(tmpdir(), 'whitewater-'));
  const options = ['--runs', runs, '--no-shrink', '--out', out, ...(jobs ? ['--jobs', jobs] : [])];
  const lines = whitewater(['fuzz', ...optionsOf(program), ...options]);
  rmSync(out, { recursive: true });
  return { ...ofType<Campaign>(lines, 'summary')[0], bugs: ofType(lines, 'bug') };
}

function ofType<Line>(lines: readonly { readonly type: string }[], type: string): Line[] {
  return lines.filter((line) => line.type === type) as Line[];
}

function whitewater(words: readonly string[]): readonly { readonly type: string }[] {
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['bin/whitewater.js', ...words, '--no-cause', '--json'],
    { encoding: 'utf8', maxBuffer: Infinity },
  );
  // 1 says that something failed, which is what we want to know.
  if (status !== 0 && status !== 1) throw new Error(`whitewater ${words.join(' ')}\n${stderr}`);
  return stdout
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as { type: string });
}
