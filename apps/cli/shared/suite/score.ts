// Decides which bundled tests belong to the suite, and counts an implementation's results by topic,
// such as `elections`.

import { resolve, sep } from 'node:path';
import {
  isInconclusive,
  missingFeaturesFor,
  type TestCase,
  type TestResult,
} from '../../../../dsl/index.ts';
import {
  canReport,
  type Implementation,
  isServer,
  canAdapterFixSkip,
  type Lack,
  ADAPTER_REPORTS,
} from '../../../../sim/index.ts';
import { commandName } from '../../../command-line/index.ts';
import { UsageError } from '../../../system/common/exit.ts';
import { type NotCheckedCount, isUnreachedStateGap, isSkippedTestGap } from '../report/account.ts';
import {
  failedOnlyByKnownBug,
  isFailure,
  type SuiteTestLocation,
  type SuiteSummary,
  type TestOutcome,
  type TopicResultCounts,
} from '../report/reporter.ts';

const RANDOM_TOPIC = 'random';

const ZERO_TEST_COUNTS = { passed: 0, failed: 0, known: 0, skipped: 0, inconclusive: 0 };

/** Whether a bundled test applies to every implementation, and not only to the built-in Raft. */
export function isInSuite({ needs }: TestCase): boolean {
  return needs.every(({ text }) => text.toLowerCase() !== 'core');
}

/**
 * Filters the report's "not checked" list: drops the scenario lines marked `for core`, which apply
 * only to the built-in Raft and so are not part of the suite.
 */
export function withoutBuiltInOnlyLines(gaps: readonly NotCheckedCount[]): NotCheckedCount[] {
  return gaps.filter(({ code }) => !code.endsWith('/for-core'));
}

/**
 * Returns the notes that say that a test did not reach its intended state: an `aim for` statement
 * timed out, or a fault affected nothing.
 */
export function unreachedStateNotes({ gaps = [] }: TestResult): string[] {
  return gaps.filter(isUnreachedStateGap).map(({ text }) => text);
}

/** A test's topic and file in the suite. The test's path is relative to `folder`. */
export function suiteTopicAndFileOf({ file, source }: TestCase, folder: string): SuiteTestLocation {
  const [topic = '', name = ''] = resolve(folder, file).split(sep).slice(-2);
  return { topic, scenario: `${topic}/${name}`, source };
}

/** Counts the suite's results by topic, and the features that skipped tests need. */
export class SuiteScore {
  private readonly about: Implementation | undefined;
  private readonly topics = new Map<string, TopicResultCounts>();
  private readonly failures: SuiteSummary['failures'][number][] = [];
  private readonly inconclusive: SuiteSummary['inconclusive'][number][] = [];
  private readonly missedAims: SuiteSummary['missedAims'][number][] = [];
  private readonly lacks = new Map<string, SuiteSummary['lacks'][number]>();

  constructor(about: Implementation | undefined) {
    this.about = about;
  }

  count(test: TestCase, place: SuiteTestLocation, outcome: TestOutcome): void {
    const { verdict, failure, unreached } = outcome.result;
    if (verdict === 'interrupted') return;
    const { topic } = place;
    const score = this.topics.get(topic) ?? { topic, ...ZERO_TEST_COUNTS };
    const column = scoreColumnOf(outcome);
    this.topics.set(topic, { ...score, [column]: score[column] + 1 });
    const named = { ...place, test: test.name };
    if (column === 'failed') {
      const inconclusive = isInconclusive(outcome.result);
      this.failures.push({
        ...named,
        level: failure?.level,
        ...(inconclusive && { inconclusive }),
      });
    }
    if (column === 'inconclusive' && unreached !== undefined)
      this.inconclusive.push({ ...named, line: unreached.line, statement: unreached.statement });
    const remarks = unreachedStateNotes(outcome.result);
    if (column === 'passed' && remarks.length > 0) this.missedAims.push({ ...named, remarks });
    if (column !== 'skipped') return;
    const lacks = new Map(this.lacksOf(test, outcome).map((lack) => [lack.code, lack]));
    const { about } = this;
    if (about && ![...lacks.keys()].every((code) => canAdapterProvideFeature(code, about))) return;
    for (const { code, reason, general = reason } of lacks.values()) {
      const { tests = 0, unlocks = 0 } = this.lacks.get(code) ?? {};
      this.lacks.set(code, {
        code,
        reason: general,
        tests: tests + 1,
        unlocks: unlocks + Number(lacks.size === 1),
      });
    }
  }

  summary(): SuiteSummary {
    const lacks = [...this.lacks.values()].sort(
      (a, b) => b.unlocks - a.unlocks || b.tests - a.tests,
    );
    const { failures, inconclusive, missedAims } = this;
    return { topics: [...this.topics.values()], failures, inconclusive, missedAims, lacks };
  }

  /**
   * An error if tests of other topics were asked for, but only those of the topic `random` could run. They
   * show no more than `fuzz` does, so their success must not pass for that of the suite.
   */
  onlyRandomTestsError(): UsageError | undefined {
    const { topics, failures, lacks } = this.summary();
    const others = topics.filter(({ topic }) => topic !== RANDOM_TOPIC);
    const hasRun = others.some((one) => one.passed + one.known + one.inconclusive > 0);
    if (others.length === 0 || hasRun || failures.length > 0) return undefined;
    const [lack] = lacks;
    return new UsageError(
      // The GitHub action looks for these words.
      'only the random tests of the suite can run on this adapter',
      ...(lack === undefined ? [] : [`the most tests are skipped because ${lack.reason}`]),
      `until then, use \`${commandName()} fuzz\`, or \`${commandName()} suite ${RANDOM_TOPIC}\``,
    );
  }

  /**
   * Returns the features that a skipped test needs and the implementation lacks. They are found
   * from the test's statements, or else from the reason for which its run was skipped.
   */
  private lacksOf(test: TestCase, { result: { gaps = [], skipped } }: TestOutcome): Lack[] {
    const written =
      this.about === undefined ? [] : [...missingFeaturesFor(test, this.about, test.plan)];
    if (written.length > 0 || skipped === undefined) return written;
    return gaps.filter(isSkippedTestGap).map(({ code, text }) => ({
      code: code.slice('test/'.length),
      // The summary adds how to declare a capability, which the reason of one test has already.
      reason: code.startsWith('test/needs-') ? text.slice('test: '.length) : skipped.reason,
    }));
  }
}

/** Whether a change to the adapter could provide the feature that `code` names. */
function canAdapterProvideFeature(code: string, about: Implementation): boolean {
  if (
    about.server === undefined &&
    ADAPTER_REPORTS.some((one) => code === `needs-${one}` && !canReport(about, one))
  )
    return false;
  return !isServer(about) || code.startsWith('stage-') || canAdapterFixSkip(code, about);
}

function scoreColumnOf(outcome: TestOutcome): Exclude<keyof TopicResultCounts, 'topic'> {
  if (failedOnlyByKnownBug(outcome)) return 'known';
  if (isFailure(outcome)) return 'failed';
  if (isInconclusive(outcome.result)) return 'inconclusive';
  return outcome.result.verdict === 'skipped' ? 'skipped' : 'passed';
}
