// Where in its own code a library broke a rule, or panicked.

import { endpointName, type NodeStack, type Panic, type ReportedAt } from '../../index.ts';
import { printable } from './printable.ts';

/** A stack in printable lines. */
export interface ShownStack {
  /** The node and what it was doing, such as `n4 stores`. */
  readonly title: string;
  /** Undefined for a panic or an adapter's report, which ends the run. */
  readonly tick: number | undefined;
  /** `at raft.(*Raft).appendEntries (raft.go:1480)`, innermost first. */
  readonly frames: readonly string[];
}

const STACK_OCCASION_VERBS = {
  send: 'sends',
  store: 'stores',
  apply: 'applies',
  panic: 'panics',
} as const;

export function stacksOf({
  stacks = [],
  panic,
  reportedAt,
}: {
  readonly stacks?: readonly NodeStack[] | undefined;
  readonly panic?: Panic | undefined;
  readonly reportedAt?: ReportedAt | undefined;
}): ShownStack[] {
  if (reportedAt !== undefined) {
    const title = `${endpointName(reportedAt.node)} reports it`;
    return [{ title, tick: undefined, frames: reportedAt.frames.map(frameText) }];
  }
  const inPanic = [...(panic?.nameless ?? []), ...(panic?.frames ?? [])];
  const all =
    panic === undefined
      ? stacks
      : [{ node: panic.node, at: 'panic', tick: undefined, frames: inPanic } as const];
  return all
    .filter(({ frames }) => frames.length > 0)
    .map(({ node, at, tick, frames }) => ({
      title: `${endpointName(node)} ${STACK_OCCASION_VERBS[at]}`,
      tick,
      frames: frames.map(frameText),
    }));
}

/** The title with its tick, and the frames. */
export function stackLines({ title, tick, frames }: ShownStack): string[] {
  return [tick === undefined ? title : `${title} in tick ${tick}`, ...frames];
}

function frameText({ function: name, file, line }: NodeStack['frames'][number]): string {
  const place = `${file.split(/[\\/]/).at(-1) ?? ''}${line > 0 ? `:${line}` : ''}`;
  // CI systems obey `##[…]` anywhere, and `::…` wherever a wrapped line happens to begin.
  return printable(`at ${name} (${place})`)
    .replace(/(?<=\s)::/g, '∷')
    .replace(/##(?=\w*\[)/g, '#·');
}
