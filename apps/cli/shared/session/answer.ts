// Waits for the result of a run that a worker thread makes in advance.

import { readSignals } from '../../../system/runs/execute.ts';

/**
 * Resolves to a worker thread's answer, or to undefined as soon as `signal` is aborted. After an
 * abort it stops waiting, because a thread that is blocked on its adapter notices the signal late.
 */
export async function awaitThreadAnswer<Answer>(
  asked: Promise<Answer | undefined>,
  signal: AbortSignal,
): Promise<Answer | undefined> {
  const answer = await new Promise<Answer | undefined>((resolve) => {
    const abort = (): void => resolve(undefined);
    if (signal.aborted) return abort();
    signal.addEventListener('abort', abort, { once: true });
    void asked.then(resolve).finally(() => signal.removeEventListener('abort', abort));
  });
  await readSignals();
  return signal.aborted ? undefined : answer;
}
