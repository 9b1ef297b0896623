// What `npm start` prints: a line for each topic of the bundled scenarios, the total, and what to
// try next. Everything that does not pass goes to the usual report, which shows it in full.

import { basename, dirname } from 'node:path';
import { raftName } from '../../../../sim/view/index.ts';
import { commandName } from '../../../command-line/index.ts';
import { EXIT_STATUS } from '../../../system/common/exit.ts';
import { maxLineWidth, type CommandOutput } from '../../../system/common/host.ts';
import { textStylesFor } from '../common/paint.ts';
import {
  type FileWithDiagnostics,
  isFailure,
  type Reporter,
  type RunHeader,
  type RunSummary,
  type TestOutcome,
} from './reporter.ts';
import { summaryLines } from './summary-line.ts';

/** The results so far of the scenarios in one folder. */
interface TopicResults {
  readonly name: string;
  readonly counts: Record<'passed' | 'failed' | 'skipped' | 'invalid', number>;
}

const TOPIC_NAME_WIDTH = 16;
const DEMO_PLANTED_BUG_PATH = 'fixtures/bugs/joint-commit-single-config';

export class StartScreenReporter implements Reporter {
  private readonly out: CommandOutput;
  private readonly usual: Reporter;
  private subject = { seed: '', raft: '' };
  /**
   * The topic (folder) whose scenarios are running. Files run in the order of their paths, so a
   * topic is complete when the next topic begins.
   */
  private topic: TopicResults | undefined;

  constructor(out: CommandOutput, usual: Reporter) {
    this.out = out;
    this.usual = usual;
  }

  begin(header: RunHeader): void {
    this.subject = { seed: header.seed, raft: raftName(header, header.implementation) };
    this.usual.begin(header);
  }

  unreadable(file: string, problem: string): void {
    this.count(file, 'invalid');
    this.usual.unreadable(file, problem);
  }

  diagnosed(parsed: FileWithDiagnostics, refusals: readonly string[]): void {
    const isInvalid = parsed.diagnostics.some(({ severity }) => severity === 'error');
    if (isInvalid) this.count(parsed.path, 'invalid');
    this.usual.diagnosed(parsed, refusals);
  }

  traced(...trace: Parameters<Reporter['traced']>): void {
    this.usual.traced(...trace);
  }

  failing(outcome: TestOutcome): void {
    this.usual.failing?.(outcome);
  }

  tested(outcome: TestOutcome): void {
    const { file, verdict } = outcome.result;
    if (verdict === 'passed' && !isFailure(outcome)) return this.count(file, 'passed');
    this.count(file, verdict === 'skipped' ? 'skipped' : 'failed');
    this.usual.tested(outcome);
  }

  end(summary: RunSummary): void {
    if (!summary.interrupted) this.printTopic();
    if (summary.status !== EXIT_STATUS.ok || summary.verdicts.skipped + summary.accepted > 0)
      return this.usual.end(summary);
    const lines = [
      ...summaryLines(summary, this.subject, textStylesFor(this.out), maxLineWidth(this.out)),
      '',
      'Next, list the tests of a topic, find a planted bug, or open the playground:',
      `  ${commandName()} run scenarios/reconfiguration`,
      `  ${commandName()} fuzz --bail --seed 4 --bug ${DEMO_PLANTED_BUG_PATH}`,
      `  ${commandName()} play`,
    ];
    this.out.write(`${lines.join('\n')}\n`);
  }

  private count(file: string, result: keyof TopicResults['counts']): void {
    const name = basename(dirname(file));
    if (this.topic?.name !== name) {
      this.printTopic();
      this.topic = { name, counts: { passed: 0, failed: 0, skipped: 0, invalid: 0 } };
    }
    this.topic.counts[result] += 1;
  }

  private printTopic(): void {
    if (this.topic === undefined) return;
    const { passed, ...others } = this.topic.counts;
    const style = textStylesFor(this.out);
    const mark = others.failed + others.invalid > 0 ? style.bad('✗') : style.good('✓');
    const counts = [`${String(passed).padStart(4)} passed`];
    for (const [result, count] of Object.entries(others)) {
      if (count > 0) counts.push(`${count} ${result}`);
    }
    this.out.write(`${mark} ${this.topic.name.padEnd(TOPIC_NAME_WIDTH)}${counts.join(', ')}\n`);
  }
}
