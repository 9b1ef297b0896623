// From what the user typed to histories. The folder of a test run has other files too, and can have one for each client.

import { basename, dirname, join, posix, resolve, sep } from 'node:path';
import { clientsIn } from '../../../sim/linearizability/index.ts';
import { STANDARD_INPUT } from '../../../sim/view/index.ts';
import { UsageError } from '../../system/exit.ts';
import { collectFiles, type FoundFile } from '../../system/files/collect.ts';
import type { FileText } from '../../system/files/read.ts';
import type { Host } from '../../system/host.ts';
import { GZIP, textOfFile, textOfInput } from './text.ts';

/** What histories in a folder are called. */
const ENDINGS = ['.edn', '.json', '.jsonl', '.log', '.txt'].flatMap((ending) => [
  ending,
  `${ending}.gz`,
]);
/** Jepsen writes the same history to each of these. The first that exists is read. */
const JEPSEN_HISTORIES = ['history.edn', 'history.txt', 'jepsen.log'];
/** The part of a path that says whose operations a file has. */
const CLIENT = /client[-_ ]?\d+/i;

/** The files of one history. */
export interface FoundHistory {
  /** The file, or the folder of several. */
  readonly shown: string;
  readonly files: readonly FoundFile[];
  /** What standard input held, if this is that. */
  readonly input?: FileText;
  /** The files of an etcd report with the responses to watches, which are not read. */
  readonly watches?: readonly FoundFile[];
}

/** The histories that some paths name. Errors: a `UsageError` for a path that names nothing. */
export async function findHistories(paths: readonly string[], host: Host): Promise<FoundHistory[]> {
  const { folder } = host;
  if (paths.includes('-')) {
    if (paths.length > 1)
      throw new UsageError('`-` cannot be combined with other paths', 'it means standard input');
    const files = [{ path: STANDARD_INPUT, shown: STANDARD_INPUT }];
    return [{ shown: STANDARD_INPUT, files, input: await textOfInput(host) }];
  }
  const found = new Map<string, FoundFile>();
  const watches = new Map<string, FoundFile>();
  for (const typed of paths) {
    const files = await collectFiles([typed], folder, { endings: ENDINGS });
    const isFolder = files.every(({ path }) => path.startsWith(join(resolve(folder, typed), sep)));
    for (const file of isFolder ? withoutRest(files) : files) found.set(file.path, file);
    for (const file of files) if (isInReport(file, 'watch.json')) watches.set(file.path, file);
  }
  return joined(withoutCopies([...found.values()])).map((history) => {
    const reportOf = ({ path }: FoundFile): string => dirname(dirname(path));
    const [first] = history.files;
    if (!isInReport(first, 'operations.json')) return history;
    const own = [...watches.values()].filter((file) => reportOf(file) === reportOf(first));
    return { ...history, watches: withoutCopies(own) };
  });
}

/** The path that a file has when it is not compressed. */
function plainPath({ path }: FoundFile): string {
  return path.replace(GZIP, '');
}

/** `gzip -k` leaves a client's file twice, and its operations must count once. */
function withoutCopies(files: readonly FoundFile[]): readonly FoundFile[] {
  const paths = new Set(files.map(({ path }) => path));
  return files.filter(
    (file) => !(GZIP.test(file.path) && isOfClient(file) && paths.has(plainPath(file))),
  );
}

/** Whether a file has this name in the folder of a client, as in a report of etcd. */
function isInReport(file: FoundFile, name: string): boolean {
  return basename(plainPath(file)) === name && CLIENT.test(basename(dirname(file.path)));
}

/** Whether the name of a file says that it has the operations of one client. */
export function isOfClient({ path }: FoundFile): boolean {
  return CLIENT.test(basename(path)) || CLIENT.test(basename(dirname(path)));
}

/** Leaves out the results and logs of runs of Jepsen and of etcd's robustness tests. */
function withoutRest(files: readonly FoundFile[]): readonly FoundFile[] {
  const paths = new Set(files.map(plainPath));
  const histories = new Set<string>();
  const runs = new Set<string>();
  for (const file of files) {
    const path = plainPath(file);
    const [folder, name] = [dirname(path), basename(path)];
    const isEtcd = isInReport(file, 'operations.json');
    const isJepsen =
      name === JEPSEN_HISTORIES.find((each) => paths.has(join(folder, each))) &&
      ['results.edn', 'jepsen.log'].some((mark) => mark !== name && paths.has(join(folder, mark)));
    if (isEtcd || isJepsen) histories.add(path);
    if (isEtcd || isJepsen) runs.add(join(isEtcd ? dirname(folder) : folder, sep));
  }
  return files.filter((file) => {
    const path = plainPath(file);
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
  const patternOf = (file: FoundFile): string => plainPath(file).replace(/\d+/g, '0');
  const patterns = new Set<string>();
  const timed = new Map<FoundFile, ReadonlySet<string>>();
  for (const file of files) {
    if (patterns.has(patternOf(file))) continue;
    const read = textOfFile(file.path, file.shown);
    const clients = read.ok ? clientsIn(read.text) : undefined;
    if (clients !== undefined) timed.set(file, clients);
    if (clients !== undefined && isOfClient(file)) patterns.add(patternOf(file));
  }
  // A damaged file of a client stays a part, because the others alone would raise a false alarm.
  if (patterns.size > 0) return files.filter((file) => patterns.has(patternOf(file)));
  const all = [...timed.values()].flatMap((clients) => [...clients]);
  return new Set(all).size === all.length ? [...timed.keys()] : [];
}
