// From a course repository to an adapter. The work is done by adapters/go/course/build.

import type { AdapterReport } from '../../../sim/index.ts';
import { UsageError } from '../../system/exit.ts';
import { type Go, runGo } from './go.ts';
import type { LabOptions, Part } from './options.ts';

/** The adapter, and what was inferred about the student's code. */
export interface Built {
  readonly adapter: string;
  readonly raftFolder: string;
  readonly layout: string;
  readonly parts: readonly { part: Part; written: boolean; why?: string }[];
  /** The last part that the adapter tests. */
  readonly part: Part;
  readonly reports: readonly AdapterReport[];
  readonly timing: {
    readonly electionMinMs: number;
    readonly electionMaxMs: number;
    readonly heartbeatMs: number;
    /** How long the shortest election timeout of a scenario lasts. */
    readonly timeoutMs: number;
  };
  /** The student's name of each kind of request. */
  readonly rpcs?: Readonly<Record<string, string>> | null;
  readonly inferred?: readonly { name: string; found: string; by: string }[] | null;
  readonly missing?: readonly { name: string; candidates?: string[] | null; hint: string }[] | null;
  readonly notes?: readonly string[] | null;
  /** The variables of Figures 2 and 13 for which no field was found. */
  readonly unread?: readonly string[];
  readonly trialFailures?: readonly TrialFailure[];
}

/** A panic, a deadlock or an endless loop in one of the runs with which the fields are inferred. */
export interface TrialFailure {
  readonly kind: string;
  readonly message: string;
  readonly place?: string;
}

/** Go's own message about code that does not compile. */
export class CompileError extends Error {}

/** Errors: a `UsageError` or a `CompileError` for code that cannot be tested. */
export async function buildAdapter(
  go: Go,
  folder: string,
  out: string,
  { part, hint = [] }: LabOptions,
  signal: AbortSignal,
): Promise<Built> {
  const words = [
    // The builder runs simgo with `-trimpath` too, so Go compiles their standard library once.
    ...['run', '-trimpath', './course/build', '-folder', folder, '-out', out],
    ...(part === undefined ? [] : ['-part', part]),
    ...hint.flatMap((one) => ['-hint', one]),
  ];
  const { stdout, problem } = await runGo(go, words, signal);
  if (problem !== undefined) throw errorOf({ kind: 'builder', message: problem });
  const answer = JSON.parse(stdout) as Built | { refusal: Refusal };
  if ('refusal' in answer) throw errorOf(answer.refusal);
  return answer;
}

interface Refusal {
  readonly kind: string;
  readonly message: string;
}

const SPACE =
  "free some space for the results, the temporary folder and Go's cache (go env GOCACHE)";
const ACCESS = 'let Go write there, or name another folder with --out, TMPDIR or GOCACHE';
const MEMORY = 'close other programs, and type the command again';

/** How Go's tools end a line about a fault of the machine, and what helps. */
const MACHINE_FAULTS: readonly (readonly [RegExp, string])[] = [
  [/(no space left on device|dis[ck] quota exceeded|not enough space on the disk\.?)$/i, SPACE],
  [/(read-only file system|permission denied|access is denied\.?)$/i, ACCESS],
  [/(cannot allocate memory|signal: killed|too many open files|temporarily unavailable)$/, MEMORY],
];

/** Blames the student's code only if the compiler names a line of it. */
export function errorOf({ kind, message }: Refusal): UsageError | CompileError {
  const lines = message.split('\n').map((line) => line.trimEnd());
  for (const [ending, hint] of MACHINE_FAULTS) {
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
