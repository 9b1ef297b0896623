// Resolves the paths on the command line into histories. The folder of a Jepsen or etcd run also
// has unrelated files, and one history can be split into a file for each client.

import { basename, dirname, join, posix, resolve, sep } from 'node:path';
import { clientsIn } from '../../../sim/linearizability/index.ts';
import { STANDARD_INPUT } from '../../command-line/index.ts';
import { UsageError } from '../../system/common/exit.ts';
import { collectFiles, type InputFile } from '../../system/files/collect.ts';
import type { CommandHost, FileReadResult } from '../../system/common/host.ts';
import { GZIP_EXTENSION, readHistoryFileText, readHistoryFromStdin } from './text.ts';

/** The file extensions that a folder is searched for. */
const HISTORY_EXTENSIONS = ['.edn', '.json', '.jsonl', '.log', '.txt'].flatMap((ending) => [
  ending,
  `${ending}.gz`,
]);
/**
 * The files in which Jepsen stores a run's history, in order of preference. They are copies of one
 * history, so only the first that exists is read.
 */
const JEPSEN_HISTORY_FILE_NAMES = ['history.edn', 'history.txt', 'jepsen.log'];
/** Matches a file or folder name that belongs to one client, such as `client-3`. */
const CLIENT_NAME_PATTERN = /client[-_ ]?\d+/i;

/** The files of one history. */
export interface HistoryInputFiles {
  /** The path to print: the file, or the folder if the history has several files. */
  readonly shown: string;
  readonly files: readonly InputFile[];
  /** The text of standard input, if the history comes from there. */
  readonly input?: FileReadResult;
  /**
   * The files of an etcd robustness report that hold the responses to etcd's watch requests. They
   * are not checked.
   */
  readonly watches?: readonly InputFile[];
}

/**
 * Finds the histories in files, folders and globs. Throws a `UsageError` if a path matches none.
 */
export async function findHistories(
  paths: readonly string[],
  host: CommandHost,
): Promise<HistoryInputFiles[]> {
  const { folder } = host;
  if (paths.includes('-')) {
    if (paths.length > 1)
      throw new UsageError('`-` cannot be combined with other paths', 'it means standard input');
    const files = [{ path: STANDARD_INPUT, shown: STANDARD_INPUT }];
    return [{ shown: STANDARD_INPUT, files, input: await readHistoryFromStdin(host) }];
  }
  const found = new Map<string, InputFile>();
  const watches = new Map<string, InputFile>();
  for (const typed of paths) {
    const files = await collectFiles([typed], folder, { endings: HISTORY_EXTENSIONS });
    const isFolder = files.every(({ path }) => path.startsWith(join(resolve(folder, typed), sep)));
    for (const file of isFolder ? withoutResultsAndLogs(files) : files) found.set(file.path, file);
    for (const file of files)
      if (isEtcdClientFile(file, 'watch.json')) watches.set(file.path, file);
  }
  return groupIntoHistories(withoutGzipCopies([...found.values()])).map((history) => {
    const reportOf = ({ path }: InputFile): string => dirname(dirname(path));
    const [first] = history.files;
    if (!isEtcdClientFile(first, 'operations.json')) return history;
    const own = [...watches.values()].filter((file) => reportOf(file) === reportOf(first));
    return { ...history, watches: withoutGzipCopies(own) };
  });
}

/** The file's path without `.gz`. */
function pathWithoutGz({ path }: InputFile): string {
  return path.replace(GZIP_EXTENSION, '');
}

/**
 * Drops a client's gzipped file if the plain file is there too, as after `gzip -k`. Otherwise its
 * operations would count twice.
 */
function withoutGzipCopies(files: readonly InputFile[]): readonly InputFile[] {
  const paths = new Set(files.map(({ path }) => path));
  return files.filter(
    (file) =>
      !(
        GZIP_EXTENSION.test(file.path) &&
        isSingleClientFile(file) &&
        paths.has(pathWithoutGz(file))
      ),
  );
}

