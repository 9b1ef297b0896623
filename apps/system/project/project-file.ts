// whitewater.config.json, in which a project names its Raft or its service once. The file names programs to run,
// so it is read only from the current folder, and only by a command that the user typed.

import { existsSync, lstatSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { nearest } from '../../../dsl/index.ts';
import { editionOfVersion } from '../../../dsl/migrations/index.ts';
import {
  EDITION_NAMES,
  type EditionName,
  normalizeEditionName,
  editionProblems,
  isEdition,
  NEWEST_EDITION,
  STAGES,
} from '../../../sim/index.ts';
import type { Project } from '../../command-line/index.ts';
import { UsageError } from '../common/exit.ts';
import { parseJson } from '../files/json.ts';
import { readText } from '../files/read.ts';
import { PROJECT_FILE_NAME } from '../files/users-work.ts';

/** Each key of the project file, with an example value that error messages show. */
const EXAMPLE_VALUES_BY_KEY = {
  adapter: '"./my-adapter --flag"',
  service: '"./service.mjs"',
  machine: '"./bin/machine"',
  build: '"make adapter"',
  sources: '["src/**/*.c", "Makefile"]',
  edition: `"${NEWEST_EDITION}"`,
  stage: `"${STAGES[0]}"`,
  known: '"known.json"',
};
type ProjectFileKey = keyof typeof EXAMPLE_VALUES_BY_KEY;
const PROJECT_FILE_KEYS = Object.keys(EXAMPLE_VALUES_BY_KEY) as readonly ProjectFileKey[];

const PROJECT_FILE_EXAMPLE_HINT = 'the file looks like this: { "adapter": "./my-adapter" }';

/**
 * Whether a folder has a project file. A dangling symbolic link counts, because ignoring the link
 * would silently test the built-in Raft.
 */
export function hasProjectFile(folder: string): boolean {
  return lstatSync(join(folder, PROJECT_FILE_NAME), { throwIfNoEntry: false }) !== undefined;
}

/** The text of a project file, with one line for each key. */
export function projectFileText(
  values: Readonly<Partial<Record<ProjectFileKey, string | readonly string[] | undefined>>>,
): string {
  const lines = PROJECT_FILE_KEYS.flatMap((key) => {
    const json = JSON.stringify(values[key], null, 1) as string | undefined;
    return json === undefined
      ? []
      : `  "${key}": ${json.replace(/(,?)\n */g, (_, comma: string) => comma && ', ')}`;
  });
  return `{\n${lines.join(',\n')}\n}\n`;
}

/**
 * Reads the project file. With `needsKnown`, its list of known bugs must exist. Errors: a
 * `UsageError` with the line number.
 */
export function readProjectFile(folder: string, needsKnown: boolean): Project {
  const read = readText(join(folder, PROJECT_FILE_NAME), PROJECT_FILE_NAME);
  if (!read.ok) throw new UsageError(read.problem, PROJECT_FILE_EXAMPLE_HINT);
  const value = parseProjectJson(read.text);
  const found = new Map<ProjectFileKey, ProjectFileEntry>();
  for (const { name, line, itemLines } of keyLocationsIn(read.text)) {
    const key = PROJECT_FILE_KEYS.find((one) => one === name);
    if (key === undefined) {
      const hint = `the keys are ${PROJECT_FILE_KEYS.join(', ')}; give other options on the command line`;
      throw projectFileError(
        line,
        `there is no key ${JSON.stringify(name)}`,
        ...didYouMeanHints(name, PROJECT_FILE_KEYS),
        hint,
      );
    }
    if (found.has(key))
      throw projectFileError(line, `"${key}" is there twice`, 'delete one of them');
    found.set(key, { key, value: value[key], line, itemLines });
  }
  const optional = <Value>(
    key: ProjectFileKey,
    valueOf: (entry: ProjectFileEntry) => Value,
  ): Value | undefined => {
    const entry = found.get(key);
    return entry && valueOf(entry);
  };

  const [adapter, known] = [
    optional('adapter', parseStringEntry),
    optional('known', parseStringEntry),
  ];
  const machine = optional('machine', parseStringEntry);
  if (machine !== undefined && found.has('service'))
    throw projectFileError(
      machine.line,
      'a project has "machine" or "service"',
      'delete one of them',
    );
  const service = machine ?? optional('service', parseStringEntry);
  const tested = adapter ?? service;
  if (tested === undefined) {
    const hint = `to test a service instead, ${exampleValueHint('service')}`;
    throw projectFileError(1, '"adapter" is missing', PROJECT_FILE_EXAMPLE_HINT, hint);
  }
  const ofRafts = (['adapter', 'stage'] as const).flatMap((key) => found.get(key) ?? []).at(0);
  if (service !== undefined && ofRafts !== undefined) {
    const message = `a service runs on the built-in Raft, so its project has no "${ofRafts.key}"`;
    throw projectFileError(
      ofRafts.line,
      message,
      `delete that key, or "${machine ? 'machine' : 'service'}"`,
    );
  }
  if (needsKnown && known !== undefined && !existsSync(resolve(folder, known.value))) {
    const hint = 'correct the name, or create the list: add --update-known to `suite` or `fuzz`';
    throw projectFileError(known.line, `there is no file ${known.value}`, hint);
  }
  return {
    adapter: adapter?.value,
    ...(service && { service: service.value }),
    ...(machine && { isProgram: true }),
    known: known?.value,
    line: tested.line,
    build: optional('build', parseStringEntry),
    sources: optional('sources', parseSourcesEntry),
    edition: optional('edition', parseEditionEntry),
    stage: optional('stage', parseStageEntry),
  };
}

/**
 * Reads only the edition of a project file. Mistakes in a file that names no edition are ignored.
 * Errors: a `UsageError` that names the file as `shown`.
 */
export function readProjectEdition(folder: string, shown: string): EditionName | undefined {
  const read = readText(join(folder, PROJECT_FILE_NAME), shown);
  if (!read.ok || !read.text.includes('"edition"')) return undefined;
  try {
    const { edition: value } = parseProjectJson(read.text);
    const place = keyLocationsIn(read.text).findLast(({ name }) => name === 'edition');
    return place && parseEditionEntry({ ...place, key: 'edition', value })?.value;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(shown + error.message.slice(PROJECT_FILE_NAME.length), ...error.hint);
  }
}

function parseProjectJson(text: string): Readonly<Record<string, unknown>> {
  const parsed = parseJson(text);
  if (!parsed.ok) {
    const hint =
      'correct that line: JSON takes double quotes, no comments, and \\\\ for a backslash';
    throw projectFileError(
      parsed.line,
      `this is not JSON: ${parsed.problem}`,
      hint,
      PROJECT_FILE_EXAMPLE_HINT,
    );
  }
  const { value } = parsed;
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw projectFileError(1, 'this is not a JSON object', PROJECT_FILE_EXAMPLE_HINT);
  return value as Record<string, unknown>;
}

/**
 * Where a key is in the project file: its line number and, if its value is a list, the line number
 * of each string in the list.
 */
interface KeyLocation {
  readonly name: string;
  readonly line: number;
  readonly itemLines: number[];
}

interface ProjectFileEntry extends Omit<KeyLocation, 'name'> {
  readonly key: ProjectFileKey;
  readonly value: unknown;
}

/** The keys of a valid JSON object in order, including duplicates. */
function keyLocationsIn(json: string): readonly KeyLocation[] {
  const places: KeyLocation[] = [];
  let [depth, line] = [0, 1];
  for (const [token, text, colon] of json.matchAll(
    /("(?:[^"\\]|\\.)*")(?=\s*(:?))|[[\]{}]|\r\n?|\n/g,
  )) {
    if ('[{'.includes(token)) depth++;
    else if (']}'.includes(token)) depth--;
    else if (!token.startsWith('"')) line++;
    else if (depth > 1) places.at(-1)?.itemLines.push(line);
    else if (colon === ':') places.push({ name: JSON.parse(text) as string, line, itemLines: [] });
  }
  return places;
}

