// `whitewater check`: parses and validates `.raft` files, without running their tests.

import { loadProjectEngine } from '../../engine/load.ts';
import { EXIT_STATUS, type ExitStatus, noTestsError } from '../../system/common/exit.ts';
import { collectFilesOrStdin } from '../../system/files/collect.ts';
import {
  yieldToEventLoop,
  type CommandHost,
  maxLineWidth,
  writeJson,
} from '../../system/common/host.ts';
import { counted, wrappedWithHangingIndent } from '../../../sim/view/index.ts';
import { openReporter } from '../shared/report/create.ts';
import { hasErrors, loadFile } from '../shared/session/load.ts';

/** Prints the diagnostics of `.raft` files, and returns the exit status. */
export async function checkFilesCommand(
  paths: readonly string[],
  json: boolean,
  host: CommandHost,
): Promise<ExitStatus> {
  const files = await collectFilesOrStdin(paths, host);
  const engine = await loadProjectEngine(paths, host.folder);
  const { reporter } = openReporter({ json }, engine, host);
  let tests = 0;
  let bad = 0;
  let defining = 0;
  for (const file of files) {
    await yieldToEventLoop();
    if (host.interrupted.aborted) return EXIT_STATUS.interrupted;
    const loaded = loadFile(engine, file, host.folder);
    const good = loaded.ok && !hasErrors(loaded.loaded.parsed);
    if (!good) bad += 1;
    if (loaded.ok) {
      tests += loaded.loaded.parsed.tests.length;
      if (/^\s*define\b/im.test(loaded.loaded.parsed.text)) defining += 1;
    }
    if (loaded.ok) reporter.diagnosed(loaded.loaded.parsed, loaded.loaded.refusals);
    else reporter.unreadable(file.shown, loaded.problem);
  }
  const status = bad > 0 || tests + defining === 0 ? EXIT_STATUS.usage : EXIT_STATUS.ok;
  if (json) {
    writeJson(host.out, { type: 'summary', files: files.length, tests, badFiles: bad, status });
  } else {
    if (bad === 0 && status !== EXIT_STATUS.ok) throw noTestsError(files.map(({ shown }) => shown));
    const verdict = bad > 0 ? `errors in ${counted(bad, 'file')}` : 'no errors';
    const sentence = `${counted(files.length, 'file')}, ${counted(tests, 'test')}, ${verdict}`;
    host.out.write(`${wrappedWithHangingIndent(sentence, maxLineWidth(host.out)).join('\n')}\n`);
  }
  return status;
}
