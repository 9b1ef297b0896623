// A ticket as it was typed: the run that it names.

import type { RunSpec } from '../fuzz/index.ts';
import { nameOf } from '../sim/index.ts';
import type { Modules } from '../system/engine-loader.ts';
import { UsageError } from '../system/exit.ts';
import type { Host } from '../system/host.ts';
import { packageVersion } from '../system/version.ts';

/** Whether a text looks like a ticket, sound or damaged, and not like the name of a file. */
export function looksLikeTicket(text: string): boolean {
  return /^\d+\.\d+\.\d+[^:/]*:/.test(text);
}

/** The run that a ticket names. Warns if another version or implementation made it. Errors: a `UsageError` when it is no ticket. */
export function specOfTicket(
  ticket: string,
  { readTicket, raft, wordOf }: Modules,
  { err }: Host,
): RunSpec {
  const read = readTicket(ticket);
  if (!read.ok) throw new UsageError(read.problem, read.hint);
  const { version, implementation: made, spec } = read;
  const ours = packageVersion();
  if (version !== ours) {
    err.write(
      `warning: this ticket was made by version ${version}, and this is ${ours}: the run and its hash may differ\n`,
    );
  }
  const used = raft === undefined ? undefined : wordOf(nameOf(raft.about));
  if (made !== used) {
    const shipped = 'the implementation that ships';
    err.write(
      `warning: this ticket was made with ${made ?? shipped}, and this is ${used ?? shipped}: ` +
        `the run and its hash ${made === undefined || used === undefined ? 'will' : 'may'} differ\n`,
    );
  }
  return spec;
}
