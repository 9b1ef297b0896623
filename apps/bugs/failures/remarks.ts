// Reads and writes the footer comments ("remarks") of a saved scenario: which bug it shows, how
// often the bug occurred, and whether shrinking finished. docs/reference/files.md describes them.

import { printable } from '../../../sim/view/index.ts';
import type { RuleId } from './recheck-run.ts';
import type { BugRate } from './recheck.ts';

const UNFINISHED_SHRINK_COMMENTS = {
  cut: '# The budget for shrinking ran out.',
  interrupted: '# Shrinking was interrupted.',
} as const;

/** Why shrinking did not finish: its budget ran out (`cut`), or it was interrupted. */
export type ShrinkStopReason = keyof typeof UNFINISHED_SHRINK_COMMENTS;

/** A bug's rate, which is valid only for fuzz sessions with the same `options`. */
export type FuzzSessionBugRate = BugRate & { readonly options: string };

export interface ScenarioFooter {
  /** The key that identifies the bug: see `bugKeyOfSymptom`. Files from before 0.8.0 have none. */
  readonly key?: string | undefined;
  readonly rate?: FuzzSessionBugRate | undefined;
  readonly unfinished?: ShrinkStopReason | undefined;
}

const FOOTER_LINE_PATTERN =
  /^# (Bug: |Seen in \d|The budget for shrinking|Shrinking was interrupted).*\r?\n/gm;

/**
 * Writes a saved scenario's footer comments: its bug's key and rate, and why shrinking stopped.
 * Existing values stay unless `given` overrides them.
 */
export function withScenarioFooter(text: string, given: ScenarioFooter): string {
  const old = parseScenarioFooter(text);
  const { key = old.key, rate = old.rate, unfinished = old.unfinished } = given;
  const [body, last] = splitOffTrailingComments(text);
  const lines = [
    unfinished && UNFINISHED_SHRINK_COMMENTS[unfinished],
    key && `# Bug: ${key}`,
    rate && `# Seen in ${rate.count} of ${rate.runs} runs of ${rate.options}`,
  ];
  return (
    body +
    last.replace(FOOTER_LINE_PATTERN, '') +
    lines.flatMap((line) => (line ? `${printable(line)}\n` : [])).join('')
  );
}

/**
 * Parses a saved scenario's footer comments. The bug's key is returned as it was written, with
 * unprintable characters still escaped.
 */
export function parseScenarioFooter(text: string): ScenarioFooter {
  const [, last] = splitOffTrailingComments(text);
  const [, count, runs, options] = /^# Seen in (\d+) of (\d+) runs of (.*)/m.exec(last) ?? [];
  return {
    key: /^# Bug: (.*)/m.exec(last)?.[1].trimEnd(),
    rate: options
      ? { count: Number(count), runs: Number(runs), options: options.trimEnd() }
      : undefined,
    unfinished: (['interrupted', 'cut'] as const).find((why) =>
      last.includes(UNFINISHED_SHRINK_COMMENTS[why]),
    ),
  };
}

/** Splits a scenario into the text up to its last statement, and the comments that follow. */
function splitOffTrailingComments(text: string): readonly [string, string] {
  const lines = text.split(/(?<=\n)/);
  const end = lines.findLastIndex((line) => !/^(#|\s*$)/.test(line)) + 1;
  return [lines.slice(0, end).join(''), lines.slice(end).join('')];
}

/**
 * The header comment that names the planted bug in a recorded run. A run without a replay id needs
 * it, because nothing else says which Raft failed.
 */
export function plantedBugComments({ plantedBug }: { readonly plantedBug?: string }): string[] {
  if (plantedBug === undefined) return [];
  return [`Failed on the built-in Raft with the planted bug ${printable(plantedBug)}`];
}

/**
 * For a scenario whose shrinking did not finish, a label such as `partly shrunk (interrupted)`.
 * Undefined if shrinking finished.
 */
export function partlyShrunkLabel(text: string): string | undefined {
  const { unfinished } = parseScenarioFooter(text);
  const why = unfinished === 'cut' ? 'the budget ran out' : 'interrupted';
  return unfinished && `partly shrunk (${why})`;
}

/** The property and rule with which a bug's key begins. */
export function ruleOfBugKey(key: string): RuleId {
  const [, property = '', rule = ''] = /^([\w-]+)(?:\/([\w-]+))?/.exec(key) ?? [];
  return { property, rule };
}

/** Whether a scenario has a `seed` line, which means that it shows its bug only with some seeds. */
export function hasSeedLine(text: string): boolean {
  return /^seed /m.test(text);
}
