// whitewater.config.json, in which a project names its Raft once. The file names programs to run,
// so it is read only from the current folder, and only by a command that the user typed.

import { existsSync, lstatSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { nearest } from '../../dsl/index.ts';
import {
  EDITION_NAMES,
  type EditionName,
  normalizeEditionName,
  editionProblems,
  editionOfVersion,
  isEdition,
  NEWEST_EDITION,
  STAGES,
} from '../../sim/index.ts';
import type { Project } from '../../sim/view/index.ts';
import { UsageError } from './exit.ts';
import { parseJson } from './files/json.ts';
import { readText } from './files/read.ts';

export const PROJECT_FILE = 'whitewater.config.json';

/** Each key of the project file, with an example value that error messages show. */
const EXAMPLES = {
  adapter: '"./my-adapter --flag"',
  build: '"make adapter"',
  sources: '["src/**/*.c", "Makefile"]',
  edition: `"${NEWEST_EDITION}"`,
  stage: `"${STAGES[0]}"`,
  known: '"known.json"',
};
type Key = keyof typeof EXAMPLES;
const KEYS = Object.keys(EXAMPLES) as readonly Key[];

const WHOLE_EXAMPLE = 'the file looks like this: { "adapter": "./my-adapter" }';

/**
 * Whether a folder has a project file. A dangling symbolic link counts, because ignoring the link
 * would silently test the built-in Raft.
 */
export function hasProjectFile(folder: string): boolean {
  return lstatSync(join(folder, PROJECT_FILE), { throwIfNoEntry: false }) !== undefined;
}

/** The text of a project file, with one line for each key. */
export function projectFileText(
  values: Readonly<Partial<Record<Key, string | readonly string[] | undefined>>>,
): string {
  const lines = KEYS.flatMap((key) => {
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
  const read = readText(join(folder, PROJECT_FILE), PROJECT_FILE);
  if (!read.ok) throw new UsageError(read.problem, WHOLE_EXAMPLE);
  const value = objectIn(read.text);
  const found = new Map<Key, Entry>();
  for (const { name, line, itemLines } of keyLocationsIn(read.text)) {
    const key = KEYS.find((one) => one === name);
    if (key === undefined) {
      const hint = `the keys are ${KEYS.join(', ')}; give other options on the command line`;
      throw mistakeAt(
        line,
        `there is no key ${JSON.stringify(name)}`,
        ...similarWords(name, KEYS),
        hint,
      );
    }
    if (found.has(key)) throw mistakeAt(line, `"${key}" is there twice`, 'delete one of them');
    found.set(key, { key, value: value[key], line, itemLines });
  }
  const optional = <Value>(key: Key, valueOf: (entry: Entry) => Value): Value | undefined => {
    const entry = found.get(key);
    return entry && valueOf(entry);
  };

  const [adapter, known] = [optional('adapter', textOf), optional('known', textOf)];
  if (adapter === undefined) throw mistakeAt(1, '"adapter" is missing', WHOLE_EXAMPLE);
  if (needsKnown && known !== undefined && !existsSync(resolve(folder, known.value))) {
    const hint = 'correct the name, or create the list: add --update-known to `suite` or `fuzz`';
    throw mistakeAt(known.line, `there is no file ${known.value}`, hint);
  }
  return {
    adapter: adapter.value,
    known: known?.value,
    line: adapter.line,
    build: optional('build', textOf),
    sources: optional('sources', patternsOf),
    edition: optional('edition', editionOf),
    stage: optional('stage', stageOf),
  };
}

/**
 * Reads only the edition of a project file. Mistakes in a file that names no edition are ignored.
 * Errors: a `UsageError` that names the file as `shown`.
 */
export function readEdition(folder: string, shown: string): EditionName | undefined {
  const read = readText(join(folder, PROJECT_FILE), shown);
  if (!read.ok || !read.text.includes('"edition"')) return undefined;
  try {
    const { edition: value } = objectIn(read.text);
    const place = keyLocationsIn(read.text).findLast(({ name }) => name === 'edition');
    return place && editionOf({ ...place, key: 'edition', value })?.value;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    throw new UsageError(shown + error.message.slice(PROJECT_FILE.length), ...error.hint);
  }
}

function objectIn(text: string): Readonly<Record<string, unknown>> {
  const parsed = parseJson(text);
  if (!parsed.ok) {
    const hint =
      'correct that line: JSON takes double quotes, no comments, and \\\\ for a backslash';
    throw mistakeAt(parsed.line, `this is not JSON: ${parsed.problem}`, hint, WHOLE_EXAMPLE);
  }
  const { value } = parsed;
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw mistakeAt(1, 'this is not a JSON object', WHOLE_EXAMPLE);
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

interface Entry extends Omit<KeyLocation, 'name'> {
  readonly key: Key;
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

function isText(value: unknown): value is string {
  return typeof value === 'string' && value.trim() !== '' && !value.includes('\0');
}

function textOf({ key, value, line }: Entry): { readonly value: string; readonly line: number } {
  if (isText(value)) return { value, line };
  const isUnset = key !== 'adapter' && (value === null || value === '');
  const hint = isUnset ? `delete that key, or ${exampleHint(key)}` : exampleHint(key);
  throw mistakeAt(line, `"${key}" must be one string that is not empty`, hint);
}

function patternsOf({ key, value, line, itemLines }: Entry): Project['sources'] {
  if (Array.isArray(value) && value.length > 0 && value.every(isText))
    return value.map((pattern, at) => ({ value: pattern, line: itemLines[at] }));
  const hint = exampleHint(key, isText(value) ? JSON.stringify([value]) : undefined);
  throw mistakeAt(line, `"${key}" must be a list of one or more patterns, each a string`, hint);
}

function editionOf(entry: Entry): Project['edition'] {
  const meant = normalizeEditionName(entry.value);
  if (isEdition(meant)) return { value: meant, line: entry.line };
  // An edition must be a string, because JSON reads the number 0.10 as 0.1.
  if (typeof entry.value === 'number') {
    const name = String(entry.value);
    const hint = exampleHint('edition', isEdition(name) ? `"${name}"` : undefined);
    throw mistakeAt(entry.line, '"edition" must be a string, not a number', hint);
  }
  const { value, line } = textOf(entry);
  if (isEdition(value)) return { value, line };
  const [problem] = editionProblems(value);
  if (problem.includes('needs Whitewater')) throw mistakeAt(line, problem, 'upgrade Whitewater');
  const version = /\d+\.\d+/.exec(value)?.[0];
  const likely = version === undefined ? nearest(value, EDITION_NAMES) : editionOfVersion(version);
  throw mistakeAt(
    line,
    problem,
    likely === undefined ? exampleHint('edition') : `did you mean "${likely}"?`,
  );
}

function stageOf(entry: Entry): Project['stage'] {
  const { value, line } = textOf(entry);
  const stage = STAGES.find((one) => one === value);
  if (stage !== undefined) return { value: stage, line };
  const hint = `the stages are ${STAGES.join(', ')}; for a complete Raft, delete this line`;
  throw mistakeAt(
    line,
    `there is no stage ${JSON.stringify(value)}`,
    ...similarWords(value, STAGES),
    hint,
  );
}

function exampleHint(key: Key, example = EXAMPLES[key]): string {
  return `write it like this: "${key}": ${example}`;
}

function similarWords(word: string, words: readonly string[]): readonly string[] {
  const plain = word.trim().toLowerCase();
  const likely = words.find((one) => one === plain) ?? nearest(plain, words);
  return likely === undefined ? [] : [`did you mean "${likely}"?`];
}

export function mistakeAt(line: number, message: string, ...hint: readonly string[]): UsageError {
  return new UsageError(`${PROJECT_FILE}:${line}: ${message}`, ...hint);
}
