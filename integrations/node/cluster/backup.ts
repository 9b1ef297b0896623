// The files of backups: how they are written, made from a survivor's folder, and read by a founder.

import { randomUUID } from 'node:crypto';
import { existsSync, linkSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import {
  backupOfRecords,
  FIRST_RECORD,
  firstRecordFrom,
  Host,
  type HostSettings,
  type StoredRecord,
} from '../../../core/host/index.ts';
import type { NodeId } from '../../../core/index.ts';
import { inspect, pathsOf } from '../../../core/store/index.ts';
import { checkFolder, checkId } from './directory.ts';
import { NodeFiles, PRIVATE_FILE, syncFolder } from './files.ts';
import { lockFolder } from './lock.ts';

/** What `backUpFolder` has found. */
export interface FolderBackup {
  /** Says what the backup may lack. Show it to the operator. */
  readonly warning: string;
}

/**
 * Writes a backup from the folder of a stopped node to a new file. Use it only after the cluster has lost its quorum
 * for good, and take the survivor whose log ends in the highest term, and then at the highest index.
 * Errors: rejects if the node runs, or its data is damaged. It changes none of the node's files.
 */
export async function backUpFolder(
  { folder, id }: { readonly folder: string; readonly id: NodeId },
  file: string,
): Promise<FolderBackup> {
  checkId(id);
  checkFolder(folder);
  checkNewFile(file);
  const { logFolder, log } = pathsOf(resolve(folder), id);
  if (!existsSync(log))
    throw new Error(`${folder} has no data of n${id}. Name a survivor and its folder`);
  const lock = await lockFolder(logFolder);
  try {
    const { records } = inspect(new NodeFiles(), { folder: resolve(folder), id });
    const { text, lastIndex, lastTerm } = backupOfRecords([FIRST_RECORD, ...records]);
    writeBackup(file, text);
    return {
      warning: `the backup has the log of n${id}, which ends at entry ${lastIndex} of term ${lastTerm}. It lacks any acknowledged command that only other nodes had, and may have commands whose outcome was unknown. If another survivor's log ends in a later term, or later in the same term, take that one`,
    };
  } finally {
    lock.unlock();
  }
}

/** Errors: throws if the file exists, because it may be the only good backup, or if its folder does not. */
export function checkNewFile(file: string): void {
  if (existsSync(file)) throw new Error(`${file} exists already. Give the backup another name`);
  if (!existsSync(dirname(file)))
    throw new Error(`there is no folder ${dirname(file)} for the backup`);
}

/** The file is whole and durable once it has its name. Unlike renaming, linking replaces nothing. */
export function writeBackup(file: string, text: string): void {
  const draft = `${file}.${randomUUID()}`;
  try {
    writeFileSync(draft, text, { mode: PRIVATE_FILE, flush: true });
    linkSync(draft, file);
  } finally {
    rmSync(draft, { force: true });
  }
  syncFolder(dirname(file));
}

/** Errors: throws, before any file has changed, if the node cannot begin with this backup. */
export function firstRecordIn(
  file: string,
  { folder, ...settings }: Omit<HostSettings, 'store' | 'bus' | 'random'> & { folder: string },
): StoredRecord {
  const { id } = settings;
  const { log } = pathsOf(resolve(folder), id);
  if (new NodeFiles().read(log)?.length) {
    throw new Error(
      `n${id} has data in ${log}, and a backup founds only a new cluster. If n${id} has begun with the backup already, start it without \`backup\`. Otherwise, give it an empty folder`,
    );
  }
  if (!existsSync(file))
    throw new Error(`n${id} cannot begin with ${file}: there is no such file. Check its path`);
  let advice = '';
  try {
    const record = firstRecordFrom(readFileSync(file, 'utf8'), settings);
    advice =
      '. Check that the backup is of this service, and that machine.restore reads its format';
    // A host that is never called shows whether the state machine can read the backup.
    const store = { read: () => [record], write: () => undefined };
    new Host({
      ...settings,
      store,
      bus: { send: () => 0, cancel: () => undefined },
      random: Math.random,
    });
    return record;
  } catch (cause) {
    const problem = (cause as Error).message + (isOfSettings(cause) ? '' : advice);
    throw new Error(`n${id} cannot begin with ${file}: ${problem}`, { cause });
  }
}

function isOfSettings(error: unknown): boolean {
  return error instanceof RangeError && error.message.startsWith('correct the settings');
}
