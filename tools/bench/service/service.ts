// What the benchmark needs of a replicated service.

import type { ChildProcess } from 'node:child_process';

/** One connection to the leader, with one write in progress at a time. */
export interface Writer {
  /** Errors: rejects unless the write is acknowledged. */
  write(key: string, value: string): Promise<void>;
  close(): void;
}

/** Three running processes that have a leader. */
export interface Service {
  connect(): Writer;
  /** What should not happen without a fault, in words. */
  incidents(): string[];
}

/** Starts the processes with their files in `folder`, and adds them to `children`. */
export type Start = (folder: string, children: ChildProcess[]) => Promise<Service>;
