// Failures as errors: the message is the report, and the stack points into the scenario file.

import { resolve } from 'node:path';
import type { TestCase, TestResult } from '../../dsl/index.ts';
import { defuseCiCommands } from '../../apps/system/common/inert.ts';
import {
  failureSections,
  grouped,
  withoutControlCharacters,
  withoutStack,
} from '../../sim/view/index.ts';
import { nextCommands, type Replay } from '../../apps/command-line/index.ts';

/** Columns at which messages are wrapped. */
const COLUMNS = 100;

/** A place in a scenario file. Both numbers are from 1. */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** An error that points into scenario files. The paths of the places are relative to `folder`. */
export function errorAt(
  name: string,
  text: string,
  places: readonly Place[],
  folder: string,
): Error {
  const message = defuseCiCommands(text);
  const error = new Error(message);
  error.name = name;
  const frames = places.map(
    ({ file, line, column }) => `    at ${resolve(folder, file)}:${line}:${column}`,
  );
  error.stack = [...`${name}: ${message}`.split('\n').map(noFrame), ...frames].join('\n');
  return error;
}

/** Keeps a line of a message from looking like a frame of the stack. */
function noFrame(line: string): string {
  return line.replace(/^(\s*)at /, '$1· at ');
}

/** The error of a test that did not pass. */
export function failureError(
  result: TestResult,
  test: TestCase,
  replay: Replay,
  folder: string,
): Error {
  const { failure, verdict, seed, ticks, hash } = result;
  const sections = [
    [
      `${verdict}: ${withoutControlCharacters(failure?.cause?.sentence ?? withoutStack(failure?.message ?? 'the run was interrupted'))}`,
    ],
    ...(failure === undefined ? [] : failureSections(failure, { columns: COLUMNS })),
    [`seed ${withoutControlCharacters(seed)}, ${grouped(ticks)} ticks, hash ${hash}`],
    nextCommands(replay, failure),
  ];
  const message = sections.map((lines) => lines.join('\n')).join('\n\n');
  return errorAt('RaftFailure', message, placesOf(result, test), folder);
}

/** The failing statement; if that is in another file, also the test. */
function placesOf({ failure }: TestResult, test: TestCase): Place[] {
  const own = { file: test.file, line: test.line, column: 1 };
  if (failure === undefined) return [own];
  const { file, span } = failure;
  const place = { file, line: span.line, column: span.column };
  return file === test.file ? [place] : [place, own];
}
