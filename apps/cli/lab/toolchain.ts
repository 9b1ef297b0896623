// Which Go builds the student's Raft. `simgo toolchain` decides, and the student allows a download.

import { printable } from '../../../sim/view/index.ts';
import { UsageError } from '../../system/exit.ts';
import type { Host } from '../../system/host.ts';
import { errorOf } from './build.ts';
import { type Go, NO_GO, runGo } from './go.ts';
import { GO_MINOR_MIN, GO_RANGE } from './options.ts';

/** As printed by adapters/go/goroutines/simgo/offer.go. */
type Answer =
  | { readonly program: string; readonly root: string; readonly note: string }
  | { readonly problem: string; readonly offer?: string };

const INSTALL = `get Go ${GO_RANGE} from https://go.dev/dl, and put its bin folder first on your PATH; your go.mod can stay as it is`;

/** Calls `onOffer` before it asks or downloads. Errors: a `UsageError` if no Go works. */
export async function chooseGo(mayDownload: boolean, host: Host, onOffer: () => void): Promise<Go> {
  const installed = await installedGo(host.interrupted);
  let answer = await askSimgo(installed, [], host.interrupted);
  if ('problem' in answer && answer.offer !== undefined) {
    const { problem, offer } = answer;
    const download = `download ${offer} into your cache folder`;
    const question = `lab needs another Go: ${printable(problem)}.\nLet Go ${download}? Your own Go stays as it is.`;
    onOffer();
    if (!mayDownload && (await host.confirm?.(question)) !== true) {
      const hints = [`add --download-go to let Go ${download}`, `or ${INSTALL}`];
      throw new UsageError(`lab needs another Go: ${problem}`, ...hints);
    }
    host.err.write(`Downloading ${offer}. With the first build, this can take a few minutes.\n`);
    answer = await askSimgo(installed, ['-download'], host.interrupted);
  }
  if ('problem' in answer) {
    const [first, ...more] = answer.problem.split(/\s*\n\s*/);
    throw new UsageError(first, ...more, INSTALL);
  }
  if (answer.note !== '') host.err.write(`note: ${printable(answer.note)}\n`);
  // `go run` puts its own folder first on the PATH, so the builder uses this Go too.
  return { program: answer.program, settings: { GOROOT: answer.root } };
}

async function installedGo(signal: AbortSignal): Promise<Go> {
  const { stdout, problem } = await runGo({ program: 'go' }, ['version'], signal);
  const version = /\bgo1\.(\d+)\S*/.exec(stdout);
  const minor = Number(version?.[1]);
  if (minor > GO_MINOR_MIN) return { program: 'go' };
  // This Go rejects the kit's go.mod, but simgo needs no module.
  if (minor === GO_MINOR_MIN) return { program: 'go', settings: { GO111MODULE: 'off' } };
  const but =
    problem === NO_GO ? problem : `\`go version\` says ${version?.[0] ?? 'no version number'}`;
  throw new UsageError(`lab needs Go 1.${GO_MINOR_MIN} or newer, but ${but}`, INSTALL);
}

async function askSimgo(go: Go, flags: readonly string[], signal: AbortSignal): Promise<Answer> {
  const words = ['run', '-trimpath', './goroutines/simgo', 'toolchain', '-json', ...flags];
  const { stdout, problem } = await runGo(go, words, signal);
  if (problem !== undefined) throw errorOf({ kind: 'builder', message: problem });
  return JSON.parse(stdout) as Answer;
}
