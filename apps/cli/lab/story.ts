// A finding as data for a student: what happened, which rule that breaks, the scenario, and a timeline with their log.

import { printStatements, type TestCase } from '../../../dsl/index.ts';
import { findRule, labTopicOf } from '../../../sim/index.ts';
import { stacksOf } from '../../../sim/view/index.ts';
import type { Built } from './build.ts';
import type { Finding } from './finding.ts';
import { LOCKING_RULE, pauseStories } from './pauses.ts';
import { CLAIM, SILENT, topicIn } from './observations.ts';
import { type Moment, timelineOf } from './timeline.ts';
import { TOPICS } from './topics.ts';
import { Wording } from './wording.ts';

export interface Story {
  readonly title: string;
  readonly happened: readonly string[];
  /** What must be true, and who says so. */
  readonly rule: string | undefined;
  readonly scenario: readonly { readonly line: string; readonly remark: string }[];
  readonly timeline: readonly Moment[];
  /** Where the student's code was as it broke the rule. Absent if that is unknown, or if `happened` says it. */
  readonly stacks?: readonly { readonly title: string; readonly frames: readonly string[] }[];
}

const OTHER_TITLES: Readonly<Record<string, string>> = {
  [SILENT]: 'The adapter did not answer in time',
  'not-run': 'Whitewater could not run a scenario',
  [CLAIM]: 'A test of the suite fails',
};

export function titleOf(key: string): string {
  const topic = topicIn(key);
  if (topic in TOPICS) return TOPICS[topic].title;
  return OTHER_TITLES[topic] ?? `The rule ${topic} is broken`;
}

/** `most`: see `timelineOf`. */
export function storyOf(finding: Finding, built: Built, most: number): Story {
  const { key, topic, place, scenario, result, hiddenBy } = finding;
  const wording = new Wording(built, scenario?.test ?? finding.hidingTest);
  const general = findRule(topic);
  const stacks = stacksOf({ stacks: finding.wasTolerated ? [] : result.failure?.stacks }).map(
    ({ title, tick = 0, frames }) => ({
      title: `${title} at ${wording.ms(tick)}`,
      // The builder has given the student's package this name.
      frames: frames.map((frame) => frame.replace(/^at course\./, 'at ')),
    }),
  );
  return {
    title: `${titleOf(key)}${place === undefined ? '' : ` (${place})`}`,
    happened: [
      ...whatHappened(finding, wording),
      ...pauseStories(result.failure?.events ?? [], wording),
      ...(finding.needsPause === true ? [LOCKING_RULE] : []),
      ...(hiddenBy === undefined
        ? []
        : [`It has no scenario, because “${titleOf(hiddenBy)}” comes first in the same run`]),
    ],
    rule:
      topic in TOPICS
        ? TOPICS[topic].rule
        : general && wording.sentence(`${general.says} (${general.source})`),
    scenario: scenario === undefined ? [] : linesOf(scenario.test, wording),
    timeline: timelineOf(result, wording, most),
    ...(stacks.length > 0 && { stacks }),
  };
}

function whatHappened(
  { message, result, rule, topic, wasTolerated }: Finding,
  wording: Wording,
): string[] {
  const { failure, verdict, test } = result;
  // The adapter's sentences quote the student's code.
  if (rule === 'crash') return [message];
  if (failure === undefined || wasTolerated) return [wording.sentence(message)];
  const { observed, why, statement } = failure;
  if (topic === CLAIM)
    return [`In “${test}”, \`${statement}\` is not true: ${wording.sentence(observed)}`];
  if (verdict !== 'stalled') return [wording.sentence(message)];
  // The other topics of a stall say themselves who does what.
  const details = labTopicOf([rule ?? '']) === topic ? why.slice(0, 1) : [];
  return [`${message}: ${observed}`, ...details].map((text) => wording.sentence(text));
}

const LOGS = 'the terms of the entries that each server has saved';
const ROUNDS = 'the bug needs luck, so this tries again until it shows';

function linesOf(
  { cluster, clusterSpan, statements }: TestCase,
  wording: Wording,
): Story['scenario'] {
  const hasLogs = cluster.options.some(({ kind }) => kind === 'logs');
  return [{ action: cluster, span: clusterSpan }, ...statements].flatMap((statement) => {
    const lines = printStatements([statement]);
    const { action } = statement;
    if (action !== cluster && lines.length > 1)
      return lines.map((line, at) => ({
        line,
        remark: at === 0 && action.kind === 'repeat' ? ROUNDS : '',
      }));
    const line = lines.join('; ');
    return {
      line,
      remark: action === cluster ? (hasLogs ? LOGS : '') : wording.remarkOn(action, line),
    };
  });
}
