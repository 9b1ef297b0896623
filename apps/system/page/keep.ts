// `--html DIR`: a page for each failure.

import type { Replay } from '../../../sim/view/index.ts';
import type { Engine } from '../engine-loader.ts';
import type { Host } from '../host.ts';
import type { Finished } from './carry.ts';

/** Writes the page of a test if it failed. Returns its `replay`, which then names the page. */
export type KeepPage = (finished: Finished) => Promise<Replay>;

/** Prepares the folder and the viewer, so that a mistake shows before a long run. Undefined without `html`. Errors: a `UsageError`. */
export async function pageKeeper(
  { html: pages }: { readonly html?: string | undefined },
  engine: Engine,
  { folder, interrupted }: Pick<Host, 'folder' | 'interrupted'>,
): Promise<KeepPage | undefined> {
  if (pages === undefined) return undefined;
  // Loaded here, so that other runs start without them.
  const { builtPage } = await import('./built.ts');
  const { carriedRun } = await import('./carry.ts');
  const { freePage, makePagesFolder, writeViewer } = await import('./write.ts');
  makePagesFolder(pages, folder);
  await builtPage('viewer');
  return async (finished) => {
    if (finished.result.failure === undefined) return finished.replay;
    const run = await carriedRun(finished, engine, interrupted);
    if (interrupted.aborted) return finished.replay;
    const page = freePage(run, pages, folder);
    await writeViewer(run, page, folder);
    return { ...finished.replay, page };
  };
}
