// whitewater.config.json, in which a project names its Raft once. It names a program, so it is read only from the current
// folder, and only by a command that the user typed.

import { existsSync, lstatSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Project } from '../../sim/view/index.ts';
import { UsageError } from './exit.ts';
import { parseJson } from './files/json.ts';
import { readText } from './files/read.ts';

export const PROJECT_FILE = 'whitewater.config.json';

/** Each key, with a value to show in hints. */
const EXAMPLES = { adapter: '"./my-adapter --flag"', known: '"known.json"' };
const WHOLE_EXAMPLE = 'the file looks like this: { "adapter": "./my-adapter" }';

/** A link that leads nowhere counts, because ignoring it would test the built-in Raft instead. */
export function hasProjectFile(folder: string): boolean {
  return lstatSync(join(folder, PROJECT_FILE), { throwIfNoEntry: false }) !== undefined;
}

export function projectFileText(adapter: string): string {
  return `${JSON.stringify({ adapter }, null, 2)}\n`;
}

/** `needsKnown`: whether the list of known bugs must exist. Errors: a `UsageError` with the line. */
export function readProjectFile(folder: string, needsKnown: boolean): Project {
  const read = readText(join(folder, PROJECT_FILE), PROJECT_FILE);
  if (!read.ok) throw new UsageError(read.problem, WHOLE_EXAMPLE);
  const parsed = parseJson(read.text);
  if (!parsed.ok) {
    const hint =
      'correct that line: JSON takes double quotes, no comments, and \\\\ for a backslash';
    throw mistakeAt(parsed.line, `this is not JSON: ${parsed.problem}`, hint, WHOLE_EXAMPLE);
  }
  const { value } = parsed;
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw mistakeAt(1, 'this is not a JSON object', WHOLE_EXAMPLE);

  const found = new Map<string, { readonly text: string; readonly line: number }>();
  for (const { key, line } of keysIn(read.text)) {
    if (key !== 'adapter' && key !== 'known') {
      const hint = 'the keys are "adapter" and "known"; give other options on the command line';
      throw mistakeAt(line, `there is no key ${JSON.stringify(key)}`, hint);
    }
    if (found.has(key)) throw mistakeAt(line, `"${key}" is there twice`, 'delete one of them');
    const text = (value as Record<string, unknown>)[key];
    if (typeof text !== 'string' || text.trim() === '' || text.includes('\0')) {
      const hint = `write it like this: "${key}": ${EXAMPLES[key]}`;
      throw mistakeAt(line, `"${key}" must be one string that is not empty`, hint);
    }
    found.set(key, { text, line });
  }

  const [adapter, known] = [found.get('adapter'), found.get('known')];
  if (adapter === undefined) throw mistakeAt(1, '"adapter" is missing', WHOLE_EXAMPLE);
  if (needsKnown && known !== undefined && !existsSync(resolve(folder, known.text))) {
    const hint = 'correct the name, or create the list: add --update-known to `suite` or `fuzz`';
    throw mistakeAt(known.line, `there is no file ${known.text}`, hint);
  }
  return { adapter: adapter.text, known: known?.text, line: adapter.line };
}

/** The keys in sound JSON, in their order and with repetitions. */
function* keysIn(json: string): Generator<{ readonly key: string; readonly line: number }> {
  for (const match of json.matchAll(/("(?:[^"\\]|\\.)*")\s*(:?)/g)) {
    if (match[2] === '') continue;
    const line = json.slice(0, match.index).split(/\r\n|\n|\r/).length;
    yield { key: JSON.parse(match[1]) as string, line };
  }
}

export function mistakeAt(line: number, message: string, ...hint: readonly string[]): UsageError {
  return new UsageError(`${PROJECT_FILE}:${line}: ${message}`, ...hint);
}
