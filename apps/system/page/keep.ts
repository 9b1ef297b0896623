// `--html DIR`: writes an HTML page with the viewer for each failed test.

import type { Replay } from '../../command-line/index.ts';
import type { BareEngine } from '../runs/engine.ts';
import type { CommandHost } from '../common/host.ts';
import type { FinishedTest } from './carry.ts';

/**
 * Writes the HTML page of a test if it failed. Returns the test's `replay` with the page's path.
 */
export type FailurePageWriter = (finished: FinishedTest) => Promise<Replay>;

/**
 * Returns the function that writes a page for each failure, or undefined without `--html`. It first
 * creates the folder and builds the viewer, so that a problem with either shows before a long run.
 * Errors: a `UsageError`.
 */
export async function createFailurePageWriter(
  { html: pages }: { readonly html?: string | undefined },
  engine: BareEngine,
  { folder, interrupted }: Pick<CommandHost, 'folder' | 'interrupted'>,
): Promise<FailurePageWriter | undefined> {
  if (pages === undefined) return undefined;
  // Import these modules late, so that commands without `--html` start faster.
  const { loadOrBuildPage } = await import('./built.ts');
  const { prepareRunForPage } = await import('./carry.ts');
  const { freePagePath, makePagesFolder, writeViewerPage } = await import('./write.ts');
  makePagesFolder(pages, folder);
  await loadOrBuildPage('viewer');
  return async (finished) => {
    if (finished.result.failure === undefined) return finished.replay;
    const run = await prepareRunForPage(finished, engine, interrupted);
    if (interrupted.aborted) return finished.replay;
    const page = freePagePath(run, pages, folder);
    await writeViewerPage(run, page, folder);
    return { ...finished.replay, page };
  };
}
