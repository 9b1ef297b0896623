// Builds an adapter from a course repository, by running adapters/go/course/build.

import type { AdapterReport } from '../../../sim/index.ts';
import { UsageError } from '../../system/common/exit.ts';
import { type GoCommand, runGo } from './go.ts';
import type { LabOptions, CoursePart } from './options.ts';

/**
 * The adapter that `lab` built for a student's Raft, and what the build inferred about that code.
 */
export interface BuiltLabAdapter {
  readonly adapter: string;
  readonly raftFolder: string;
  readonly layout: string;
  readonly parts: readonly { part: CoursePart; written: boolean; why?: string }[];
  /** The last part of the course that the adapter tests. */
  readonly part: CoursePart;
  readonly reports: readonly AdapterReport[];
  readonly timing: {
    readonly electionMinMs: number;
    readonly electionMaxMs: number;
    readonly heartbeatMs: number;
    /**
     * How many milliseconds on the student's clock equal a scenario's minimum election timeout.
     * This sets the length of a tick.
     */
    readonly timeoutMs: number;
  };
  /** The name of each kind of RPC in the student's code. */
  readonly rpcs?: Readonly<Record<string, string>> | null;
  readonly inferred?: readonly { name: string; found: string; by: string }[] | null;
  readonly missing?: readonly { name: string; candidates?: string[] | null; hint: string }[] | null;
  readonly notes?: readonly string[] | null;
  /**
   * The variables of the Raft paper's Figures 2 and 13 that match no field of the student's Raft.
   */
  readonly unread?: readonly string[];
  readonly trialFailures?: readonly TrialRunFailure[];
}

/**
 * A panic, deadlock or endless loop of the student's Raft in a trial run. The build makes trial
 * runs to infer which of the student's fields holds which of Raft's variables.
 */
export interface TrialRunFailure {
  readonly kind: string;
  readonly message: string;
  readonly place?: string;
}

/** The student's code does not compile. The message is the Go compiler's output. */
export class CompileError extends Error {}

/**
 * Builds the adapter in `out`. Throws a `CompileError` or a `UsageError` if the student's code
 * cannot be tested.
 */
export async function buildLabAdapter(
  go: GoCommand,
  folder: string,
  out: string,
  { part, hint = [] }: LabOptions,
  signal: AbortSignal,
): Promise<BuiltLabAdapter> {
  const words = [
    // The build program compiles simgo, the tool that patches Go's runtime, with `-trimpath`. Using
    // the same flag here lets Go compile the standard library once for both.
    ...['run', '-trimpath', './course/build', '-folder', folder, '-out', out],
    ...(part === undefined ? [] : ['-part', part]),
    ...hint.flatMap((one) => ['-hint', one]),
  ];
  const { stdout, problem } = await runGo(go, words, signal);
  if (problem !== undefined) throw errorForBuildFailure({ kind: 'builder', message: problem });
  const answer = JSON.parse(stdout) as BuiltLabAdapter | { refusal: BuildFailure };
  if ('refusal' in answer) throw errorForBuildFailure(answer.refusal);
  return answer;
}

interface BuildFailure {
  readonly kind: string;
  readonly message: string;
}

const DISK_SPACE_HINT =
  "free some space for the results, the temporary folder and Go's cache (go env GOCACHE)";
const WRITE_PERMISSION_HINT =
  'let Go write there, or name another folder with --out, TMPDIR or GOCACHE';
const OUT_OF_MEMORY_HINT = 'close other programs, and type the command again';

/** Errors of Go's tools that come from the machine, such as a full disk, each with its hint. */
const MACHINE_ERROR_HINTS: readonly (readonly [RegExp, string])[] = [
  [
    /(no space left on device|dis[ck] quota exceeded|not enough space on the disk\.?)$/i,
    DISK_SPACE_HINT,
  ],
  [/(read-only file system|permission denied|access is denied\.?)$/i, WRITE_PERMISSION_HINT],
  [
    /(cannot allocate memory|signal: killed|too many open files|temporarily unavailable)$/,
    OUT_OF_MEMORY_HINT,
  ],
];

/**
 * Converts a failed build into an error. It is a `CompileError` only if the compiler names a line
 * of code.
 */
export function errorForBuildFailure({ kind, message }: BuildFailure): UsageError | CompileError {
  const lines = message.split('\n').map((line) => line.trimEnd());
  for (const [ending, hint] of MACHINE_ERROR_HINTS) {
    const line = lines.find((one) => ending.test(one));
    if (line === undefined) continue;
    return new UsageError(
      `cannot build the adapter: ${line.replace(/^Your Raft .*?: /, '')}`,
      hint,
    );
  }
  if (kind === 'compile' && /(\.go|go\.mod):\d+/.test(message)) return new CompileError(message);
  if (kind !== 'compile' && kind !== 'builder') return new UsageError(message);
  return new UsageError(`cannot build the adapter: ${lines[0]}`, ...lines.slice(1, 11));
}
