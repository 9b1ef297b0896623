// Finds the user's file and line of an error, of a function, or in a CPU profile.

import { spawnSync } from 'node:child_process';
import {
  type Debugger,
  type Profiler,
  type Runtime,
  Session as InspectorSession,
} from 'node:inspector';
import { findSourceMap } from 'node:module';
import { dirname, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { framesOf } from '../../sim/index.ts';

/** In a clone, the folder of this file. In the package, that of all bundles. */
const OWN_FOLDER = dirname(fileURLToPath(import.meta.url));

/** Where an error arose, such as `src/bank.ts:12`. */
export function placeOfError(error: unknown): string | undefined {
  const found = framesOf(error).find(({ file }) => isUsersFile(file));
  return found && shownPlace(found.file, found.line);
}

/** The syntax error of an ES module has no place in its stack. Node prints that only if the error ends it. */
export function withSyntaxPlace(error: unknown, module: string): unknown {
  if (!(error instanceof SyntaxError) || placeOfError(error) !== undefined) return error;
  const { stderr } = spawnSync(process.execPath, [module], { encoding: 'utf8', timeout: 10_000 });
  return Object.assign(new SyntaxError(error.message), { stack: stderr });
}

/** The user's innermost line that was running for nearly all of a profile, given as JSON. */
export function busiestPlaceIn(profile: string): string | undefined {
  const { nodes } = JSON.parse(profile) as Profiler.Profile;
  const childrenOf = ({ children = [] }: Profiler.ProfileNode) =>
    nodes.filter(({ id }) => children.includes(id));
  const hitsOf = (node: Profiler.ProfileNode): number =>
    childrenOf(node).reduce((sum, child) => sum + hitsOf(child), node.hitCount ?? 0);
  const users = nodes.filter(({ callFrame }) => isUsersFile(callFrame.url));
  const most = Math.max(1, ...users.map(hitsOf));
  // A node comes after its caller.
  const busiest = users.findLast((node) => hitsOf(node) >= 0.9 * most);
  if (busiest === undefined) return undefined;
  const { callFrame, positionTicks = [] } = busiest;
  const hottest = positionTicks.toSorted((one, other) => other.ticks - one.ticks).at(0);
  const line = hottest?.line ?? callFrame.lineNumber + 1;
  return sourcePlace(callFrame.url, line);
}

/** The URLs of scripts, by their ids. */
const scripts = new Map<string, string>();

/** Where a function of the user is defined. Only the debugger knows that. */
export function placeOfFunction(code: unknown): string | undefined {
  if (typeof code !== 'function') return undefined;
  const session = new InspectorSession();
  session.connect();
  const ask = (method: string, params?: object): unknown => {
    let answer: unknown;
    session.post(method, params, (_, result) => (answer = result));
    return answer;
  };
  const key = 'whitewater.locatedFunction';
  Reflect.set(globalThis, Symbol.for(key), code);
  const expression = `this[Symbol.for('${key}')]`;
  const { objectId } = (ask('Runtime.evaluate', { expression }) as Runtime.EvaluateReturnType)
    .result;
  const { internalProperties } = ask('Runtime.getProperties', {
    objectId,
  }) as Runtime.GetPropertiesReturnType;
  const property = internalProperties?.find(({ name }) => name === '[[FunctionLocation]]');
  const { scriptId = '', lineNumber = 0 } = (property?.value?.value ??
    {}) as Partial<Debugger.Location>;
  if (!scripts.has(scriptId)) {
    session.on('Debugger.scriptParsed', ({ params }) => scripts.set(params.scriptId, params.url));
    ask('Debugger.enable');
  }
  session.disconnect();
  const url = scripts.get(scriptId) ?? '';
  return isUsersFile(url) ? sourcePlace(url, lineNumber + 1) : undefined;
}

/** With a source map, the place in the file that was compiled. */
function sourcePlace(url: string, line: number): string {
  const origin = findSourceMap(url)?.findOrigin(line, Number.MAX_SAFE_INTEGER) ?? {};
  return 'fileName' in origin && 'lineNumber' in origin
    ? shownPlace(String(origin.fileName), Number(origin.lineNumber))
    : shownPlace(url, line);
}

function isUsersFile(file: string): boolean {
  if (!/^(file:|\/|[A-Z]:\\)/.test(file) || /[\\/]node_modules[\\/]/.test(file)) return false;
  return dirname(pathOf(file)) !== OWN_FOLDER;
}

function shownPlace(file: string, line: number): string {
  return `${relative('.', pathOf(file))}:${line}`;
}

function pathOf(file: string): string {
  return file.startsWith('file:') ? fileURLToPath(file) : file;
}
