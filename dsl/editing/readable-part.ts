// A file with a half-typed line has no tests, but what is above that line can still run.

import type { EditionName } from '../../sim/index.ts';
import { type ParsedFile, parseFile } from '../parser/parse-file.ts';
import type { FilePort } from '../parser/source.ts';

/** The most truncations to try. Each one can leave a block or header unfinished, which is a new error. */
const TRUNCATIONS_MAX = 8;

/** The part of a file above its first error. Its last test may be incomplete. It has no tests if nothing can run. */
export function partBeforeFirstError(
  file: ParsedFile,
  files: FilePort,
  edition?: EditionName,
): ParsedFile {
  let part = file;
  for (let cuts = 0; cuts < TRUNCATIONS_MAX; cuts += 1) {
    const error = part.diagnostics.find(
      ({ severity, file: path }) => severity === 'error' && path === file.path,
    );
    if (error === undefined) break;
    const above = part.text.split(/\r\n|\n|\r/, error.span.line - 1);
    part = parseFile(file.path, above.join('\n'), files, undefined, undefined, edition);
  }
  return part;
}
