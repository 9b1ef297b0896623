// The comments at the end of a saved scenario: which bug it shows, how often that occurred, and whether its shrinking came
// to an end. docs/reference/files.md describes them.

import { printable } from '../../../sim/view/index.ts';
import type { RuleId } from './recheck-run.ts';
import type { Rate } from './recheck.ts';

const UNFINISHED = {
  cut: '# The budget for shrinking ran out.',
  interrupted: '# Shrinking was interrupted.',
} as const;

/** Why a scenario may shrink further. */
export type Unfinished = keyof typeof UNFINISHED;

/** A rate holds only for searches with the same `options`. */
export type SearchRate = Rate & { readonly options: string };

export interface Remarks {
  /** That of `keyOf`. Files from before 0.8.0 have none. */
  readonly key?: string | undefined;
  readonly rate?: SearchRate | undefined;
  readonly unfinished?: Unfinished | undefined;
}

const REMARK = /^# (Bug: |Seen in \d|The budget for shrinking|Shrinking was interrupted).*\r?\n/gm;

/** The remarks that the text has stay, unless they are given. */
export function withRemarks(text: string, given: Remarks): string {
  const old = remarksIn(text);
  const { key = old.key, rate = old.rate, unfinished = old.unfinished } = given;
  const [body, last] = partsOf(text);
  const lines = [
    unfinished && UNFINISHED[unfinished],
    key && `# Bug: ${key}`,
    rate && `# Seen in ${rate.count} of ${rate.runs} runs of ${rate.options}`,
  ];
  return (
    body +
    last.replace(REMARK, '') +
    lines.flatMap((line) => (line ? `${printable(line)}\n` : [])).join('')
  );
}

/** The key comes back printable. */
export function remarksIn(text: string): Remarks {
  const [, last] = partsOf(text);
  const [, count, runs, options] = /^# Seen in (\d+) of (\d+) runs of (.*)/m.exec(last) ?? [];
  return {
    key: /^# Bug: (.*)/m.exec(last)?.[1].trimEnd(),
    rate: options
      ? { count: Number(count), runs: Number(runs), options: options.trimEnd() }
      : undefined,
    unfinished: (['interrupted', 'cut'] as const).find((why) => last.includes(UNFINISHED[why])),
  };
}

/** The text up to its last statement, and the comments after that. */
function partsOf(text: string): readonly [string, string] {
  const lines = text.split(/(?<=\n)/);
  const end = lines.findLastIndex((line) => !/^(#|\s*$)/.test(line)) + 1;
  return [lines.slice(0, end).join(''), lines.slice(end).join('')];
}

/** For the top of a recorded run that has no replay id, which would name the planted bug. */
export function plantedBugComments({ plantedBug }: { readonly plantedBug?: string }): string[] {
  if (plantedBug === undefined) return [];
  return [`Failed on the built-in Raft with the planted bug ${printable(plantedBug)}`];
}

/** What reports call a scenario in place of "shrunk". Undefined if shrinking came to its end. */
export function partlyShrunk(text: string): string | undefined {
  const { unfinished } = remarksIn(text);
  const why = unfinished === 'cut' ? 'the budget ran out' : 'interrupted';
  return unfinished && `partly shrunk (${why})`;
}

/** The rule that a key begins with. */
export function ruleIn(key: string): RuleId {
  const [, property = '', rule = ''] = /^([\w-]+)(?:\/([\w-]+))?/.exec(key) ?? [];
  return { property, rule };
}

/** Whether a file says that it shows its bug only with some seeds. */
export function needsSeed(text: string): boolean {
  return /^seed /m.test(text);
}
