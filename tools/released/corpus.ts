// Compares what a corpus gives today with what it gave in its release.

import { appendFileSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Part } from './parts.ts';
import type { Observed, Workspace } from './workspace.ts';

export const PROJECT = resolve(import.meta.dirname, '../..');
export const CORPORA = join(PROJECT, 'fixtures/released');

export interface Outcome {
  readonly what: string;
  readonly was: string;
  readonly is: string;
}

/** A line of `changes.jsonl`. A later line about the same thing replaces an earlier one. */
interface Change {
  readonly what: string;
  readonly is: string;
  readonly because: string;
}

/** The oldest first. */
export function releases(): string[] {
  return readdirSync(CORPORA).sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}

export async function observe(user: Workspace, name: string, part: Part): Promise<Observed> {
  user.observed = { names: {}, results: {} };
  const ended = Promise.resolve(user).then(part);
  user.gives(`check of ${name}`, await ended.then(() => 'completes', String));
  return user.observed;
}

/** By part. */
export function expectedOf(corpus: string): Record<string, Observed> {
  return JSON.parse(readFileSync(join(corpus, 'expected.json'), 'utf8')) as Record<
    string,
    Observed
  >;
}

export function writeExpected(corpus: string, expected: Record<string, Observed>): void {
  writeFileSync(join(corpus, 'expected.json'), `${JSON.stringify(expected, null, 1)}\n`);
}

/** An outcome is a break if `was` and `is` differ. A result without a recorded value must be `kept`. */
export function outcomesOf(
  corpus: string,
  expected: Observed,
  { names, results, leftOut = [] }: Observed,
): Outcome[] {
  const changes = changesOf(corpus);
  const ofNames = Object.entries(expected.names).flatMap(([group, list]) =>
    list.map((name) => ({
      what: `${group}: ${name}`,
      was: 'kept',
      is: names[group]?.includes(name) ? 'kept' : 'gone',
    })),
  );
  const ofResults = Object.keys({ ...expected.results, ...results }).map((what) => ({
    what,
    was: expected.results[what] ?? 'kept',
    // An input that is no longer required breaks nothing.
    is: results[what] ?? (expected.results[what] === 'required' ? 'required' : 'missing'),
  }));
  const isLeftOut = ({ what, is }: Outcome): boolean =>
    ['gone', 'missing'].includes(is) && leftOut.some((name) => what.includes(name));
  return [...ofNames, ...ofResults]
    .filter((each) => !isLeftOut(each))
    .map((each) => ({ ...each, was: changes.get(each.what) ?? each.was }));
}

export function accept(corpus: string, { what, is }: Outcome, because: string): void {
  appendFileSync(join(corpus, 'changes.jsonl'), `${JSON.stringify({ what, is, because })}\n`);
}

function changesOf(corpus: string): Map<string, string> {
  const file = join(corpus, 'changes.jsonl');
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  const changes = new Map<string, string>();
  for (const [offset, line] of lines.entries()) {
    if (line.trim() === '') continue;
    const { what, is, because } = changeOf(line.trim());
    if (what === undefined || is === undefined || !because?.trim()) {
      throw new Error(`${file}:${offset + 1}: write a JSON object with "what", "is" and "because"`);
    }
    changes.set(what, is);
  }
  return changes;
}

function changeOf(line: string): Partial<Change> {
  try {
    return { ...(JSON.parse(line) as Change) };
  } catch {
    return {};
  }
}
