// Waits for what a thread has run in advance.

import { breathe } from '../../system/host.ts';

/** Undefined once the signal has come. That ends the wait, because a thread that waits for its adapter is late to see it. */
export async function answerOf<Answer>(
  asked: Promise<Answer | undefined>,
  signal: AbortSignal,
): Promise<Answer | undefined> {
  const answer = await new Promise<Answer | undefined>((resolve) => {
    const abort = (): void => resolve(undefined);
    if (signal.aborted) return abort();
    signal.addEventListener('abort', abort, { once: true });
    void asked.then(resolve).finally(() => signal.removeEventListener('abort', abort));
  });
  // Ctrl-C also ends the adapter of a thread, which is no finding. The first turn may end before signals are read.
  await breathe();
  await breathe();
  return signal.aborted ? undefined : answer;
}
