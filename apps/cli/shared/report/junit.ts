// JUnit XML for CI servers, with a `<testsuite>` per file and a `<testcase>` per test. The format
// has no standard, and each reader needs different attributes, so none may be removed. The XML is
// written when the run ends, because it begins with the counts.

import type { TestResult } from '../../../../dsl/index.ts';
import { nameOf, pathLines } from '../../../../sim/index.ts';
import type { CommandOutput } from '../../../system/common/host.ts';
import { PLAIN, printable, ruleNotes } from '../../../../sim/view/index.ts';
import { caveatSentences, NOT_CHECKED_LABELS } from './account.ts';
import { renderFailure } from './failure.ts';
import { inconclusiveText, tooManyInconclusiveMessage } from './inconclusive.ts';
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

interface JunitCase {
  readonly name: string;
  readonly outcome: CheckResult['outcome'];
  readonly message: string;
  readonly type: string;
  readonly details: string;
  readonly line: number;
  readonly facts: string;
}

type TimedJunitCase = JunitCase & { readonly milliseconds: number };

export class JunitReporter implements CaseReporter {
  private readonly out: CommandOutput;
  private implementation = 'whitewater';
  private readonly suites = new Map<string, { began: Date; cases: TimedJunitCase[] }>();
  /** The time at which the previous test case ended. */
  private lastCaseEndedAt = performance.now();

  constructor(out: CommandOutput) {
    this.out = out;
  }

  begin({ implementation, raft = implementation && nameOf(implementation) }: CaseHeader): void {
    if (raft !== undefined) this.implementation = raft;
  }

  unreadable(file: string, problem: string): void {
    this.add(file, junitErrorCase('unreadable', problem, 1));
  }

  diagnosed(parsed: FileWithDiagnostics): void {
    for (const { severity, file, span, message, code } of parsed.diagnostics) {
      if (severity !== 'error') continue;
      const place = `${file}:${span.line}:${span.column}`;
      this.add(parsed.path, junitErrorCase(code, `${place}: ${message}`, span.line));
    }
  }

  traced(): void {
    // JUnit XML has no place for traces.
  }

  tested(outcome: TestOutcome): void {
    const { result, difference, path } = outcome;
    const { failure, verdict, test, line, seed, ticks, hash, skipped } = result;
    const followed = path === undefined ? [] : ['', ...pathLines(path)];
    const gaps = (result.gaps ?? []).map(({ kind, text }) =>
      printable(`${NOT_CHECKED_LABELS[kind]}: ${text}`),
    );
    const inconclusive = [inconclusiveText(outcome) ?? []]
      .flat()
      .map((text) => `inconclusive: ${text}`);
    const look = { style: PLAIN, columns: 100 };
    this.add(result.file, {
      name: test,
      outcome: junitOutcomeOf(outcome),
      message:
        (failedOnlyByKnownBug(outcome) ? knownBugText(outcome) : undefined) ??
        failure?.cause?.sentence ??
        failure?.message ??
        difference?.message ??
        skipReasonText(skipped) ??
        inconclusive.at(0) ??
        verdict,
      type: failure?.property?.name ?? verdict,
      details: renderFailure(outcome, look).join('\n'),
      line,
      facts: [
        `seed ${printable(seed)}, ${ticks} ticks, hash ${hash}`,
        ...ruleNotes(result).map(printable),
        ...inconclusive.map(printable),
        ...gaps,
        ...followed,
      ].join('\n'),
    });
  }

  checked({ group, name, outcome, message, details = [] }: CheckResult): void {
    const text = details.join('\n');
    const facts = outcome === 'passed' ? message : outcome === 'skipped' ? text : '';
    this.add(group, { name, outcome, message, type: outcome, details: text, line: 1, facts });
  }

