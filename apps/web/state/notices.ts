// Sentences about things that went wrong around the run.

import { signal } from '@preact/signals';

export const notices = signal<readonly string[]>([]);
const told = new Set<string>();

export function notify(sentence: string): void {
  if (!notices.peek().includes(sentence)) notices.value = [...notices.peek().slice(-3), sentence];
}

/** For a limit of the browser, which stays as it is. */
export function notifyOnce(sentence: string): void {
  if (!told.has(sentence)) notify(sentence);
  told.add(sentence);
}

export function notifyError(error: unknown): void {
  notify(error instanceof Error ? error.message : String(error));
}

export function dismiss(sentence: string): void {
  notices.value = notices.value.filter((each) => each !== sentence);
}
