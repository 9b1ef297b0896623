// The advice to test at an earlier `--stage`, for a Raft that seems to be only partly implemented.

import { type StageSuggestion, suggestionText } from '../../../../sim/index.ts';
import { wrappedWithHangingIndent, type Style } from '../../../../sim/view/index.ts';
import type { TestTargetOptions } from '../../../command-line/index.ts';
import { PROJECT_FILE_NAME } from '../../../system/files/users-work.ts';

export interface StageAdvice extends StageSuggestion {
  /** The current command line with the suggested `--stage`. */
  readonly command: string;
  /** Whether the adapter comes from a project file, in which the stage can be set. */
  readonly hasProject: boolean;
}

/**
 * Returns the stage that a failed run suggests testing at. Returns undefined if that stage is
 * `elections` but another run has applied a write, which shows that the Raft also replicates.
 */
export function unrefutedStageSuggestion(
  suggested: StageSuggestion | undefined,
  session: { readonly appliedWrite?: boolean | undefined },
): StageSuggestion | undefined {
  return suggested?.stage === 'elections' && session.appliedWrite === true ? undefined : suggested;
}

export function stageAdvice(
  suggested: StageSuggestion | undefined,
  tested: TestTargetOptions,
  commandWith: ((tested: TestTargetOptions) => string) | undefined,
): StageAdvice | undefined {
  if (suggested === undefined || commandWith === undefined) return undefined;
  const command = commandWith({ ...tested, stage: suggested.stage });
  return { ...suggested, command, hasProject: tested.project !== undefined };
}

/** The sentence that suggests an earlier `--stage`, printed above the command to type. */
export function stageSuggestionSentence(suggested: StageSuggestion): string {
  return suggestionText(suggested).replace(/^./, (letter) => letter.toUpperCase());
}

/**
 * Formats the advice to use an earlier `--stage` for the text summary, ending with an empty line.
 */
export function stageAdviceLines(
  advice: StageAdvice | undefined,
  style: Style,
  width: number,
): string[] {
  if (advice === undefined) return [];
  const keep = `To stay at that stage, set "stage": "${advice.stage}" in ${PROJECT_FILE_NAME}.`;
  return [
    ...wrappedWithHangingIndent(stageSuggestionSentence(advice), width),
    `  ${style.strong(advice.command)}`,
    ...(advice.hasProject ? wrappedWithHangingIndent(keep, width) : []),
    '',
  ];
}

/** The advice to use an earlier `--stage` as plain sentences, for reports that have no sections. */
export function stageAdviceSentences(advice: StageAdvice | undefined): string[] {
  return advice === undefined ? [] : [`${suggestionText(advice)} ${advice.command}`];
}
