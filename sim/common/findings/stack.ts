// Where a library was in its own code. All texts are the user's, so views must escape them.

import type { NodeId } from '../../../core/index.ts';

/** The library calls its host to send, store or apply, or it panics. */
export const STACK_OCCASIONS = ['send', 'store', 'apply', 'panic'] as const;

export interface StackFrame {
  readonly function: string;
  readonly file: string;
  /** From 1; 0 if it is unknown. */
  readonly line: number;
}

export interface Stack {
  readonly at: (typeof STACK_OCCASIONS)[number];
  /** Innermost first. */
  readonly frames: readonly StackFrame[];
}

/** A stack of a node, and when it was taken. */
export interface NodeStack extends Stack {
  readonly node: NodeId;
  readonly tick: number;
}

/** Where a node was when its adapter reported a violation of a rule of its own. */
export interface ReportedAt {
  readonly node: NodeId;
  /** Innermost first, with those of the adapter. */
  readonly frames: readonly StackFrame[];
}

/** The answer `panic` of an adapter, from version 4 of the protocol on. */
export interface Panic {
  readonly node: NodeId;
  /** The library's words, or what the adapter has detected, without the node and the kind. */
  readonly message: string;
  /** What the adapter has detected, such as `deadlock`, and where, such as `raft.go:12`. */
  readonly kind?: string;
  readonly place?: string;
  /** From the function that panicked outwards. Empty if the adapter names none. */
  readonly frames: readonly StackFrame[];
  /**
   * If the panic is in a function without a name: the frames that are further in than the first of
   * `frames`.
   */
  readonly nameless?: readonly StackFrame[];
}

const FRAMES_MAX = 5;
const TEXT_MAX = 300;

/** The innermost frames of a stack, with texts of bounded length. */
export function topFrames(frames: readonly StackFrame[], most = FRAMES_MAX): StackFrame[] {
  return frames.slice(0, most).map((frame) => ({
    function: frame.function.slice(0, TEXT_MAX),
    file: frame.file.slice(-TEXT_MAX),
    line: frame.line,
  }));
}

/** Where npm, pip and Go put dependencies. The folder of a Go module ends with its version. */
const OF_DEPENDENCY = /(?:^|[\\/])(?:node_modules|(?:site|dist)-packages|vendor)[\\/]|@v\d+\.\d/;

/** A server sends and stores through frameworks, whose frames would push its own out of a report. */
export function ownFramesFirst(frames: readonly StackFrame[]): StackFrame[] {
  const rankOf = ({ file }: StackFrame): number => Number(OF_DEPENDENCY.test(file));
  return frames.toSorted((one, other) => rankOf(one) - rankOf(other));
}

/** A type or a package that logs or asserts. `log` alone is often the Raft log. */
const OF_HELPERS =
  /logger\b|\b(?:logging|slf4j|slog|hclog|zap|logrus|asserts?|preconditions|validit)\W/i;
/** A function that panics on behalf of its caller. */
const HELPER =
  /^_*(?:(?:[Aa]ssert|[Pp]anic|[Ff]atal|[Mm]ust|[Rr]equire)(?:f|ln)?(?![a-z])|(?:[Ii]nvariant|[Uu]nreachable|[Ff]ail|check(?:State|Argument|NotNull))$)/;

/**
 * The stack of a panic from the function that is to blame. Many panics share a logger or an assertion helper, and a
 * name such as `<lambda>` fits many functions.
 */
export function blamedFrames(frames: readonly StackFrame[]): StackFrame[] {
  const first = frames.findIndex(isBlamed);
  return first < 0 ? [] : topFrames(frames.slice(first));
}

/** The frames that `blamedFrames` skips for lack of a name. They have the line of the panic all the same. */
export function namelessFrames(frames: readonly StackFrame[]): StackFrame[] {
  const end = frames.findIndex(isBlamed);
  return topFrames(frames.slice(0, end < 0 ? undefined : end).filter((frame) => !isHelper(frame)));
}

function isBlamed(frame: StackFrame): boolean {
  return !isHelper(frame) && !/^(?:<(?!init>).*>)?$/.test(lastNameOf(frame));
}

function isHelper(frame: StackFrame): boolean {
  return OF_HELPERS.test(frame.function.slice(0, TEXT_MAX)) || HELPER.test(lastNameOf(frame));
}

function lastNameOf(frame: StackFrame): string {
  return frame.function.slice(0, TEXT_MAX).split(/[.:]/).at(-1) ?? '';
}
