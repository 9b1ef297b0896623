// The REPL's `save`: writes the statements that were typed and not undone to a file. Running that
// file checks what the session has checked. Without a final check, it also gives the same hash.

import { parseFile } from '../../../../dsl/index.ts';
import { UsageError } from '../../../system/common/exit.ts';
import { withFingerprintComment } from '../../../system/files/fingerprint.ts';
import { createConfinedFileReader, displayPathOf } from '../../../system/files/port.ts';
import { replaceFile } from '../../../system/files/replace.ts';
import { checkedOutputPath } from '../../../system/files/target.ts';
import { commandName, shellQuoted, targetFlagsText } from '../../../command-line/index.ts';
import type { ReplContext } from './prompt.ts';

/** Saves a scenario, and returns the lines to print. Throws a `UsageError` if writing fails. */
export function saveScenario(
  typed: string,
  scenario: string | null,
  { session, host, tested }: ReplContext,
): readonly string[] {
  const file = /^"(.*)"$/.exec(typed)?.[1] ?? typed;
  if (file === '') throw new UsageError('`save` needs a file', 'save my-test.raft');
  const ending = session.endsWithFinalCheck
    ? 'with the final check'
    : `hash ${session.status.hash}`;
  const path = checkedOutputPath(file, { option: 'save', folder: host.folder, writes: 'scenario' });
  const text = withFingerprintComment(`# typed in the REPL; ${ending}\n${scenario ?? ''}`);
  replaceFile(path, text, file);
  const shown = displayPathOf(path, host.folder);
  const found = { path, shown };
  const { diagnostics } = parseFile(shown, text, createConfinedFileReader(found, host.folder));
  const [wrong] = diagnostics.filter(({ severity }) => severity === 'error');
  const lines = text.split('\n').length - 1;
  if (wrong !== undefined) {
    return [
      `saved ${file}, but it cannot run from there:`,
      `  line ${wrong.span.line}: ${wrong.message}`,
    ];
  }
  return [
    `saved ${file} (${lines} lines, ${ending}); run it with`,
    `  ${commandName()} run ${shellQuoted(file)}${targetFlagsText(tested)}`,
  ];
}
