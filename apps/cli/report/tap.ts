// TAP: test points as they come, the plan at the end. Version 13, because `prove` fails every run that
// names version 14. Source: testanything.org.

import { pathLines } from '../../../sim/index.ts';
import { EXIT } from '../../system/exit.ts';
import type { Output } from '../../system/host.ts';
import { jsonEscape } from '../../system/inert.ts';
import { printable, raftName, traceCommandLine } from '../../../sim/view/index.ts';
import { accountSentences } from './account.ts';
import { inconclusiveText, isUndecided, tooManyInconclusive } from './inconclusive.ts';
import {
  acceptedText,
  type Diagnosed,
  isAccepted,
  isFailure,
  type Reporter,
  type RunHeader,
  type RunSummary,
  type TestOutcome,
} from './reporter.ts';

/** A value in a diagnostic block. Several lines are a list. */
type Fact = string | number | readonly string[];

/** TAP on an output. */
export class TapReporter implements Reporter {
  private readonly out: Output;
  private count = 0;
  private hasFailed = false;

  constructor(out: Output) {
    this.out = out;
  }

  begin({ implementation, bug, stage }: RunHeader): void {
    this.write('TAP version 13');
    this.write(`# implementation: ${escaped(raftName({ bug, stage }, implementation))}`);
  }

  unreadable(file: string, problem: string): void {
    this.point(false, file, { message: problem, verdict: 'unreadable' });
  }

  diagnosed(parsed: Diagnosed): void {
    for (const { severity, file, span, message, code } of parsed.diagnostics) {
      if (severity === 'error') {
        this.point(false, `${file}:${span.line}:${span.column}`, {
          message,
          code,
          verdict: 'error',
        });
      } else {
        this.write(`# warning: ${escaped(`${file}:${span.line}:${span.column}: ${message}`)}`);
      }
    }
  }

  traced(): void {
    // A trace is no part of TAP.
  }

  tested(outcome: TestOutcome): void {
    const { result, difference, path } = outcome;
    const name = `${result.file}: ${result.test}`;
    if (result.skipped !== undefined) {
      const { reason, line } = result.skipped;
      this.count += 1;
      this.write(`ok ${this.count} - ${escaped(name)} # SKIP line ${line}: ${escaped(reason)}`);
      return;
    }
    const inconclusive = inconclusiveText(outcome);
    if (inconclusive !== undefined && isUndecided(outcome)) {
      this.count += 1;
      this.write(
        `ok ${this.count} - ${escaped(name)} # SKIP inconclusive: ${escaped(inconclusive)}`,
      );
      return;
    }
    if (isAccepted(outcome)) {
      this.count += 1;
      this.write(
        `not ok ${this.count} - ${escaped(name)} # TODO ${escaped(acceptedText(outcome))}`,
      );
      return;
    }
    const { failure, verdict, seed, ticks, hash } = result;
    const facts: Record<string, Fact> = { seed, ticks, hash };
    if (isFailure(outcome)) {
      Object.assign(facts, {
        verdict,
        message: failure?.message ?? difference?.message ?? verdict,
      });
      if (failure !== undefined) {
        const { property, expected, observed, why, file, span } = failure;
        Object.assign(facts, {
          at: `${file}:${span.line}`,
          expected,
          observed,
          why: why.join('; '),
        });
        if (failure.level !== undefined) facts.level = failure.level;
        if (failure.evidence !== undefined) facts.evidence = failure.evidence;
        if (property !== undefined && failure.finding?.rule) facts.rule = failure.finding.rule;
        if (failure.after !== undefined) facts.after = failure.after.map(({ message }) => message);
        if (failure.cause !== undefined) facts.cause = failure.cause.sentence;
        if (property !== undefined) facts.property = property.name;
      }
      if (inconclusive !== undefined) facts.inconclusive = inconclusive;
      facts.replay = traceCommandLine(outcome.replay);
    }
    if (result.warnings !== undefined) facts.warnings = result.warnings.map(({ rule }) => rule);
    if (path !== undefined) facts.request = pathLines(path);
    this.point(!isFailure(outcome), name, facts);
  }

  end(summary: RunSummary): void {
    const tooMany = tooManyInconclusive(summary.suite);
    if (tooMany !== undefined) this.point(false, 'the suite', { message: tooMany });
    for (const line of accountSentences(summary)) this.write(`# ${escaped(line)}`);
    // With a plan, the run would count as complete.
    if (summary.interrupted) this.write('Bail out! interrupted');
    else if (summary.status !== EXIT.ok && !this.hasFailed) {
      this.write('Bail out! the command could not do its job; standard error says why');
    } else this.write(`1..${this.count}`);
  }

  private point(ok: boolean, name: string, facts: Readonly<Record<string, Fact>>): void {
    this.count += 1;
    this.hasFailed ||= !ok;
    this.write(`${ok ? 'ok' : 'not ok'} ${this.count} - ${escaped(name)}`);
    this.write('  ---');
    for (const [key, value] of Object.entries(facts)) {
      if (typeof value !== 'object') this.write(`  ${key}: ${scalar(value)}`);
      else {
        this.write(`  ${key}:`);
        for (const line of value) this.write(`    - ${item(line)}`);
      }
    }
    this.write('  ...');
  }

  private write(line: string): void {
    this.out.write(`${line}\n`);
  }
}

/** A JSON string is a YAML string. JSON escapes only some of the control characters. */
function scalar(value: string | number): string {
  return JSON.stringify(value).replace(/[^ -~]/gu, (character) =>
    printable(character) === character ? character : jsonEscape(character),
  );
}

/** `prove` takes an item for a table if its first or second word is followed by a colon. */
function item(text: string): string {
  return scalar(text).replace(/^(\S*\s*):(?=\s)/, '$1\\u003a');
}

/** `#` would start a directive, and a line ending a new line. */
function escaped(text: string): string {
  return printable(text.replace(/[\r\n]+/g, ' ')).replace(/[\\#]/g, '\\$&');
}
