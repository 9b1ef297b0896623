// From a course repository to an adapter. The work is done by adapters/go/course/build.

import { execFile } from 'node:child_process';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Report } from '../../../sim/index.ts';
import { UsageError } from '../../system/exit.ts';
import { packageRoot } from '../../system/version.ts';
import { GO_RANGE, GO_VERSIONS, type LabOptions, type Part } from './options.ts';

/** The adapter, and what was inferred about the student's code. */
export interface Built {
  readonly adapter: string;
  readonly raftFolder: string;
  readonly layout: string;
  readonly parts: readonly { part: Part; written: boolean; why?: string }[];
  /** The last part that the adapter tests. */
  readonly part: Part;
  readonly reports: readonly Report[];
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
}

/** Go's own message about code that does not compile. */
export class CompileError extends Error {}

/** Errors: a `UsageError` or a `CompileError` for code that cannot be tested. */
export async function buildAdapter(
  folder: string,
  out: string,
  { part, hint = [] }: LabOptions,
  signal: AbortSignal,
): Promise<Built> {
  const words = [
    ...['run', './course/build', '-folder', folder, '-out', out],
    ...(part === undefined ? [] : ['-part', part]),
    ...hint.flatMap((one) => ['-hint', one]),
  ];
  const { stdout, problem } = await go(words, join(packageRoot(), 'adapters', 'go'), signal);
  if (problem !== undefined) {
    const [first, ...more] = problem.split('\n');
    throw new UsageError(`cannot build the adapter: ${first}`, ...more.slice(0, 10));
  }
  const answer = JSON.parse(stdout) as Built | { refusal: { kind: string; message: string } };
  if (!('refusal' in answer)) return answer;
  const { kind, message } = answer.refusal;
  throw kind === 'compile' ? new CompileError(message) : new UsageError(message);
}

/** Errors: a `UsageError` unless a supported Go is on the PATH. An old one cannot even compile the builder. */
export async function checkGo(signal: AbortSignal): Promise<void> {
  const { stdout, problem } = await go(['version'], tmpdir(), signal);
  const version = /\bgo(\d+\.\d+)\S*/.exec(stdout);
  if (version !== null && GO_VERSIONS.includes(version[1])) return;
  const but =
    problem === NO_GO ? problem : `\`go version\` says ${version?.[0] ?? 'no version number'}`;
  throw new UsageError(
    `lab needs Go ${GO_RANGE}, but ${but}`,
    'get one from https://go.dev/dl, and put its bin folder first on your PATH; your go.mod can stay as it is',
  );
}

const NO_GO = 'there is no `go` on the PATH';

/** The user's settings for other projects must not reach this build. */
const GO_SETTINGS = { GOTOOLCHAIN: 'local', GOWORK: 'off', GOFLAGS: '', GO111MODULE: 'on' };

function go(
  words: readonly string[],
  cwd: string,
  signal: AbortSignal,
): Promise<{ readonly stdout: string; readonly problem?: string }> {
  const settings = { cwd, signal, env: { ...process.env, ...GO_SETTINGS }, maxBuffer: 64 << 20 };
  return new Promise((resolve) => {
    execFile('go', words, settings, (error, stdout, stderr) => {
      if (error === null) return resolve({ stdout });
      resolve({
        stdout,
        problem: error.code === 'ENOENT' ? NO_GO : stderr.trim() || error.message,
      });
    });
  });
}
