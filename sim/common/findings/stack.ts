// Stack traces of the library under test. Their strings come from the user's code, so views must escape them.

import type { NodeId } from '../../../core/index.ts';

/**
 * The moments at which a stack is captured: the library calls its host to send, store or apply, or it panics.
 */
export const STACK_OCCASIONS = ['send', 'store', 'apply', 'panic'] as const;

export interface StackFrame {
  readonly function: string;
  readonly file: string;
  /** The line number, from 1. 0 if it is unknown. */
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

/** The node and the stack at which an adapter reported a violation of one of its own rules. */
export interface ReportedAt {
  readonly node: NodeId;
  /** Innermost first, including the adapter's own frames. */
  readonly frames: readonly StackFrame[];
}

/** A crash as an adapter reports it. */
export interface Panic {
  readonly node: NodeId;
  /** The library's words, or what the adapter has detected, without the node and the kind. */
  readonly message: string;
  /** What the adapter has detected, such as `deadlock`, and where, such as `raft.go:12`. */
  readonly kind?: string;
  readonly place?: string;
  /** From the function that panicked outwards. Empty if the adapter names none. */
  readonly frames: readonly StackFrame[];
  /** If the panic is in an anonymous function: the frames between the panic and the first of `frames`. */
  readonly nameless?: readonly StackFrame[];
}

const FRAMES_MAX = 5;
const FRAME_TEXT_MAX = 300;

/** The innermost frames of a stack, with texts of bounded length. */
export function topFrames(frames: readonly StackFrame[], most = FRAMES_MAX): StackFrame[] {
  return frames.slice(0, most).map((frame) => ({
    function: frame.function.slice(0, FRAME_TEXT_MAX),
    file: frame.file.slice(-FRAME_TEXT_MAX),
    line: frame.line,
  }));
}

/** Matches the paths in which npm, pip and Go keep dependencies. A Go module's folder ends with its version. */
const DEPENDENCY_PATH = /(?:^|[\\/])(?:node_modules|(?:site|dist)-packages|vendor)[\\/]|@v\d+\.\d/;

/**
 * Sorts the frames of dependencies last. A server sends and stores through frameworks, whose frames would
 * otherwise push the server's own frames out of a report.
 */
export function ownFramesFirst(frames: readonly StackFrame[]): StackFrame[] {
  const rankOf = ({ file }: StackFrame): number => Number(DEPENDENCY_PATH.test(file));
  return frames.toSorted((one, other) => rankOf(one) - rankOf(other));
}

/**
 * Matches the names of logging and assertion types or packages. Plain `log` is left out: it is often the Raft
 * log.
 */
const LOGGING_OR_ASSERT_PACKAGE =
  /logger\b|\b(?:logging|slf4j|slog|hclog|zap|logrus|asserts?|preconditions|validit)\W/i;
/** Matches the names of functions that panic on behalf of their caller, such as `assert` or `Panicf`. */
const PANIC_HELPER_NAME =
  /^_*(?:(?:[Aa]ssert|[Pp]anic|[Ff]atal|[Mm]ust|[Rr]equire)(?:f|ln)?(?![a-z])|(?:[Ii]nvariant|[Uu]nreachable|[Ff]ail|check(?:State|Argument|NotNull))$)/;

/**
 * The stack of a panic, starting at the first function that identifies it. Skips loggers, assertion helpers and
 * anonymous functions such as `<lambda>`, which many unrelated panics share.
 */
export function blamedFrames(frames: readonly StackFrame[]): StackFrame[] {
  const first = frames.findIndex(isPanicSiteFrame);
  return first < 0 ? [] : topFrames(frames.slice(first));
}

/** The anonymous frames that `blamedFrames` skips. They are still needed for the line of the panic. */
export function namelessFrames(frames: readonly StackFrame[]): StackFrame[] {
  const end = frames.findIndex(isPanicSiteFrame);
  return topFrames(
    frames.slice(0, end < 0 ? undefined : end).filter((frame) => !isPanicHelperFrame(frame)),
  );
}

function isPanicSiteFrame(frame: StackFrame): boolean {
  return !isPanicHelperFrame(frame) && !/^(?:<(?!init>).*>)?$/.test(unqualifiedFunctionName(frame));
}

function isPanicHelperFrame(frame: StackFrame): boolean {
  return (
    LOGGING_OR_ASSERT_PACKAGE.test(frame.function.slice(0, FRAME_TEXT_MAX)) ||
    PANIC_HELPER_NAME.test(unqualifiedFunctionName(frame))
  );
}

function unqualifiedFunctionName(frame: StackFrame): string {
  return frame.function.slice(0, FRAME_TEXT_MAX).split(/[.:]/).at(-1) ?? '';
}