  end(summary: CommandSummary): void {
    const whole = checkOfCommand(summary);
    if (whole !== undefined) this.checked(whole);
    const tooMany = tooManyInconclusiveMessage(summary.suite);
    if (tooMany !== undefined)
      this.add('the suite', { ...junitErrorCase('inconclusive', tooMany, 1), outcome: 'failure' });
    const all = [...this.suites.values()].flatMap(({ cases }) => cases);
    const lines = [
      '<?xml version="1.0" encoding="UTF-8"?>',
      `<testsuites name="whitewater" ${junitCountAttributes(all)} time="${formatJunitSeconds(summary.milliseconds)}">`,
    ];
    const account = caveatSentences(summary).map(printable);
    const stage = summary.stage ? `<property name="stage" value="${summary.stage}"/>` : '';
    for (const [id, [file, { began, cases }]] of [...this.suites].entries()) {
      const time = cases.reduce((sum, { milliseconds }) => sum + milliseconds, 0);
      const names = `name="${escapeXmlAttribute(file)}" package="whitewater" id="${id}" hostname="localhost"`;
      const times = `timestamp="${began.toISOString().slice(0, 19)}" time="${formatJunitSeconds(time)}"`;
      // Some programs that read JUnit XML show only the `<system-out>` of a `<testsuite>`, so that
      // element repeats the output of its tests.
      const said = cases.flatMap(({ name, line, facts }) =>
        facts === '' ? [] : `${printable(`${file}:${line}: ${name}`)}\n${facts}`,
      );
      if (id === this.suites.size - 1 && account.length > 0)
        said.push(['in all files:', ...account].join('\n'));
      lines.push(
        `  <testsuite ${names} ${junitCountAttributes(cases)} ${times}>`,
        `    <properties><property name="implementation" value="${escapeXmlAttribute(this.implementation)}"/>${stage}</properties>`,
        ...cases.flatMap((item) => testCaseXmlLines(file, item)),
        `    <system-out>${escapeXmlText(said.join('\n\n'))}</system-out>`,
        '    <system-err/>',
        '  </testsuite>',
      );
    }
    this.out.write(`${lines.join('\n')}\n</testsuites>\n`);
  }

  private add(file: string, item: JunitCase): void {
    const now = performance.now();
    const milliseconds = now - this.lastCaseEndedAt;
    this.lastCaseEndedAt = now;
    const suite = this.suites.get(file) ?? {
      began: new Date(Date.now() - milliseconds),
      cases: [],
    };
    suite.cases.push({ ...item, milliseconds });
    this.suites.set(file, suite);
  }
}

function junitErrorCase(type: string, message: string, line: number): JunitCase {
  return { name: message, outcome: 'error', message, type, details: message, line, facts: '' };
}

function skipReasonText(skipped: TestResult['skipped']): string | undefined {
  return skipped === undefined ? undefined : `line ${skipped.line}: ${skipped.reason}`;
}

function junitOutcomeOf(outcome: TestOutcome): JunitCase['outcome'] {
  const { verdict } = outcome.result;
  if (verdict === 'interrupted' || verdict === 'skipped' || failedOnlyByKnownBug(outcome))
    return 'skipped';
  if (!isFailure(outcome)) return 'passed';
  return verdict === 'broken' || outcome.difference !== undefined ? 'error' : 'failure';
}

function junitCountAttributes(cases: readonly JunitCase[]): string {
  const count = (outcome: JunitCase['outcome']): number =>
    cases.filter((item) => item.outcome === outcome).length;
  return `tests="${cases.length}" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}"`;
}

function formatJunitSeconds(milliseconds: number): string {
  return (milliseconds / 1000).toFixed(3);
}

function testCaseXmlLines(file: string, item: TimedJunitCase): string[] {
  const { name, outcome, message, type, details, line, facts, milliseconds } = item;
  const names = `name="${escapeXmlAttribute(name)}" classname="${escapeXmlAttribute(file)}"`;
  const place = `file="${escapeXmlAttribute(file)}" line="${line}"`;
  const body: string[] = [];
  if (outcome === 'skipped') body.push(`<skipped message="${escapeXmlAttribute(message)}"/>`);
  else if (outcome !== 'passed') {
    const attributes = `message="${escapeXmlAttribute(message)}" type="${escapeXmlAttribute(type)}"`;
    body.push(`<${outcome} ${attributes}>${escapeXmlText(details)}</${outcome}>`);
  }
  if (facts !== '') body.push(`<system-out>${escapeXmlText(facts)}</system-out>`);
  return [
    `    <testcase ${names} ${place} time="${formatJunitSeconds(milliseconds)}">`,
    ...body.map((element) => `      ${element}`),
    '    </testcase>',
  ];
}

function escapeXmlText(text: string): string {
  return withValidXmlCharacters(text)
    .replace(/&/g, '&amp;')
    .replace(/</g, '&lt;')
    .replace(/>/g, '&gt;')
    .replace(/[\u007f-\u009f]/g, (control) => `&#${control.charCodeAt(0)};`);
}

function escapeXmlAttribute(text: string): string {
  return escapeXmlText(text)
    .replace(/"/g, '&quot;')
    .replace(/[\r\n\t]/g, ' ');
}

/** Replaces what XML 1.0 cannot represent: most control characters, and lone surrogates. */
function withValidXmlCharacters(text: string): string {
  const wellFormed = Buffer.from(text, 'utf8').toString('utf8');
  // eslint-disable-next-line no-control-regex -- control characters are exactly what this is about
  return wellFormed.replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]/g, '·');
}
