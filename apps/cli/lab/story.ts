// Describes a finding for a student: what happened, which rule that breaks, the scenario, and a
// timeline with the student's own log lines.

import { printStatements, type TestCase } from '../../../dsl/index.ts';
import { findRule, labTopicOf } from '../../../sim/index.ts';
import { stacksOf } from '../../../sim/view/index.ts';
import type { BuiltLabAdapter } from './build.ts';
import type { LabFinding } from './finding.ts';
import { LOCKING_BUG_EXPLANATION, pauseDescriptions } from './pauses.ts';
import { SUITE_ASSERTION_TOPIC, ADAPTER_TIMEOUT_TOPIC, topicOfProblemKey } from './observations.ts';
import { type TimelineEntry, buildFailureTimeline } from './timeline.ts';
import { COURSE_RULES_BY_TOPIC } from './topics.ts';
import { StudentWording } from './wording.ts';

export interface FindingDescription {
  readonly title: string;
  readonly happened: readonly string[];
  /** The broken rule in words, with its source in the paper or the course. */
  readonly rule: string | undefined;
  readonly scenario: readonly { readonly line: string; readonly remark: string }[];
  readonly timeline: readonly TimelineEntry[];
  /**
   * Stack traces of the student's code at the violation. Absent if there are none, or if the text
   * in `happened` already includes them.
   */
  readonly stacks?: readonly { readonly title: string; readonly frames: readonly string[] }[];
}

const NON_RULE_FINDING_TITLES: Readonly<Record<string, string>> = {
  [ADAPTER_TIMEOUT_TOPIC]: 'The adapter did not answer in time',
  'not-run': 'Whitewater could not run a scenario',
  [SUITE_ASSERTION_TOPIC]: 'A test of the suite fails',
};

export function findingTitleOf(key: string): string {
  const topic = topicOfProblemKey(key);
  if (topic in COURSE_RULES_BY_TOPIC) return COURSE_RULES_BY_TOPIC[topic].title;
  return NON_RULE_FINDING_TITLES[topic] ?? `The rule ${topic} is broken`;
}

/**
 * Describes a bug or warning for the student. The timeline gets about `most` events, and about as
 * many of the student's log lines.
 */
export function describeFinding(
  finding: LabFinding,
  built: BuiltLabAdapter,
  most: number,
): FindingDescription {
  const { key, topic, place, scenario, result, hiddenBy } = finding;
  const wording = new StudentWording(built, scenario?.test ?? finding.hidingTest);
  const general = findRule(topic);
  const stacks = stacksOf({ stacks: finding.wasTolerated ? [] : result.failure?.stacks }).map(
    ({ title, tick = 0, frames }) => ({
      title: `${title} at ${wording.ms(tick)}`,
      // The build renamed the student's Go package to `course`, so hide that prefix in stack
      // frames.
      frames: frames.map((frame) => frame.replace(/^at course\./, 'at ')),
    }),
  );
  return {
    title: `${findingTitleOf(key)}${place === undefined ? '' : ` (${place})`}`,
    happened: [
      ...describeWhatHappened(finding, wording),
      ...pauseDescriptions(result.failure?.events ?? [], wording),
      ...(finding.needsPause === true ? [LOCKING_BUG_EXPLANATION] : []),
      ...(finding.unrepeated === undefined ? [] : [finding.unrepeated]),
      ...(hiddenBy === undefined
        ? []
        : [
            `It has no scenario, because “${findingTitleOf(hiddenBy)}” comes first in the same run`,
          ]),
    ],
    rule:
      topic in COURSE_RULES_BY_TOPIC
        ? COURSE_RULES_BY_TOPIC[topic].rule
        : general && wording.sentence(`${general.says} (${general.source})`),
    scenario: scenario === undefined ? [] : annotatedScenarioLines(scenario.test, wording),
    timeline: buildFailureTimeline(result, wording, most),
    ...(stacks.length > 0 && { stacks }),
  };
}

function describeWhatHappened(
  { message, result, rule, topic, wasTolerated }: LabFinding,
  wording: StudentWording,
): string[] {
  const { failure, verdict, test } = result;
  // A panic's message quotes the student's code, so it must not be reworded.
  if (rule === 'crash') return [message];
  if (failure === undefined || wasTolerated) return [wording.sentence(message)];
  const { observed, why, statement } = failure;
  if (topic === SUITE_ASSERTION_TOPIC)
    return [`In “${test}”, \`${statement}\` is not true: ${wording.sentence(observed)}`];
  if (verdict !== 'stalled') return [wording.sentence(message)];
  // Add the stall's first explanation only under a general title, such as "No leader is elected".
  // The more specific titles already say which server does what.
  const details = labTopicOf([rule ?? '']) === topic ? why.slice(0, 1) : [];
  return [`${message}: ${observed}`, ...details].map((text) => wording.sentence(text));
}

const INITIAL_LOGS_COMMENT = 'the terms of the entries that each server has saved';
const REPEAT_BLOCK_COMMENT = 'the bug needs luck, so this tries again until it shows';

function annotatedScenarioLines(
  { cluster, clusterSpan, statements }: TestCase,
  wording: StudentWording,
): FindingDescription['scenario'] {
  const hasLogs = cluster.options.some(({ kind }) => kind === 'logs');
  return [{ action: cluster, span: clusterSpan }, ...statements].flatMap((statement) => {
    const lines = printStatements([statement]);
    const { action } = statement;
    if (action !== cluster && lines.length > 1)
      return lines.map((line, at) => ({
        line,
        remark: at === 0 && action.kind === 'repeat' ? REPEAT_BLOCK_COMMENT : '',
      }));
    const line = lines.join('; ');
    return {
      line,
      remark:
        action === cluster ? (hasLogs ? INITIAL_LOGS_COMMENT : '') : wording.remarkOn(action, line),
    };
  });
}
