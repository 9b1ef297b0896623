// Options of the plugin. They are checked when vitest starts, before any test runs.

import { limitProblems, type Limits, strictnessProblems } from '../../dsl/index.ts';
import {
  type EditionName,
  normalizeEditionName,
  editionProblems,
  type Strictness,
} from '../../sim/index.ts';
import { DEFAULT_PAGES_FOLDER } from '../../apps/system/page/write.ts';

/** Options of `whitewater()`. */
export interface WhitewaterOptions extends Strictness {
  /** The adapter of the Raft to test: a program with its arguments, as for `--adapter`. Default: that of the project file, or else the built-in Raft. */
  readonly adapter?: string;
  /** Tests the built-in Raft, whatever the project file names. */
  readonly builtIn?: boolean;
  /** The seed of tests without a `seed` line: a number or any word. Default 1. */
  readonly seed?: number | string;
  /** The edition that draws `run random` in tests without an `edition` line. Default: the project's, or else the newest. */
  readonly edition?: EditionName;
  /** Globs of the test files, relative to the project's root. Default: all `.raft` files. Those in `whitewater-out` count only if a glob names that folder. */
  readonly include?: readonly string[];
  /** How large a file can be, and how long a test can run. */
  readonly limits?: Partial<Limits>;
  /** The folder for the page of each failure, or false for none. Default `whitewater-out/pages`. */
  readonly html?: string | false;
}

/** The options with their defaults. */
export interface CheckedOptions extends Strictness {
  readonly adapter?: string | undefined;
  readonly builtIn: boolean;
  readonly seed: string;
  readonly edition?: EditionName | undefined;
  readonly include: readonly string[];
  readonly limits: Partial<Limits>;
  readonly html: string | undefined;
}

/** Fills in defaults. Errors: throws an `Error` that names every wrong option. */
export function checkOptions(options: WhitewaterOptions): CheckedOptions {
  const {
    adapter,
    builtIn = false,
    seed = 1,
    edition: givenEdition,
    include = ['**/*.raft'],
    limits = {},
    html = DEFAULT_PAGES_FOLDER,
    failOn,
    waive,
    stage,
    ...others
  } = options;
  const edition = normalizeEditionName(givenEdition);
  const mistakes = [
    ...(adapter === undefined || (typeof adapter === 'string' && adapter.trim() !== '')
      ? []
      : ['adapter must be a command, such as "node adapter.js"']),
    ...(typeof builtIn === 'boolean' ? [] : ['builtIn must be true or false']),
    ...(builtIn && adapter !== undefined ? ['give either adapter or builtIn'] : []),
    ...seedMistakes(seed),
    ...editionProblems(edition),
    ...strictnessProblems(options),
    ...includeMistakes(include),
    ...limitProblems(limits),
    ...(html === false || (typeof html === 'string' && html !== '')
      ? []
      : ['html must be a folder, such as "pages", or false']),
    ...Object.keys(others).map(
      (name) =>
        `there is no option ${name}; use adapter, builtIn, seed, include, limits, html, edition, stage, failOn, waive`,
    ),
  ];
  if (mistakes.length === 0)
    return {
      adapter,
      builtIn,
      seed: String(seed),
      edition,
      include,
      limits,
      html: html || undefined,
      failOn,
      waive,
      stage,
    };
  throw new Error(`whitewater() in the configuration of vitest: ${mistakes.join('; ')}`);
}

function seedMistakes(seed: unknown): string[] {
  const isWord = typeof seed === 'string' && seed.trim() !== '' && !/^-(?![0-9]+$)/.test(seed);
  if (isWord && seed.toLowerCase() === 'random') {
    return ['seed cannot be "random", because runs could not be repeated; use a number or a word'];
  }
  if (isWord || Number.isSafeInteger(seed)) return [];
  return [`seed must be a whole number or a word (got ${String(seed)})`];
}

function includeMistakes(include: unknown): string[] {
  const isList = Array.isArray(include) && include.every((glob) => typeof glob === 'string');
  return isList ? [] : ['include must be a list of globs, such as ["scenarios/**/*.raft"]'];
}
