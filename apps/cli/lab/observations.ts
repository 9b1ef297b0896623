// Extracts the problems that one run of `lab` shows: its failure, and the rule violations that did
// not end the run.

import type { Failure, TestResult } from '../../../dsl/index.ts';
import {
  findRule,
  levelOf,
  type RuleWarning,
  signatureOf,
  type Symptom,
  symptomOf,
  labTopicOf,
} from '../../../sim/index.ts';

export interface RunProblem {
  /**
   * Identifies the student's mistake: the `topic` field, followed by `_` and the failure's file and
   * line in the student's code if they are known.
   */
  readonly key: string;
  /** The problem's level, evidence and signature, by which problems are grouped and ranked. */
  readonly symptom: Symptom;
  /**
   * The broken rule as the course words it: a key of `COURSE_RULES_BY_TOPIC`, or else the
   * simulator's rule code.
   */
  readonly topic: string;
  /**
   * A `warning` cannot lose data, and does not fail the command. An `error` means that Whitewater
   * could not complete the run.
   */
  readonly level: 'bug' | 'warning' | 'error';
  /** The code of the simulator's rule that was violated, if any. */
  readonly rule: string | undefined;
  readonly message: string;
  /** The place in the student's code, such as `raft.go:123`. */
  readonly place?: string | undefined;
  /** Whether the run continued after the violation. */
  readonly wasTolerated: boolean;
}

/** The `RunProblem.topic` for a run in which the adapter did not answer in time. */
export const ADAPTER_TIMEOUT_TOPIC = 'no-answer';
/** The `RunProblem.topic` for a failed assertion in a test of the suite. */
export const SUITE_ASSERTION_TOPIC = 'suite-test';

export function problemsInRun(result: TestResult): RunProblem[] {
  const { failure, warnings = [] } = result;
  const all = [
    ...(failure === undefined ? [] : problemsOfFailure(result, failure)),
    ...warnings.flatMap(problemsOfWarning),
  ];
  return all.filter(({ key }, at) => all.findIndex((other) => other.key === key) === at);
}

/** Describes a failed assertion in a test of the suite as a problem for `lab` to report. */
export function failedSuiteAssertion(result: TestResult, { message }: Failure): RunProblem {
  const plain = { symptom: symptomOf(result), rule: undefined, message, wasTolerated: false };
  return { ...plain, key: SUITE_ASSERTION_TOPIC, topic: SUITE_ASSERTION_TOPIC, level: 'bug' };
}

/**
 * The rule that fails if the statement `settle` never ends. `settle` delivers messages without
 * letting time pass, so it loops if a leader retries at once while its follower waits for a timer.
 */
export const MESSAGE_LIVELOCK_RULE = 'endless-exchange';

/** Marks a failure in which a server sends a leader's messages although it is not the leader. */
const SENDER_NOT_LEADER_FACT = 'sender-does-not-lead';

function problemsOfFailure(result: TestResult, failure: Failure): RunProblem[] {
  const { verdict } = result;
  // A failed statement is not reported as a bug: it usually only sets up a state, which this Raft
  // may never reach. `LabSearch.countTest` handles the failed assertions of the suite.
  if (verdict === 'failed') return [];
  const { finding, message, property, panic } = failure;
  const plain = { symptom: symptomOf(result), rule: undefined, message, wasTolerated: false };
  if (property === undefined || finding === undefined) {
    const topic = verdict === 'stalled' ? ADAPTER_TIMEOUT_TOPIC : 'not-run';
    return [{ ...plain, key: topic, topic, level: 'error' }];
  }
  const { rule, facts } = finding;
  const { kind = rule, place } = panic ?? {};
  const said = panic?.kind === undefined ? message : panic.message;
  const topic =
    labTopicOf([
      ...(verdict === 'stalled' || facts.includes(SENDER_NOT_LEADER_FACT) ? facts : []),
      kind,
    ]) ?? rule;
  const key = place === undefined ? topic : `${topic}_${slugify(place.replace('.go', ''))}`;
  const isMild =
    rule === MESSAGE_LIVELOCK_RULE ||
    (failure.evidence === 'convention' && !ruleGuardsSafety(rule));
  const level = isMild ? 'warning' : 'bug';
  return [{ ...plain, key, topic, level, rule, message: said, place }];
}

/**
 * Converts a violation that did not end the run into a problem for `lab` to report. A rule that
 * does not guard safety is ignored if the course has no matching rule, or if its evidence is
 * `outcome`: the course does not require such things as prompt answers to clients.
 */
function problemsOfWarning(warning: RuleWarning): RunProblem[] {
  const { rule, message } = warning;
  const guardsSafety = warning.guardsSafety || findRule(rule)?.paperReliesOnIt === true;
  const topic = labTopicOf([rule]) ?? (guardsSafety ? rule : undefined);
  if (topic === undefined || (!guardsSafety && findRule(rule)?.evidence === 'outcome')) return [];
  const level = guardsSafety ? 'bug' : 'warning';
  const symptom = symptomOfWarning(warning);
  return [{ key: topic, symptom, topic, level, rule, message, wasTolerated: true }];
}

/**
 * Describes a rule's warning as if it had failed the run, so that it can be grouped and ranked with
 * failures. The list of facts is empty, because a warning has none.
 */
function symptomOfWarning({ property, rule, evidence, message }: RuleWarning): Symptom {
  return {
    verdict: 'violated',
    level: property === 'statement' ? 'expectation' : levelOf(property, rule),
    evidence,
    finding: { property, rule, facts: [], after: [] },
    signature: signatureOf(property, message),
  };
}

function ruleGuardsSafety(code: string): boolean {
  const rule = findRule(code);
  return rule?.evidence !== 'convention' || rule.paperReliesOnIt === true;
}

function slugify(text: string): string {
  return (text.toLowerCase().match(/[a-z\d]+/g) ?? []).join('-').slice(0, 80);
}

/**
 * Returns the part of a `RunProblem.key` that names the broken rule, without the location in the
 * student's code.
 */
export function topicOfProblemKey(key: string): string {
  return key.split('_')[0];
}
