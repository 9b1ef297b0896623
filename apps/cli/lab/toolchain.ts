// Chooses the Go version that builds the student's Raft. The Go kit's tool `simgo toolchain` picks
// the version, and a download needs the student's consent.

import { printable } from '../../../sim/view/index.ts';
import { UsageError } from '../../system/common/exit.ts';
import type { CommandHost } from '../../system/common/host.ts';
import { errorForBuildFailure } from './build.ts';
import { type GoCommand, GO_NOT_FOUND_MESSAGE, runGo } from './go.ts';
import { MIN_INSTALLED_GO_MINOR, SUPPORTED_GO_MINOR } from './options.ts';

/** The output of `simgo toolchain -json`; see adapters/go/goroutines/simgo/offer.go. */
type SimgoToolchainAnswer =
  | { readonly program: string; readonly root: string; readonly note: string }
  | { readonly problem: string; readonly offer?: string };

const INSTALL_GO_HINT = `get Go 1.${SUPPORTED_GO_MINOR} from https://go.dev/dl, and put its bin folder first on your PATH; your go.mod can stay as it is`;

/**
 * Finds a supported Go. Calls `onOffer` before it asks or downloads, and throws a `UsageError` if
 * no Go works.
 */
export async function chooseGoToolchain(
  mayDownload: boolean,
  host: CommandHost,
  onOffer: () => void,
): Promise<GoCommand> {
  const installed = await findInstalledGo(host.interrupted);
  let answer = await runSimgoToolchain(installed, [], host.interrupted);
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
    answer = await runSimgoToolchain(installed, ['-download'], host.interrupted);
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

async function findInstalledGo(signal: AbortSignal): Promise<GoCommand> {
  const { stdout, problem } = await runGo({ program: 'go' }, ['version'], signal);
  const version = /\bgo1\.(\d+)\S*/.exec(stdout);
  const minor = Number(version?.[1]);
  if (minor >= SUPPORTED_GO_MINOR) return { program: 'go' };
  // An older Go rejects the kit's go.mod, so turn modules off; simgo needs none.
  if (minor >= MIN_INSTALLED_GO_MINOR) return { program: 'go', settings: { GO111MODULE: 'off' } };
  const but =
    problem === GO_NOT_FOUND_MESSAGE
      ? problem
      : `\`go version\` says ${version?.[0] ?? 'no version number'}`;
  throw new UsageError(
    `lab needs Go 1.${MIN_INSTALLED_GO_MINOR} or newer, but ${but}`,
    INSTALL_GO_HINT,
  );
}

async function runSimgoToolchain(
  go: GoCommand,
  flags: readonly string[],
  signal: AbortSignal,
): Promise<SimgoToolchainAnswer> {
  const words = ['run', '-trimpath', './goroutines/simgo', 'toolchain', '-json', ...flags];
  const { stdout, problem } = await runGo(go, words, signal);
  if (problem !== undefined) throw errorForBuildFailure({ kind: 'builder', message: problem });
  return JSON.parse(stdout) as SimgoToolchainAnswer;
}
