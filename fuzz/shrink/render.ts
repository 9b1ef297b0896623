// Writes the result as a file: comments that say what fails and where, the header lines that the test needs, and the test.

import {
  type Failure,
  ownCodeLines,
  quoted,
  seedText,
  strictnessLines,
  tokensIn,
} from '../../dsl/index.ts';
import {
  type EditionName,
  findRule,
  type Implementation,
  nameOf,
  type Strictness,
  type World,
} from '../../sim/index.ts';
import { actionOf, actionText, type ScenarioLine } from '../scenario/index.ts';
import { draftText, sizeOf } from './draft.ts';
import type { BestDraft } from './search.ts';
import type { Shrunk } from './shrinker.ts';
import type { DraftRunResult } from './target.ts';

/** The settings for the file's header, which are the same for all drafts of a test. */
export interface Header {
  readonly edition: EditionName;
  readonly strictness: Strictness;
  /** Undefined for the built-in Raft. */
  readonly library: Pick<Implementation, 'name' | 'version'> | undefined;
  readonly plantedBug?: string | undefined;
  /** Whether the test should expect its violation. */
  readonly expect: boolean;
}

const COMMENT_WIDTH = 96;
/** Length limits for text that may come from a library: in the file's first comment, and in any other line. */
const SENTENCE_MAX = 600;
const PHRASE_MAX = 200;
const FAILED_ON = '# Failed on ';
const BUILT_IN = 'the built-in Raft';
const WITH_BUG = `${BUILT_IN} with the planted bug `;
const WITH_SERVICE = ' with a service';
const NEEDS_SEED_COMMENT = '# It needs this seed: with some others, the bug did not show.';
const MAY_NEED_SEED_COMMENT =
  '# It may need this seed: shrinking ended before it had tried others.';

/** Prints the best draft as a scenario file, with a comment on how it failed in `ending`. */
export function renderShrunkFile(
  best: BestDraft,
  ending: Omit<DraftRunResult, 'work'> & { readonly world: World },
  header: Header,
): Shrunk {
  const { draft, isFile, sample } = best;
  const { failure } = ending.result;
  const needsSeed = sample?.isReliable !== true;
  const violated = header.expect ? failure?.property?.name.toLowerCase() : undefined;
  const isOnHost = ending.world.setup.service !== undefined && header.library === undefined;
  const before = isFile ? [] : ['plan'];
  const seed = [
    sample === null ? MAY_NEED_SEED_COMMENT : NEEDS_SEED_COMMENT,
    `seed ${seedText(draft.seed)}`,
  ];
  const after = violated === undefined ? [] : [`expect violation of ${violated}`];
  const lines = [
    ...comment(oneLine(failureSentenceOf(ending), SENTENCE_MAX)),
    `${FAILED_ON}${libraryName(header)}${isOnHost ? WITH_SERVICE : ''}`,
    `edition ${header.edition}`,
    `test ${quoted(oneLine(titleOf(failure, ending.failedLine?.text), PHRASE_MAX) || 'Failure')}`,
    ...ownCodeLines(ending.world.setup.service, failure),
    ...strictnessLines(header.strictness),
    ...before,
    ...(needsSeed ? seed : []),
    draftText(draft),
    ...after,
  ];
  return {
    text: `${lines.join('\n')}\n`,
    statements: sizeOf(draft).statements + before.length + Number(needsSeed) + after.length,
    needsSeed,
    failure: failure && { ...failure, events: [] },
  };
}

/**
 * The library that a shrunk file says it has failed on: `NAME VERSION`, as `nameOf` writes it, or `the built-in Raft`.
 * Undefined if the file does not say.
 */
export function libraryNamedInHeader(text: string): string | undefined {
  const lines = text.replaceAll('\r', '\n').split('\n');
  const end = lines.findIndex((line) => tokensIn(line).length > 0);
  // Take the last match, because the failure message above it could contain the same words.
  const line = lines
    .slice(0, end < 0 ? undefined : end)
    .findLast((each) => each.startsWith(FAILED_ON));
  const named = line?.slice(FAILED_ON.length).trim();
  // Leaving out a planted bug is like fixing it, so that is no other library.
  return named?.startsWith(`${BUILT_IN} with `) === true ? BUILT_IN : named;
}

function libraryName({ library, plantedBug }: Header): string {
  if (library !== undefined) return oneLine(nameOf(library), PHRASE_MAX);
  return plantedBug === undefined ? BUILT_IN : oneLine(WITH_BUG + plantedBug, PHRASE_MAX);
}

function titleOf(failure: Failure | undefined, failedLine = ''): string {
  if (failure === undefined) return '';
  const { headline, finding, property } = failure;
  if (headline !== undefined) return headline;
  if (property === undefined) return `Statement failed: ${failedLine.split('\n', 1)[0]}`;
  return findRule(finding?.rule)?.headline ?? `Violation of ${property.name}`;
}

function failureSentenceOf({ result, failedLine }: Omit<DraftRunResult, 'work'>): string {
  const { failure, verdict } = result;
  if (failure === undefined) return 'This fails.';
  // For a stall, say what is still missing. The message would only say that time ran out.
  if (verdict === 'stalled') return `The cluster does not recover: ${failure.observed}.`;
  const message = failure.message.trimEnd().replace(/\.$/, '');
  if (failure.finding?.rule === 'crash') return `${message}.`;
  const name = failure.property?.name;
  if (name !== undefined) return `Violation of ${name}: ${message}.`;
  // `this is false` becomes `one leader is false: there is no leader`.
  const condition = failedLine === undefined ? '' : subjectOf(failedLine);
  const sentence = message.startsWith('this ') ? `${condition}${message.slice(4)}` : message;
  return `${sentence}: ${failure.observed}`;
}

/** The condition that a line asserts or waits for, or else the line without its bound. */
function subjectOf(line: ScenarioLine): string {
  const condition = actionOf(line, 'check', 'eventually', 'tickUntil')?.condition;
  if (condition === undefined) return line.text.split(' within ', 1)[0];
  return actionText({ kind: 'check', isForCore: false, condition }).slice('check '.length);
}

/** Sanitizes untrusted text: removes line breaks and control characters, and cuts it to `most` characters. */
function oneLine(text: string, most: number): string {
  const letters = [...text.replace(/[\s\p{Cc}\p{Cf}\p{Cs}\ufffd]+/gu, ' ').trim()];
  return letters.length > most ? `${letters.slice(0, most - 1).join('')}…` : letters.join('');
}

/** Comment lines of limited width. */
function comment(sentence: string): readonly string[] {
  const lines = ['#'];
  for (const word of sentence.split(' ')) {
    const last = lines.at(-1) ?? '';
    if (last === '#' || last.length + word.length < COMMENT_WIDTH)
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(`# ${word}`);
  }
  return lines;
}
