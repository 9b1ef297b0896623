// Whether a node may start with its files. Nothing here writes.

import type { StoredRecord } from '../host/index.ts';
import type { NodeId } from '../index.ts';
import { crc32 } from './crc32.ts';
import type { Files } from './files.ts';
import {
  linesIn,
  listIn,
  type Mark,
  NEWLINE,
  type Paths,
  pathsOf,
  PREFIX_BYTES,
  textOf,
} from './format.ts';

/** Which node's files a store has. */
export interface StoreSettings {
  /** It must exist. Several nodes can share it. */
  readonly folder: string;
  readonly id: NodeId;
  /**
   * True only for the node's first start. Without it, an empty folder is refused, because a member
   * that has lost its data must not vote. With it, a folder with this node's records is refused.
   */
  readonly isNew?: boolean;
}

export interface Found {
  readonly records: StoredRecord[];
  /** The lines of those records, and the torn write after them. */
  readonly sound: Uint8Array;
  readonly torn: Uint8Array;
}

/** Errors: throws if the node must not start. */
export function inspect(files: Files, { folder, id, isNew }: StoreSettings): Found {
  const paths = pathsOf(folder, id);
  const [log, mark] = [files.read(paths.log), files.read(paths.mark)];
  const found = split(log ?? new Uint8Array());
  const replace = `remove n${id} from the cluster while the other members are up, and add a node with a new id. If they are no quorum any more, found a new cluster from a survivor, with \`backUpFolder\``;
  const problem =
    log === null && mark !== null
      ? `${paths.log} is gone, but ${paths.mark} shows that this node has run before`
      : damageIn(found, mark, paths);
  if (problem !== null)
    throw new Error(`${problem}. Its data is unchanged. To recover, ${replace}`);
  if (isNew === true && found.records.length > 0) {
    throw new Error(
      `n${id} is not new: it has data in ${paths.log}. Start it without \`isNew\`, which is only for the first start`,
    );
  }
  if (isNew !== true && mark === null && found.records.length === 0) {
    throw new Error(
      `${folder} has no data of n${id}. If n${id} has never run, start it once with \`isNew\`. If it has lost its data, ${replace}`,
    );
  }
  return found;
}

function split(log: Uint8Array): Found {
  const records: StoredRecord[] = [];
  let length = 0;
  for (const line of linesIn(log)) {
    const list = listIn(line);
    if (list === null) break;
    for (const record of list) records.push(record as StoredRecord);
    length += line.length + 1;
  }
  return { records, sound: log.subarray(0, length), torn: log.subarray(length) };
}

function damageIn(found: Found, markFile: Uint8Array | null, { log, mark }: Paths): string | null {
  const { records, sound, torn } = found;
  const damage = `${log} is damaged in the line at byte ${sound.length}`;
  if ([...linesIn(torn)].some((line) => listIn(line) !== null))
    return `${damage}, and valid data follows`;
  if (markFile === null) {
    if (records.some(({ owner }) => owner !== undefined))
      return `${mark} is gone, so ${log} cannot be checked`;
    return torn.length === 0 || looksTorn(found)
      ? null
      : `${damage}, which may have been acknowledged`;
  }
  const marks = listIn(markFile.subarray(0, markFile.indexOf(NEWLINE))) as Mark[] | null;
  if (marks === null) return `${mark} is damaged`;
  if (marks.some(({ length, crc }) => length <= sound.length && crc32(sound, 0, length) === crc))
    return null;
  const state = torn.length > 0 ? damage : `${log} has ${sound.length} bytes`;
  return `${state}, and does not match the ${marks[0].length} bytes that were synced`;
}

/**
 * A log from before 1.1 has no mark. Its end counts as a torn write only if it is less than a line,
 * and cannot be a checkpoint, which was complete before its file got this name.
 */
function looksTorn({ sound, torn }: Found): boolean {
  if (torn.includes(NEWLINE) || listIn(torn.subarray(0, -1)) !== null) return false;
  return sound.length > 0 || textOf(torn.subarray(PREFIX_BYTES)).startsWith('[{"kind":"a');
}
