// Strictness (`failOn`, `waive` and `stage`) decides which violations fail a test. This file merges and
// validates the values from the options, the test's header lines and the adapter.

import {
  atStage,
  type EvidenceKind,
  type Stage,
  failOnProblem,
  findRule,
  type Implementation,
  isEarlierStage,
  isStage,
  RULES,
  STAGES,
  type Strictness,
  waiverProblem,
} from '../../sim/index.ts';
import { type Hint, spellingHint } from '../syntax/diagnostics.ts';

/**
 * Merges two settings: `first.failOn` wins, the waivers add up, and the earlier stage applies. Omits empty
 * fields.
 */
export function mergeStrictness(first: Strictness, second: Strictness = {}): Strictness {
  const failOn = first.failOn ?? second.failOn;
  const waive = [...new Set([...(first.waive ?? []), ...(second.waive ?? [])])].sort();
  const { stage } = isEarlierStage(second.stage, first.stage) ? second : first;
  return {
    ...(failOn !== undefined && { failOn }),
    ...(waive.length > 0 && { waive }),
    ...(stage !== undefined && { stage }),
  };
}

/** The weakest evidence that fails unless the user chooses. */
export function defaultFailOn(
  about: Implementation | undefined,
  stage: Stage | undefined,
): EvidenceKind {
  return (about && atStage(about, stage).failOn) ?? 'convention';
}

/**
 * The settings that a saved run needs to replay with the same verdict. Omits `convention` where it is the
 * default.
 */
export function recordedStrictness(given: Strictness, about?: Implementation): Strictness {
  const usual = defaultFailOn(about, given.stage);
  const { failOn = usual, waive, stage } = given;
  const isPlain = failOn === 'convention' && usual === 'convention';
  return mergeStrictness({ failOn: isPlain ? undefined : failOn, waive, stage });
}

/** Prints the settings as header lines of a scenario. */
export function strictnessLines({ failOn, waive = [], stage }: Strictness): string[] {
  return [
    ...(stage === undefined ? [] : [`stage ${stage}`]),
    ...(failOn === undefined ? [] : [`fail on ${failOn}`]),
    ...waive.map((rule) => `waive ${rule}`),
  ];
}

/** Why a rule cannot be waived, and what to do instead. Undefined if it can. */
export function waiverMistake(code: string): { message: string; hint: Hint } | undefined {
  const message = waiverProblem(code);
  if (message === undefined) return undefined;
  if (findRule(code) !== undefined) {
    const text = 'to accept the failure until it is fixed, list it in the file of --known';
    return { message, hint: { text, replacements: [] } };
  }
  const codes = RULES.map((rule) => rule.code);
  const ofProperty = RULES.filter(
    (rule) => rule.property === code && waiverProblem(rule.code) === undefined,
  ).map((rule) => rule.code);
  if (ofProperty.length > 0) {
    const text = `that is a property; name one of its rules: ${ofProperty.join(', ')}`;
    return { message, hint: { text, replacements: [] } };
  }
  const text = 'a failure names its rule, and `run --coverage` lists all rules';
  return {
    message,
    hint: spellingHint(code.replace(/.*\//, ''), codes) ?? { text, replacements: [] },
  };
}

/** Why a value is no stage, and what to write instead. Undefined if it is one, or if none is given. */
export function stageMistake(value: unknown): { message: string; hints: string[] } | undefined {
  if (value === undefined || isStage(value)) return undefined;
  const meant = typeof value === 'string' ? spellingHint(value, [...STAGES])?.text : undefined;
  const all = `the stages are ${STAGES.join(', ')}; a complete Raft needs none`;
  return {
    message: `there is no stage ${JSON.stringify(value)}`,
    hints: meant === undefined ? [all] : [meant, all],
  };
}

/** What is wrong with the `failOn`, `waive` and `stage` that a program has passed, each with what to do. */
export function strictnessProblems({
  failOn,
  waive = [],
  stage,
}: {
  failOn?: unknown;
  waive?: unknown;
  stage?: unknown;
}): string[] {
  const isList = Array.isArray(waive) && waive.every((rule) => typeof rule === 'string');
  const mistakes = isList ? waive.flatMap((rule) => waiverMistake(rule) ?? []) : [];
  return [
    ...[failOnProblem(failOn) ?? []].flat(),
    ...(isList ? [] : ["waive must be a list of rules, such as ['candidate-stays']"]),
    ...mistakes.map(({ message, hint }) => `waive: ${message} (${hint.text})`),
    ...[stageMistake(stage) ?? []].flat().map(({ message, hints }) => `${message} (${hints[0]})`),
  ];
}