/** Whether the file is called `name` and is in a client's folder, as in an etcd report. */
function isEtcdClientFile(file: InputFile, name: string): boolean {
  return (
    basename(pathWithoutGz(file)) === name && CLIENT_NAME_PATTERN.test(basename(dirname(file.path)))
  );
}

/** Whether the name of a file says that it has the operations of one client. */
export function isSingleClientFile({ path }: InputFile): boolean {
  return (
    CLIENT_NAME_PATTERN.test(basename(path)) || CLIENT_NAME_PATTERN.test(basename(dirname(path)))
  );
}

/**
 * Keeps only the history files of Jepsen runs and etcd robustness reports, without their results
 * and logs. Files outside such folders are all kept.
 */
function withoutResultsAndLogs(files: readonly InputFile[]): readonly InputFile[] {
  const paths = new Set(files.map(pathWithoutGz));
  const histories = new Set<string>();
  const runs = new Set<string>();
  for (const file of files) {
    const path = pathWithoutGz(file);
    const [folder, name] = [dirname(path), basename(path)];
    const isEtcd = isEtcdClientFile(file, 'operations.json');
    const isJepsen =
      name === JEPSEN_HISTORY_FILE_NAMES.find((each) => paths.has(join(folder, each))) &&
      ['results.edn', 'jepsen.log'].some((mark) => mark !== name && paths.has(join(folder, mark)));
    if (isEtcd || isJepsen) histories.add(path);
    if (isEtcd || isJepsen) runs.add(join(isEtcd ? dirname(folder) : folder, sep));
  }
  return files.filter((file) => {
    const path = pathWithoutGz(file);
    const around = [...runs].filter((run) => path.startsWith(run));
    // `jepsen.independent` copies the operations of each key into a subfolder of the run.
    const isRepeated = around.some((run) => path.startsWith(join(run, 'independent', sep)));
    return around.length === 0 || (histories.has(path) && !isRepeated);
  });
}

/**
 * Groups files into histories. Files in one folder form one history if their operations have
 * timestamps, and their names or contents show that they come from different clients.
 */
function groupIntoHistories(files: readonly InputFile[]): HistoryInputFiles[] {
  const neighbours = new Map<string, InputFile[]>();
  for (const file of files) {
    const folder = posix.dirname(file.shown);
    const home = CLIENT_NAME_PATTERN.test(basename(dirname(file.path)))
      ? posix.join(folder, '..')
      : folder;
    neighbours.set(home, [...(neighbours.get(home) ?? []), file]);
  }
  const wholes = new Map<InputFile, HistoryInputFiles>();
  for (const [shown, group] of neighbours) {
    const parts = group.length > 1 ? perClientFilesOfOneHistory(group) : [];
    if (parts.length > 1) for (const part of parts) wholes.set(part, { shown, files: parts });
  }
  return files.flatMap((file) => {
    const whole = wholes.get(file) ?? { shown: file.shown, files: [file] };
    return whole.files[0] === file ? [whole] : [];
  });
}

function perClientFilesOfOneHistory(files: readonly InputFile[]): readonly InputFile[] {
  const patternOf = (file: InputFile): string => pathWithoutGz(file).replace(/\d+/g, '0');
  const patterns = new Set<string>();
  const timed = new Map<InputFile, ReadonlySet<string>>();
  for (const file of files) {
    if (patterns.has(patternOf(file))) continue;
    const read = readHistoryFileText(file.path, file.shown);
    const clients = read.ok ? clientsIn(read.text) : undefined;
    if (clients !== undefined) timed.set(file, clients);
    if (clients !== undefined && isSingleClientFile(file)) patterns.add(patternOf(file));
  }
  // Include a client's file even if it cannot be parsed. Without that client's operations, the
  // history could show a false linearizability violation.
  if (patterns.size > 0) return files.filter((file) => patterns.has(patternOf(file)));
  const all = [...timed.values()].flatMap((clients) => [...clients]);
  return new Set(all).size === all.length ? [...timed.keys()] : [];
}
