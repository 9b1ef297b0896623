// What `fuzz --queue` and a worker compare, so that no worker answers for other code.

import { checksumOfData } from '../../../../system/code/checksums.ts';
import { testedCodeIdentityOf } from '../../../../system/code/code.ts';
import { UsageError } from '../../../../system/common/exit.ts';
import { PROJECT_FILE_NAME } from '../../../../system/files/users-work.ts';
import { codeChecksumOf, type FuzzTarget } from '../subject.ts';

/**
 * A checksum of a service's code, or of an adapter's code and commands. Undefined without either. Errors: a `UsageError`
 * if nothing lists the code: neither `hello` nor the files in a command show what a program loads.
 */
export function sharedCodeChecksumOf(subject: FuzzTarget, folder: string): string | undefined {
  const { adapter, project } = subject.tested;
  if (project?.service !== undefined) return codeChecksumOf(subject);
  if (adapter === undefined) return undefined;
  if (project?.sources === undefined) {
    const sources = '"sources": ["src"]';
    throw new UsageError(
      'a queue needs the sources of the adapter, or a worker with older code could answer',
      project === undefined
        ? `leave out --adapter, and save this as ${PROJECT_FILE_NAME} on each machine: { "adapter": "./my-adapter", ${sources} }`
        : `list them in ${PROJECT_FILE_NAME}, as in ${sources}`,
    );
  }
  const { commands } = testedCodeIdentityOf(subject.tested, folder);
  return checksumOfData([codeChecksumOf(subject), commands]);
}
