// Writes to an output file that the user has named, piece by piece while the tests run.

import { fstatSync, statSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { describeSystemError, UsageError } from '../common/exit.ts';
import { standardOutput } from '../common/own-process.ts';
import { withoutAdapterArguments } from './adapter-arguments.ts';
import { StreamMarker } from './output-mark.ts';
import { isStreamPath, refuseToOverwriteUserFile } from './target.ts';
import { openToWrite } from './write.ts';

export interface OutputStream {
  readonly write: (data: string | Uint8Array) => void;
  readonly close: () => void;
}

/**
 * Opens the output file that `option` names, which may be a device or a pipe. Errors: a
 * `UsageError`, also from the returned functions.
 */
export function openOutputStream(typed: string, option: string, folder: string): OutputStream {
  refuseToOverwriteUserFile(typed, { option, folder, writes: 'report' });
  const tried = <T>(attempt: () => T): T => {
    try {
      return attempt();
    } catch (error) {
      throw new UsageError(`cannot write ${typed}: ${describeSystemError(error, 'write')}`);
    }
  };
  const file = tried(() => openStreamAt(resolve(folder, typed)));
  return { write: (data) => tried(() => file.write(data)), close: () => tried(() => file.close()) };
}

function openStreamAt(path: string): OutputStream {
  // Do not open again what the process has open. A socket cannot be opened by its path, and a file
  // would get a second position, so that one writer overwrites the other.
  const descriptor = openDescriptorOf(path);
  if (descriptor !== undefined) {
    const standard = [undefined, standardOutput(), process.stderr].at(descriptor);
    return {
      write: (data) => (standard ? void standard.write(data) : writeFileSync(descriptor, data)),
      close: () => undefined,
    };
  }
  const file = openToWrite(path, { existing: 'truncate' });
  if (isStreamPath(path) || !statSync(path).isFile()) return file;
  const marker = new StreamMarker();
  return {
    write(data) {
      const bytes = Buffer.from(typeof data === 'string' ? withoutAdapterArguments(data) : data);
      file.write(marker.marked(bytes));
    },
    close() {
      const end = marker.finish();
      if (end !== undefined) file.overwrite(end.mark, end.position);
      file.close();
    },
  };
}

/**
 * The open descriptor that an absolute path stands for: 1 for `/dev/stdout`, and also for the file
 * into which the shell has redirected standard output.
 */
export function openDescriptorOf(path: string): number | undefined {
  const number = /^\/(?:dev|proc\/self)\/fd\/(\d+)$/.exec(path)?.[1];
  if (number !== undefined) return Number(number);
  if (path === '/dev/stdout') return 1;
  if (path === '/dev/stderr') return 2;
  try {
    const file = statSync(path, { bigint: true });
    return [1, 2].find((descriptor) => {
      const { dev, ino } = fstatSync(descriptor, { bigint: true });
      return file.isFile() && file.dev === dev && file.ino === ino;
    });
  } catch {
    return undefined;
  }
}
