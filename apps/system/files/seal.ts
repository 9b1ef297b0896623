// A saved failure that was cut off often still parses, and then passes. To detect that, its
// `edition` line gets a seal: a comment with a checksum of the statements. The checksum ignores
// comments and whatever `fmt` changes.

import { type Diagnostic, SEAL_COMMENT_PATTERN } from '../../../dsl/index.ts';
import { foldText, isNewerVersion } from '../../../sim/index.ts';
import { packageVersion } from '../common/version.ts';

/** Adds a comment with a checksum of the statements to a scenario's `edition` line. */
export function withStatementChecksum(text: string): string {
  const comment = `# saved by Whitewater ${packageVersion()}, checksum ${checksumOfStatements(text)}`;
  return text.replace(/^edition [\d.]+$/m, `$&  ${comment}`);
}

export function hasStatementChecksum(text: string): boolean {
  return SEAL_COMMENT_PATTERN.test(text);
}

/**
 * A warning if a saved scenario's statements no longer match the checksum on its `edition` line.
 */
export function checksumMismatchWarning(file: string, text: string): Diagnostic | undefined {
  const found = SEAL_COMMENT_PATTERN.exec(text);
  if (found === null || found[2] === checksumOfStatements(text)) return undefined;
  const line = text.slice(0, found.index).split(/\r\n|\n|\r/).length;
  return {
    code: 'changed',
    severity: 'warning',
    file,
    span: { line, column: found[1].length + 1, endLine: line, endColumn: found[0].length + 1 },
    message: 'this failure was cut off or changed after it was saved',
    hint: 'restore the file; if you changed it on purpose, delete the comment on its `edition` line',
  };
}

/** The diagnostics of a file, or one error instead if it has errors and a newer release has saved it. */
export function withNeededRelease(
  file: string,
  text: string,
  diagnostics: readonly Diagnostic[],
): readonly Diagnostic[] {
  const found = /^edition [\d.]+\s+# saved by Whitewater ([\d.]+)/m.exec(text);
  const hasErrors = diagnostics.some(({ severity }) => severity === 'error');
  if (found === null || !hasErrors || !isNewerVersion(found[1], packageVersion()))
    return diagnostics;
  const line = text.slice(0, found.index).split(/\r\n|\n|\r/).length;
  const span = { line, column: 1, endLine: line, endColumn: found[0].length + 1 };
  const message = `this file needs Whitewater ${found[1]} or newer, which has saved it`;
  const hint = `this is Whitewater ${packageVersion()}; upgrade it to run the file`;
  return [{ code: 'edition', severity: 'error', file, span, message, hint }];
}

function checksumOfStatements(text: string): string {
  const statements = text.replace(/#.*|\s/g, '').toLowerCase();
  return (foldText(0, statements) >>> 0).toString(16).padStart(8, '0');
}