function isNonBlankString(value: unknown): value is string {
  return typeof value === 'string' && value.trim() !== '' && !value.includes('\0');
}

function parseStringEntry({ key, value, line }: ProjectFileEntry): {
  readonly value: string;
  readonly line: number;
} {
  if (isNonBlankString(value)) return { value, line };
  const isUnset =
    !['adapter', 'service', 'machine'].includes(key) && (value === null || value === '');
  const hint = isUnset ? `delete that key, or ${exampleValueHint(key)}` : exampleValueHint(key);
  throw projectFileError(line, `"${key}" must be one string that is not empty`, hint);
}

function parseSourcesEntry({ key, value, line, itemLines }: ProjectFileEntry): Project['sources'] {
  if (Array.isArray(value) && value.length > 0 && value.every(isNonBlankString))
    return value.map((pattern, at) => ({ value: pattern, line: itemLines[at] }));
  const hint = exampleValueHint(key, isNonBlankString(value) ? JSON.stringify([value]) : undefined);
  throw projectFileError(
    line,
    `"${key}" must be a list of one or more patterns, each a string`,
    hint,
  );
}

function parseEditionEntry(entry: ProjectFileEntry): Project['edition'] {
  const meant = normalizeEditionName(entry.value);
  if (isEdition(meant)) return { value: meant, line: entry.line };
  // An edition must be a string, because JSON reads the number 0.10 as 0.1.
  if (typeof entry.value === 'number') {
    const name = String(entry.value);
    const hint = exampleValueHint('edition', isEdition(name) ? `"${name}"` : undefined);
    throw projectFileError(entry.line, '"edition" must be a string, not a number', hint);
  }
  const { value, line } = parseStringEntry(entry);
  if (isEdition(value)) return { value, line };
  const [problem] = editionProblems(value);
  if (problem.includes('needs Whitewater'))
    throw projectFileError(line, problem, 'upgrade Whitewater');
  const version = /\d+\.\d+/.exec(value)?.[0];
  const likely = version === undefined ? nearest(value, EDITION_NAMES) : editionOfVersion(version);
  throw projectFileError(
    line,
    problem,
    likely === undefined ? exampleValueHint('edition') : `did you mean "${likely}"?`,
  );
}

function parseStageEntry(entry: ProjectFileEntry): Project['stage'] {
  const { value, line } = parseStringEntry(entry);
  const stage = STAGES.find((one) => one === value);
  if (stage !== undefined) return { value: stage, line };
  const hint = `the stages are ${STAGES.join(', ')}; for a complete Raft, delete this line`;
  throw projectFileError(
    line,
    `there is no stage ${JSON.stringify(value)}`,
    ...didYouMeanHints(value, STAGES),
    hint,
  );
}

function exampleValueHint(key: ProjectFileKey, example = EXAMPLE_VALUES_BY_KEY[key]): string {
  return `write it like this: "${key}": ${example}`;
}

function didYouMeanHints(word: string, words: readonly string[]): readonly string[] {
  const plain = word.trim().toLowerCase();
  const likely = words.find((one) => one === plain) ?? nearest(plain, words);
  return likely === undefined ? [] : [`did you mean "${likely}"?`];
}

export function projectFileError(
  line: number,
  message: string,
  ...hint: readonly string[]
): UsageError {
  return new UsageError(`${PROJECT_FILE_NAME}:${line}: ${message}`, ...hint);
}
