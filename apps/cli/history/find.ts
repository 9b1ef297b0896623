// From what the user typed to histories. The folder of a test run has other files too, and can have one for each client.

import { basename, dirname, join, posix, resolve, sep } from 'node:path';
import { clientsIn } from '../../../sim/linearizability/index.ts';
import { collectFiles, type FoundFile } from '../../system/files/collect.ts';
import { type FileText, readText } from '../../system/files/read.ts';

/** What histories in a folder are called. */
const ENDINGS = ['.edn', '.json', '.jsonl', '.log', '.txt'];
/** Jepsen writes the same history to each of these. The first that exists is read. */
const JEPSEN_HISTORIES = ['history.edn', 'history.txt', 'jepsen.log'];
/** The part of a path that says whose operations a file has. */
const CLIENT = /client[-_ ]?\d+/i;

/** The files of one history. */
export interface FoundHistory {
  /** The file, or the folder of several. */
  readonly shown: string;
  readonly files: readonly FoundFile[];
}

/** The histories that some paths name. Errors: a `UsageError` for a path that names nothing. */
export async function findHistories(
  paths: readonly string[],
  folder: string,
): Promise<FoundHistory[]> {
  const found = new Map<string, FoundFile>();
  for (const typed of paths) {
    const files = await collectFiles([typed], folder, { endings: ENDINGS });
    const isFolder = files.every(({ path }) => path.startsWith(join(resolve(folder, typed), sep)));
    for (const file of isFolder ? withoutRest(files) : files) found.set(file.path, file);
  }
  return joined([...found.values()]);
}

/** A log has whatever bytes its programs wrote, and we never write it again. */
export function textOf({ path, shown }: FoundFile): FileText {
  return readText(path, shown, 'latin1');
}

/** Whether the name of a file says that it has the operations of one client. */
export function isOfClient({ path }: FoundFile): boolean {
  return CLIENT.test(basename(path)) || CLIENT.test(basename(dirname(path)));
}

/** Leaves out the results and logs of runs of Jepsen and of etcd's robustness tests. */
function withoutRest(files: readonly FoundFile[]): readonly FoundFile[] {
  const paths = new Set(files.map(({ path }) => path));
  const histories = new Set<string>();
  const runs = new Set<string>();
  for (const { path } of files) {
    const [folder, name] = [dirname(path), basename(path)];
    const isEtcd = name === 'operations.json' && CLIENT.test(basename(folder));
    const isJepsen =
      name === JEPSEN_HISTORIES.find((each) => paths.has(join(folder, each))) &&
      ['results.edn', 'jepsen.log'].some((mark) => mark !== name && paths.has(join(folder, mark)));
    if (isEtcd || isJepsen) histories.add(path);
    if (isEtcd || isJepsen) runs.add(join(isEtcd ? dirname(folder) : folder, sep));
  }
  return files.filter(({ path }) => {
    const around = [...runs].filter((run) => path.startsWith(run));
    // `jepsen.independent` repeats the operations of each key in a run of its own.
    const isRepeated = around.some((run) => path.startsWith(join(run, 'independent', sep)));
    return around.length === 0 || (histories.has(path) && !isRepeated);
  });
}

/** Neighbours whose operations have times are one history, if their names or their contents show different clients. */
function joined(files: readonly FoundFile[]): FoundHistory[] {
  const neighbours = new Map<string, FoundFile[]>();
  for (const file of files) {
    const folder = posix.dirname(file.shown);
    const home = CLIENT.test(basename(dirname(file.path))) ? posix.join(folder, '..') : folder;
    neighbours.set(home, [...(neighbours.get(home) ?? []), file]);
  }
  const wholes = new Map<FoundFile, FoundHistory>();
  for (const [shown, group] of neighbours) {
    const parts = group.length > 1 ? partsAmong(group) : [];
    if (parts.length > 1) for (const part of parts) wholes.set(part, { shown, files: parts });
  }
  return files.flatMap((file) => {
    const whole = wholes.get(file) ?? { shown: file.shown, files: [file] };
    return whole.files[0] === file ? [whole] : [];
  });
}

function partsAmong(files: readonly FoundFile[]): readonly FoundFile[] {
  const timed = new Map<FoundFile, ReadonlySet<string>>();
  for (const file of files) {
    const read = textOf(file);
    const clients = read.ok ? clientsIn(read.text) : undefined;
    if (clients !== undefined) timed.set(file, clients);
  }
  // A damaged file of a client stays a part, because the others alone would raise a false alarm.
  const patternOf = ({ path }: FoundFile): string => path.replace(/\d+/g, '0');
  const patterns = new Set([...timed.keys()].filter(isOfClient).map(patternOf));
  if (patterns.size > 0) return files.filter((file) => patterns.has(patternOf(file)));
  const all = [...timed.values()].flatMap((clients) => [...clients]);
  return new Set(all).size === all.length ? [...timed.keys()] : [];
}
