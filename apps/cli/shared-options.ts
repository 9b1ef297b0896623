// Options that several commands have.

import { InvalidArgumentError, Option } from '@commander-js/extra-typings';
import type { EvidenceKind } from '../../sim/index.ts';
import { UsageError } from '../system/exit.ts';
import { nonEmpty, wholeNumber } from './commander.ts';

/** The most runs that `fuzz` and `shrink` make. */
export const RUNS_MAX = 1_000_000_000;

export function knownOption() {
  return new Option('--known <file>', 'accept the findings that this file lists').argParser(
    nonEmpty,
  );
}

export function updateKnownOption() {
  const help = 'write what fails into the file of --known';
  return new Option('--update-known', help).conflicts('waive');
}

export function failOnOption(usual = 'what the adapter asks for, or convention') {
  const help = `the weakest evidence that fails: outcome, act or convention (default: ${usual})`;
  return new Option('--fail-on <evidence>', help).argParser((typed): EvidenceKind => {
    if (typed === 'outcome' || typed === 'act' || typed === 'convention') return typed;
    throw new InvalidArgumentError(
      'Use outcome (only what users see fails), act (also unsafe messages and writes) or convention (every rule).',
    );
  });
}

/** `checkWaivers` checks its values. */
export function waiveOption() {
  return new Option('--waive <rule>', 'do not apply this rule; can be repeated').argParser(
    (typed, earlier: readonly string[] | undefined): readonly string[] => [
      ...(earlier ?? []),
      nonEmpty(typed),
    ],
  );
}

/** Runs before a command, because `--help` must not wait for the rules to load. */
export async function checkWaivers(typed: unknown): Promise<void> {
  if (!Array.isArray(typed)) return;
  const { waiverMistake } = await import('../../dsl/index.ts');
  for (const rule of typed as readonly string[]) {
    const mistake = waiverMistake(rule);
    if (mistake === undefined) continue;
    const hint = rule.includes(',') ? 'give each rule its own --waive' : mistake.hint.text;
    throw new UsageError(`--waive: ${mistake.message}`, hint);
  }
}

export function stderrOption() {
  return new Option(
    '--stderr-out <file>',
    'write all standard error of the adapter to this file',
  ).argParser(traceFile);
}

export function callsOption() {
  return new Option(
    '--calls-out <file>',
    'save the adapter’s calls in the first failure, or else in the last run',
  ).argParser(traceFile);
}

export function queueOption(help: string) {
  return new Option('--queue [url]', `${help} (without a URL: $WHITEWATER_QUEUE)`);
}

export function queueTimeoutOption(help: string) {
  return new Option('--queue-timeout <seconds>', `${help} (default: 60)`).argParser(
    wholeNumber(1, 1e6),
  );
}

export function verboseOption() {
  return new Option('-v, --verbose', 'also print stacks, library logs, waivers and skips');
}

export function causeOption() {
  return new Option('--no-cause', 'do not search for the lines that cause a failure');
}

export function htmlOption() {
  return new Option('--html <folder>', 'write a page for each failure into this folder').argParser(
    (typed) => {
      if (!/\.(raft(:\d+)?|html)$/.test(typed)) return nonEmpty(typed);
      throw new InvalidArgumentError('That is a file. Name a folder, as in --html pages');
    },
  );
}

export function htmlFile(typed: string): string {
  if (/\.html?$/i.test(typed)) return typed;
  throw new InvalidArgumentError('A browser needs the ending .html, as in --out run.html');
}

/** Refuses a scenario, which is probably the file to run. */
export function traceFile(typed: string): string {
  if (!/\.raft$/i.test(typed)) return nonEmpty(typed);
  throw new InvalidArgumentError('That is a scenario. Use another file, such as trace.jsonl.');
}
