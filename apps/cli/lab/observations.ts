// What one run has shown: its failure, and the rules that it went on past.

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

export interface Observation {
  /** The same for all observations of one mistake: the topic, and after `_` its place in the student's code. */
  readonly key: string;
  /** What it is grouped and ranked by. */
  readonly symptom: Symptom;
  /** Of `TOPICS`, or else the code of the rule. */
  readonly topic: string;
  /** A `warning` cannot lose data, and does not fail the command. An `error` is Whitewater's own. */
  readonly level: 'bug' | 'warning' | 'error';
  /** The simulator's rule, if one broke. */
  readonly rule: string | undefined;
  readonly message: string;
  /** Such as `raft.go:123`. */
  readonly place?: string | undefined;
  /** Whether the run went on. */
  readonly wasTolerated: boolean;
}

/** The topic of a run in which the adapter did not answer in time. */
export const SILENT = 'no-answer';
/** The topic of a line of the suite that says what must be true, and is not. */
export const CLAIM = 'suite-test';

export function observationsIn(result: TestResult): Observation[] {
  const { failure, warnings = [] } = result;
  const all = [
    ...(failure === undefined ? [] : ofFailure(result, failure)),
    ...warnings.flatMap(ofWarning),
  ];
  return all.filter(({ key }, at) => all.findIndex((other) => other.key === key) === at);
}

/** A line of the suite that says what must never be, and has failed. */
export function failedClaim(result: TestResult, { message }: Failure): Observation {
  const plain = { symptom: symptomOf(result), rule: undefined, message, wasTolerated: false };
  return { ...plain, key: CLAIM, topic: CLAIM, level: 'bug' };
}

/** `settle` lets no time pass, so it never ends if a leader retries at once while its follower waits for a timer. */
export const NEVER_SETTLES = 'endless-exchange';

/** A fact of the rules about leaders: the server only sends what a leader does. */
const NOT_LEADING = 'sender-does-not-lead';

function ofFailure(result: TestResult, failure: Failure): Observation[] {
  const { verdict } = result;
  // Such a line says how to get into a state, which need not be possible. For the suite, see `failedClaim`.
  if (verdict === 'failed') return [];
  const { finding, message, property, panic } = failure;
  const plain = { symptom: symptomOf(result), rule: undefined, message, wasTolerated: false };
  if (property === undefined || finding === undefined) {
    const topic = verdict === 'stalled' ? SILENT : 'not-run';
    return [{ ...plain, key: topic, topic, level: 'error' }];
  }
  const { rule, facts } = finding;
  const { kind = rule, place } = panic ?? {};
  const said = panic?.kind === undefined ? message : panic.message;
  const topic =
    labTopicOf([...(verdict === 'stalled' || facts.includes(NOT_LEADING) ? facts : []), kind]) ??
    rule;
  const key = place === undefined ? topic : `${topic}_${slug(place.replace('.go', ''))}`;
  const isMild =
    rule === NEVER_SETTLES || (failure.evidence === 'convention' && !guardsSafety(rule));
  const level = isMild ? 'warning' : 'bug';
  return [{ ...plain, key, topic, level, rule, message: said, place }];
}

/** A mild rule without a topic is about what the course does not ask for, such as prompt answers to clients. */
function ofWarning(warning: RuleWarning): Observation[] {
  const { rule, message, guardsSafety } = warning;
  const topic = labTopicOf([rule]) ?? (guardsSafety ? rule : undefined);
  if (topic === undefined || (!guardsSafety && findRule(rule)?.evidence === 'outcome')) return [];
  const level = guardsSafety ? 'bug' : 'warning';
  const symptom = symptomOfWarning(warning);
  return [{ key: topic, symptom, topic, level, rule, message, wasTolerated: true }];
}

/** As if the rule had ended the run. A warning has no facts. */
function symptomOfWarning({ property, rule, evidence, message }: RuleWarning): Symptom {
  return {
    verdict: 'violated',
    level: property === 'statement' ? 'expectation' : levelOf(property, rule),
    evidence,
    finding: { property, rule, facts: [], after: [] },
    signature: signatureOf(property, message),
  };
}

function guardsSafety(code: string): boolean {
  const rule = findRule(code);
  return rule?.evidence !== 'convention' || rule.guardsSafety === true;
}

function slug(text: string): string {
  return (text.toLowerCase().match(/[a-z\d]+/g) ?? []).join('-').slice(0, 80);
}

/** The topic in a key. */
export function topicIn(key: string): string {
  return key.split('_')[0];
}
