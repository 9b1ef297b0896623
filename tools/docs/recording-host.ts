import type { CommandHost } from '../../apps/system/common/host.ts';

/** A host without a terminal or input, which appends a command's standard output to `written`. */
export function recordingHost(written: string[]): CommandHost {
  const plain = {
    ready: () => Promise.resolve(),
    terminal: false,
    columns: 80,
    colours: 0,
  } as const;
  return {
    folder: process.cwd(),
    out: { ...plain, write: (text) => void written.push(text) },
    err: { ...plain, write: () => undefined },
    interrupted: new AbortController().signal,
    now: () => 0,
    readInput: () => Promise.resolve({ ok: true, text: '' }),
  };
}
