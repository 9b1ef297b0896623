// A test environment for the command: a temporary folder, captured output, and an engine with
// made-up runs that can end in every possible way.

import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect, onTestFinished } from 'vitest';
import { runCommandLine } from '../../apps/cli/program.ts';
import {
  formatSource,
  parseFile,
  renderDiagnostic,
  type TestCase,
  type TestResult,
} from '../../dsl/index.ts';
import { FuzzRunner } from '../../fuzz/index.ts';
import type { TraceEvent } from '../../sim/index.ts';
import type { Engine } from '../../apps/engine/load.ts';
import type { RunningTest, RunSettings } from '../../apps/system/runs/engine.ts';
import type { CommandHost, CommandOutput } from '../../apps/system/common/host.ts';
import { removeLater } from '../setup/remove-later.ts';

/** Waits without a limit until another process or promise makes the condition true. */
export async function until(isSo: () => boolean): Promise<void> {
  while (!isSo()) await setTimeout(2);
}

/** A folder with files, removed after the test. */
export function folderWith(files: Readonly<Record<string, string | Uint8Array>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'whitewater-'));
  onTestFinished(() => removeLater(folder));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

/** An output that records what is written. */
export interface Captured extends CommandOutput {
  readonly text: () => string;
}

function captured(over: Partial<CommandOutput> = {}): Captured {
  let kept = '';
  return {
    write: (text) => {
      kept += text;
    },
    ready: () => Promise.resolve(),
    terminal: false,
    columns: 80,
    colours: 0,
    ...over,
    text: () => kept,
  };
}

/** A host whose outputs are captured. */
export interface CapturedHost extends CommandHost {
  readonly out: Captured;
  readonly err: Captured;
  readonly interrupt: () => void;
}

export function hostIn(
  folder: string,
  out: Partial<CommandOutput> = {},
  err: Partial<CommandOutput> = {},
): CapturedHost {
  const controller = new AbortController();
  return {
    folder,
    out: captured(out),
    err: captured(err),
    interrupted: controller.signal,
    interrupt: () => controller.abort(),
    now: () => 0,
    readInput: async () => ({ ok: true, text: '' }),
  };
}

/** The result of a passed test, as a starting point for others. */
export function resultOf(
  test: TestCase,
  settings: RunSettings,
  over: Partial<TestResult> = {},
): TestResult {
  return {
    file: test.file,
    test: test.name,
    line: test.line,
    seed: settings.seed,
    verdict: 'passed',
    ticks: 41,
    hash: '0123456789abcdef',
    output: [],
    golden: [],
    unshown: [],
    notes: [],
    ...over,
  };
}

/** A failure of a test's second statement. */
export function failureOf(test: TestCase): NonNullable<TestResult['failure']> {
  return {
    file: test.file,
    span: { line: test.line + 1, column: 1, endLine: test.line + 1, endColumn: 8 },
    statement: 'tick 20',
    message: 'n0 is not leader',
    expected: 'n0.state is leader',
    observed: 'n0.state is follower',
    why: ['n0 has 1 of 2 votes', 'n1 and n2 are cut off since tick 4'],
    state: [],
    events: [],
  };
}

/** Decides how a test ends. */
export type Story = (test: TestCase, settings: RunSettings) => Partial<TestResult>;

/** The real language, with made-up runs of 100 ticks. `advance` returns whether a run has ended. */
export function engineWith(story: Story, advance?: () => boolean): Engine {
  const start = (test: TestCase, settings: RunSettings) =>
    new StoryRun(test, settings, story, advance);
  const runner = Object.assign(new FuzzRunner(), { start });
  return {
    parseFile,
    renderDiagnostic,
    formatSource,
    runner,
    searchesCause: false,
    [Symbol.dispose]: () => undefined,
  };
}

/** Ticks of a made-up run. */
const TICKS = 100;

class StoryRun implements RunningTest {
  ticks = 0;
  readonly nodes = 3;
  private readonly test: TestCase;
  private readonly settings: RunSettings;
  private readonly story: Story;
  private readonly hasEnded: (() => boolean) | undefined;
  private stopped = false;

  constructor(test: TestCase, settings: RunSettings, story: Story, hasEnded?: () => boolean) {
    this.test = test;
    this.settings = settings;
    this.story = story;
    this.hasEnded = hasEnded;
  }

  get seed(): string {
    return this.settings.seed;
  }

  advance(ticks: number): boolean {
    this.ticks = Math.min(TICKS, this.ticks + ticks);
    return this.hasEnded?.() ?? this.ticks === TICKS;
  }

  takeEvents(): readonly TraceEvent[] {
    const { trace = [] } = this.story(this.test, this.settings);
    const isAtEnd = this.settings.trace && this.ticks === TICKS;
    return isAtEnd ? trace : [];
  }

  interrupt(): void {
    this.stopped = true;
  }

  result(): TestResult {
    const { test, settings, ticks } = this;
    if (this.stopped) return resultOf(test, settings, { verdict: 'interrupted', ticks });
    return resultOf(test, settings, { ticks, ...this.story(test, settings) });
  }
}

/** How a command line ended. */
export interface Ended {
  readonly status: number | null;
  readonly out: string;
  readonly err: string;
}

/**
 * Runs a command line in a folder, in this process. This is much faster than `built-command.ts`.
 */
export async function whitewater(
  folder: string,
  words: readonly string[],
  input = '',
): Promise<Ended> {
  const host = { ...hostIn(folder), readInput: async () => ({ ok: true, text: input }) as const };
  const status = await runCommandLine(words, host);
  const ended = { status, out: host.out.text(), err: host.err.text() };
  // No stack trace, whatever happened.
  expect(ended.out + ended.err).not.toMatch(/^\s+at .*[:(]\d+/m);
  return ended;
}
