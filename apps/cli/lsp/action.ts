// `whitewater lsp`: starts the language server or its analysis thread, or prints the grammar.

import { parentPort, workerData } from 'node:worker_threads';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import type { CommandHost } from '../../system/common/host.ts';
import { commandName } from '../../command-line/index.ts';
import type { AnalysisThreadData } from './messages.ts';

export async function lspCommand(
  { stdio, grammar }: { readonly stdio?: true | undefined; readonly grammar?: true | undefined },
  host: CommandHost,
): Promise<ExitStatus> {
  // The analysis thread runs this same command, so the package needs no second bundle of the
  // simulator.
  const cancelled = (workerData as Partial<AnalysisThreadData> | null)?.cancelled;
  if (parentPort !== null && cancelled !== undefined) {
    const { serveAnalysisJobs } = await import('./thread.ts');
    serveAnalysisJobs(parentPort, cancelled);
  } else if (grammar) {
    const { textMateGrammar } = await import('./grammar.ts');
    host.out.write(`${JSON.stringify(textMateGrammar(), null, 2)}\n`);
  } else if (stdio) {
    const { startLanguageServer } = await import('./server.ts');
    host.interrupted.addEventListener('abort', () => process.exit(EXIT_STATUS.interrupted));
    startLanguageServer();
  } else {
    throw new UsageError(
      'lsp is for editors, and needs --stdio',
      `let your editor start \`${commandName()} lsp --stdio\`, as docs/reference/editors.md shows`,
    );
  }
  return EXIT_STATUS.ok;
}
