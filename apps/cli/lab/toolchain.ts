// Chooses the Go version that builds the student's Raft. The Go kit's tool `simgo toolchain` picks
// the version, and a download needs the student's consent.

import { printable } from '../../../sim/view/index.ts';
import { UsageError } from '../../system/exit.ts';
import type { Host } from '../../system/host.ts';
import { buildErrorOf } from './build.ts';
import { type GoCommand, NO_GO, runGo } from './go.ts';
import { GO_MINOR_MIN, GO_RANGE } from './options.ts';

/** The output of `simgo toolchain -json`; see adapters/go/goroutines/simgo/offer.go. */
type SimgoToolchainAnswer =
  | { readonly program: string; readonly root: string; readonly note: string }
  | { readonly problem: string; readonly offer?: string };

const INSTALL_GO_HINT = `get Go ${GO_RANGE} from https://go.dev/dl, and put its bin folder first on your PATH; your go.mod can stay as it is`;

/**
 * Finds a supported Go. Calls `onOffer` before it asks or downloads, and throws a `UsageError` if
 * no Go works.
 */
export async function chooseGo(
  mayDownload: boolean,
  host: Host,
  onOffer: () => void,
): Promise<GoCommand> {
  const installed = await installedGo(host.interrupted);
  let answer = await askSimgo(installed, [], host.interrupted);
  if ('problem' in answer && answer.offer !== undefined) {
    const { problem, offer } = answer;
    const download = `download ${offer} into your cache folder`;
    const question = `lab needs another Go: ${printable(problem)}.\nLet Go ${download}? Your own Go stays as it is.`;
    onOffer();
    if (!mayDownload && (await host.confirm?.(question)) !== true) {
      const hints = [`add --download-go to let Go ${download}`, `or ${INSTALL_GO_HINT}`];
      throw new UsageError(`lab needs another Go: ${problem}`, ...hints);
    }
    host.err.write(`Downloading ${offer}. With the first build, this can take a few minutes.\n`);
    answer = await askSimgo(installed, ['-download'], host.interrupted);
  }
  if ('problem' in answer) {
    const [first, ...more] = answer.problem.split(/\s*\n\s*/);
    throw new UsageError(first, ...more, INSTALL_GO_HINT);
  }
  if (answer.note !== '') host.err.write(`note: ${printable(answer.note)}\n`);
  // `go run` puts its own folder first on the PATH, so the build program that it starts uses this
  // Go too.
  return { program: answer.program, settings: { GOROOT: answer.root } };
}

async function installedGo(signal: AbortSignal): Promise<GoCommand> {
  const { stdout, problem } = await runGo({ program: 'go' }, ['version'], signal);
  const version = /\bgo1\.(\d+)\S*/.exec(stdout);
  const minor = Number(version?.[1]);
  if (minor > GO_MINOR_MIN) return { program: 'go' };
  // Go 1.21 rejects the kit's go.mod, so turn modules off; simgo needs none.
  if (minor === GO_MINOR_MIN) return { program: 'go', settings: { GO111MODULE: 'off' } };
  const but =
    problem === NO_GO ? problem : `\`go version\` says ${version?.[0] ?? 'no version number'}`;
  throw new UsageError(`lab needs Go 1.${GO_MINOR_MIN} or newer, but ${but}`, INSTALL_GO_HINT);
}

async function askSimgo(
  go: GoCommand,
  flags: readonly string[],
  signal: AbortSignal,
): Promise<SimgoToolchainAnswer> {
  const words = ['run', '-trimpath', './goroutines/simgo', 'toolchain', '-json', ...flags];
  const { stdout, problem } = await runGo(go, words, signal);
  if (problem !== undefined) throw buildErrorOf({ kind: 'builder', message: problem });
  return JSON.parse(stdout) as SimgoToolchainAnswer;
}
