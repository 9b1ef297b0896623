// A saved failure names in a comment the library on which it failed. If it passes on another
// library, that says nothing about the bug, so the report gets a note.

import type { TestCase, TestResult } from '../../../dsl/index.ts';
import { replayIdInComments } from '../../../dsl/migrations/index.ts';
import { libraryNamedInHeader, wordOf } from '../../../fuzz/index.ts';
import type { Implementation } from '../../../sim/index.ts';
import { raftName } from '../../../sim/view/index.ts';

const BUILT_IN_RAFT_NAME = raftName({}, undefined);

/**
 * The note for a test that was saved as a failure of another library. A different version of the
 * same library gets no note.
 */
export function otherLibraryNote(
  { file, sources }: Pick<TestCase, 'file' | 'sources'>,
  about: Implementation | undefined,
): string | undefined {
  const library = libraryOfSavedFailure(sources.get(file) ?? '');
  if (library === undefined || isNameOfImplementation(library, about)) return undefined;
  return `this failure was saved from ${library}, but ran on ${raftName({}, about)}`;
}

export function withOtherLibraryNote(
  result: TestResult,
  test: TestCase,
  about: Implementation | undefined,
): TestResult {
  const note = otherLibraryNote(test, about);
  return note === undefined ? result : { ...result, notes: [note, ...result.notes] };
}

function libraryOfSavedFailure(text: string): string | undefined {
  const replayId = replayIdInComments(text);
  if (replayId === undefined) return libraryNamedInHeader(text);
  return /:on=([^:]+)/.exec(replayId)?.[1] ?? BUILT_IN_RAFT_NAME;
}

/**
 * Whether `library` names this implementation. `library` has the form `NAME VERSION`, or
 * `NAME-VERSION` if it comes from a replay id.
 */
function isNameOfImplementation(library: string, about: Implementation | undefined): boolean {
  if (about === undefined) return library === BUILT_IN_RAFT_NAME;
  if (library.replace(/ \S+$/, '') === about.name) return true;
  const [word, name] = [wordOf(library), `${wordOf(about.name)}-`];
  if (word === wordOf(raftName({}, about))) return true;
  return word.startsWith(name) && /^v?\d/.test(word.slice(name.length));
}
