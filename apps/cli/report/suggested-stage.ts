// What a report says if the Raft seems not to be written as far as it was tested.

import { type StageSuggestion, suggestionText } from '../../../sim/index.ts';
import {
  wrappedWithHangingIndent,
  type Style,
  type TestTargetOptions,
} from '../../../sim/view/index.ts';
import { PROJECT_FILE } from '../../system/project-file.ts';

export interface StageAdvice extends StageSuggestion {
  /** The same command at that stage. */
  readonly command: string;
  /** Whether the adapter is that of a project file. */
  readonly hasProject: boolean;
}

/** One run's suggestion, unless another run of the session has shown that the Raft is further. */
export function unrefuted(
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

/** The sentence before the command. */
export function stageSentence(suggested: StageSuggestion): string {
  return suggestionText(suggested).replace(/^./, (letter) => letter.toUpperCase());
}

/** For the summary. Ends with an empty line. */
export function stageLines(advice: StageAdvice | undefined, style: Style, width: number): string[] {
  if (advice === undefined) return [];
  const keep = `To stay at that stage, set "stage": "${advice.stage}" in ${PROJECT_FILE}.`;
  return [
    ...wrappedWithHangingIndent(stageSentence(advice), width),
    `  ${style.strong(advice.command)}`,
    ...(advice.hasProject ? wrappedWithHangingIndent(keep, width) : []),
    '',
  ];
}

/** For reports that have no sections. */
export function stageSentences(advice: StageAdvice | undefined): string[] {
  return advice === undefined ? [] : [`${suggestionText(advice)} ${advice.command}`];
}
