// One cause can fail nearly every test of the suite on a server, such as a missing sync. It is reported once.
// Each further test that fails by it runs again with that cause set aside, to show the bugs behind it.

import type { TestCase, TestResult } from '../../../../dsl/index.ts';
import { isServer } from '../../../../sim/index.ts';
import { type Engine, loadEngine } from '../../../engine/load.ts';
import type { RunOptions } from '../common/run-options.ts';
import { waivableRuleOf } from '../report/common-cause.ts';
import { isFailure, type TestOutcome } from '../report/reporter.ts';
import type { LoadedFile } from '../session/load.ts';
import type { RunDependencies } from './tools.ts';

/** A cause is set aside once it has failed so many tests, which must be three in four of those that ran. */
const FAILED_TESTS_MIN = 3;
const MISSING_SYNC = 'a missing sync';

type RunTest = (test: TestCase, loaded: LoadedFile) => Promise<TestOutcome>;

export class BugsBehind {
  private readonly options: RunOptions;
  private readonly tools: RunDependencies;
  private readonly judgeFor: (options: RunOptions, tools: RunDependencies) => RunTest;
  private readonly counts = new Map<string, number>();
  private tests = 0;
  /** What runs tests without the cause. A further cause may hide behind the first. */
  private aside: { cause: string; engine: Engine; run: RunTest; behind: BugsBehind } | undefined;

  constructor(options: RunOptions, tools: RunDependencies, judgeFor: BugsBehind['judgeFor']) {
    this.options = options;
    this.tools = tools;
    this.judgeFor = judgeFor;
  }

  /** Returns the test's failure behind the common cause, if it has one, and otherwise `outcome`. */
  async deepest(outcome: TestOutcome, test: TestCase, loaded: LoadedFile): Promise<TestOutcome> {
    const { isSuite, seeds, updateKnown } = this.options;
    const about = this.tools.engine.implementation;
    if (isSuite !== true || seeds !== undefined || updateKnown === true) return outcome;
    if (about === undefined || !isServer(about) || outcome.result.skipped !== undefined)
      return outcome;
    this.tests += 1;
    const cause = isFailure(outcome) ? this.causeOf(outcome.result) : undefined;
    if (cause === undefined) return outcome;
    const count = (this.counts.get(cause) ?? 0) + 1;
    this.counts.set(cause, count);
    if (count >= FAILED_TESTS_MIN && 4 * count >= 3 * this.tests)
      this.aside ??= await this.setAside(cause);
    if (this.aside?.cause !== cause) return outcome;
    const again = await this.aside.behind.deepest(await this.aside.run(test, loaded), test, loaded);
    const { failure } = again.result;
    const isOther =
      failure !== undefined && failure.finding?.rule !== outcome.result.failure?.finding?.rule;
    return isOther && isFailure(again) ? again : outcome;
  }

  close(): void {
    this.aside?.behind.close();
    this.aside?.engine.raft?.end();
  }

  /** A missing sync breaks several rules, and loses data even if those are waived. */
  private causeOf({ failure }: TestResult): string | undefined {
    const property = failure?.finding?.property;
    const isOfDisk = property === 'durable-promises' || property === 'commit-durability';
    const cutsPower =
      this.options.withoutPowerCuts !== true &&
      this.tools.engine.implementation?.unseenSyncs === undefined;
    return isOfDisk && cutsPower ? MISSING_SYNC : waivableRuleOf(failure?.finding);
  }

  private async setAside(cause: string): Promise<BugsBehind['aside']> {
    const { host } = this.tools;
    const { waive = [] } = this.options;
    const options: RunOptions = {
      ...this.options,
      ...(cause === MISSING_SYNC ? { withoutPowerCuts: true } : { waive: [...waive, cause] }),
      jobs: 1,
      cause: false,
    };
    const loading = { ...options, verifiesLater: true };
    const engine = await loadEngine(loading, host.folder, undefined, host.interrupted);
    const tools = { ...this.tools, engine, raft: engine.raft, known: engine.known };
    const behind = new BugsBehind(options, tools, this.judgeFor);
    return { cause, engine, run: this.judgeFor(options, tools), behind };
  }
}
