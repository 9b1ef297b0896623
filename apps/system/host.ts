// Everything of the surroundings that commands may touch, as one object, so that tests can bring their own.

import type { Change } from './code/checksums.ts';
import type { Decode, FileText } from './files/read.ts';

/** One output of the command. */
export interface Output {
  /** Writes a text, in which no line is a command to a CI system afterwards. */
  write(text: string): void;
  /** Writes a text unchanged: our own commands to a CI system, or the content of a file. */
  readonly writeCommand?: (text: string) => void;
  /** Resolves when there is room for more, at once when there is, or when the command is interrupted. */
  ready(): Promise<void>;
  /** Whether a person looks at it. */
  readonly terminal: boolean;
  /** Letters a line; 80 when unknown. */
  readonly columns: number;
  /** How many colours it takes: 0 none, 1 sixteen, 2 and 3 more. */
  readonly colours: ColourLevel;
}

/** Writes an object, or several, one per line. */
export function writeJson(out: Output, objects: object | readonly object[]): void {
  const lines = [objects].flat();
  if (lines.length > 0) out.write(lines.map((object) => `${JSON.stringify(object)}\n`).join(''));
}

/** Letters that a line of an output may have: a terminal's, and any number in a pipe or a file. */
export function lineWidth({ terminal, columns }: Output): number {
  return terminal ? columns : Infinity;
}

/** Where sentences are wrapped: a pipe or a file gets lines that people can read, too. */
export function sentenceWidth({ terminal, columns }: Output): number {
  return terminal ? columns : 100;
}

export type ColourLevel = 0 | 1 | 2 | 3;

/** Where a command runs. */
export interface Host {
  /** Absolute path of the current folder. */
  readonly folder: string;
  /** Absolute path by which the command was started. Without it, reports call it `whitewater`. */
  readonly script?: string;
  /** Whether plain `npm start` started the command, whose report must then fit one screen. */
  readonly isNpmStart?: boolean;
  /** In a job of GitHub Actions, the absolute path of its repository. */
  readonly workspace?: string | undefined;
  /** In such a job, how many bytes the summary of the step has so far. */
  readonly summaryBytes?: () => number;
  /** When the command was started, as by `Date.now()`. A build that began later has today's code. */
  readonly startedMs?: number | undefined;
  /** The files of the code under test that have changed since the command began. Undefined if none has. */
  readonly codeChanged?: (() => readonly Change[] | undefined) | undefined;
  readonly out: Output;
  readonly err: Output;
  /** Aborted when the user wants the command to end, or when its output can no longer be written. */
  readonly interrupted: AbortSignal;
  /** Milliseconds since some moment, for what is said about speed and progress. Never decides what a run does. */
  now(): number;
  /** Asks a question, and resolves to whether the answer is yes. Without a terminal, it is no. */
  readonly confirm?: (question: string) => Promise<boolean>;
  /** Reads all of standard input, which may have at most so many bytes. */
  readInput(bytesMax: number, decode?: Decode): Promise<FileText>;
}

/** Lets signals and other events be handled; long work calls it every few milliseconds. */
export function breathe(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
