// The TAP reporter: a line for each test as it finishes, and the TAP plan (`1..N`) at the end. It
// declares version 13, because `prove` fails every run that declares version 14. Source:
// testanything.org.

import { pathLines } from '../../../../sim/index.ts';
import { EXIT_STATUS } from '../../../system/common/exit.ts';
import type { CommandOutput } from '../../../system/common/host.ts';
import { escapeJsonCodeUnit } from '../../../system/common/inert.ts';
import { printable, raftName } from '../../../../sim/view/index.ts';
import { traceCommandLine } from '../../../command-line/index.ts';
import { caveatSentences } from './account.ts';
import {
  inconclusiveText,
  countsAsInconclusive,
  tooManyInconclusiveMessage,
} from './inconclusive.ts';
import {
  checkOfCommand,
  knownBugText,
  type FileWithDiagnostics,
  failedOnlyByKnownBug,
  isFailure,
  type TestOutcome,
  type CaseHeader,
  type CaseReporter,
  type CheckResult,
  type CommandSummary,
} from './reporter.ts';

/** A value in a test point's YAML block. An array becomes a YAML list. */
type TapYamlValue = string | number | readonly string[];

export class TapReporter implements CaseReporter {
  private readonly out: CommandOutput;
  private count = 0;
  private hasFailed = false;

  constructor(out: CommandOutput) {
    this.out = out;
  }

  begin({ implementation, bug, service, stage, raft }: CaseHeader): void {
    this.write('TAP version 13');
    this.write(
      `# implementation: ${escapeForTap(raft ?? raftName({ bug, service, stage }, implementation))}`,
    );
  }

  unreadable(file: string, problem: string): void {
    this.point(false, file, { message: problem, verdict: 'unreadable' });
  }

  diagnosed(parsed: FileWithDiagnostics): void {
    for (const { severity, file, span, message, code } of parsed.diagnostics) {
      if (severity === 'error') {
        this.point(false, `${file}:${span.line}:${span.column}`, {
          message,
          code,
          verdict: 'error',
        });
      } else {
        this.write(`# warning: ${escapeForTap(`${file}:${span.line}:${span.column}: ${message}`)}`);
      }
    }
  }

  traced(): void {
    // TAP has no place for traces.
  }

  tested(outcome: TestOutcome): void {
    const { result, difference, path } = outcome;
    const name = `${result.file}: ${result.test}`;
    if (result.skipped !== undefined) {
      const { reason, line } = result.skipped;
      this.count += 1;
      this.write(
        `ok ${this.count} - ${escapeForTap(name)} # SKIP line ${line}: ${escapeForTap(reason)}`,
      );
      return;
    }
    const inconclusive = inconclusiveText(outcome);
    if (inconclusive !== undefined && countsAsInconclusive(outcome)) {
      this.count += 1;
      this.write(
        `ok ${this.count} - ${escapeForTap(name)} # SKIP inconclusive: ${escapeForTap(inconclusive)}`,
      );
      return;
    }
    if (failedOnlyByKnownBug(outcome)) {
      this.count += 1;
      this.write(
        `not ok ${this.count} - ${escapeForTap(name)} # TODO ${escapeForTap(knownBugText(outcome))}`,
      );
      return;
    }
    const { failure, verdict, seed, ticks, hash } = result;
    const facts: Record<string, TapYamlValue> = { seed, ticks, hash };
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

  checked({ group, name, outcome, message, details = [] }: CheckResult): void {
    if (outcome === 'skipped') {
      this.count += 1;
      const title = escapeForTap(`${group}: ${name}`);
      return this.write(`ok ${this.count} - ${title} # SKIP ${escapeForTap(message)}`);
    }
    const facts = { message, ...(details.length > 0 && { details }) };
    this.point(outcome === 'passed', `${group}: ${name}`, facts);
  }

  end(summary: CommandSummary): void {
    const whole = checkOfCommand(summary);
    if (whole !== undefined) this.checked(whole);
    const tooMany = tooManyInconclusiveMessage(summary.suite);
    if (tooMany !== undefined) this.point(false, 'the suite', { message: tooMany });
    for (const line of caveatSentences(summary)) this.write(`# ${escapeForTap(line)}`);
    // Write `Bail out!` instead of the TAP plan (`1..N`), which would mark the run as complete.
    if (summary.interrupted) this.write('Bail out! interrupted');
    else if (summary.status !== EXIT_STATUS.ok && !this.hasFailed) {
      this.write('Bail out! the command could not do its job; standard error says why');
    } else this.write(`1..${this.count}`);
  }

  private point(ok: boolean, name: string, facts: Readonly<Record<string, TapYamlValue>>): void {
    this.count += 1;
    this.hasFailed ||= !ok;
    this.write(`${ok ? 'ok' : 'not ok'} ${this.count} - ${escapeForTap(name)}`);
    this.write('  ---');
    for (const [key, value] of Object.entries(facts)) {
      if (typeof value !== 'object') this.write(`  ${key}: ${formatYamlScalar(value)}`);
      else {
        this.write(`  ${key}:`);
        for (const line of value) this.write(`    - ${formatYamlListItem(line)}`);
      }
    }
    this.write('  ...');
  }

  private write(line: string): void {
    this.out.write(`${line}\n`);
  }
}

/** Formats a YAML scalar as JSON, and escapes the control characters that JSON leaves alone. */
function formatYamlScalar(value: string | number): string {
  return JSON.stringify(value).replace(/[^ -~]/gu, (character) =>
    printable(character) === character ? character : escapeJsonCodeUnit(character),
  );
}

/**
 * Formats a YAML list item. `prove` reads an item as a mapping if a colon follows its first or
 * second word, so that colon is escaped.
 */
function formatYamlListItem(text: string): string {
  return formatYamlScalar(text).replace(/^(\S*\s*):(?=\s)/, '$1\\u003a');
}

/**
 * Escapes a text for a TAP line, in which `#` would start a directive and a newline would end it.
 */
function escapeForTap(text: string): string {
  return printable(text.replace(/[\r\n]+/g, ' ')).replace(/[\\#]/g, '\\$&');
}
