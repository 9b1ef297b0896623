// `whitewater play`: serves the playground, a web page for editing and running scenarios, until the
// command is interrupted.

import { once } from 'node:events';
import { existsSync } from 'node:fs';
import type { Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { resolve } from 'node:path';
import { parseFile, type TestCase } from '../../../dsl/index.ts';
import { loadProjectEngine } from '../../engine/load.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import { type CommandHost, writeJson } from '../../system/common/host.ts';
import type { PageFiles } from '../../system/page/archive.ts';
import { openBrowser } from '../../system/page/browser.ts';
import { loadOrBuildPage } from '../../system/page/built.ts';
import { LOOPBACK_ADDRESS, servePageFiles } from '../../system/page/server.ts';
import { packageVersion } from '../../system/common/version.ts';
import { commandName, shellQuoted } from '../../command-line/index.ts';
import { decodeLink, encodeLink, scenarioOf } from '../../page-data/index.ts';
import { loadSelectedTests } from '../shared/session/load.ts';
import { resolveSeedOption } from '../shared/common/seed.ts';

/**
 * The default port: RAFT on a phone's keypad. It is fixed, because a browser keeps the playground's
 * settings per port.
 */
const DEFAULT_PLAYGROUND_PORT = 7238;

export interface PlayOptions {
  readonly seed: string;
  readonly grep?: string | undefined;
  readonly port?: number | undefined;
  readonly open: boolean;
  readonly json?: true | undefined;
}

/** Serves the playground. `typed` is a file or a link to open; a bad one throws a `UsageError`. */
export async function playCommand(
  typed: string | undefined,
  options: PlayOptions,
  host: CommandHost,
): Promise<ExitStatus> {
  const fragment = typed === undefined ? '' : await playgroundUrlFragment(typed, options, host);
  const { problem } = await decodeLink(fragment, packageVersion());
  if (problem?.kind === 'newer') throw new UsageError(problem.sentence);
  const warnings = problem === null ? [] : [problem.sentence];
  for (const warning of warnings) host.err.write(`warning: ${warning}\n`);
  const server = await startPlaygroundServer(await loadOrBuildPage('playground'), options.port);
  const url = new URL(`http://${LOOPBACK_ADDRESS}:${(server.address() as AddressInfo).port}/`);
  url.hash = fragment;
  if (options.json) writeJson(host.out, { type: 'playground', url, ...(problem && { warnings }) });
  else host.out.write(`${url.href}\n`);
  host.err.write(
    'The playground is at this address, for this machine only. It runs the built-in Raft. Ctrl-C ends it.\n',
  );
  if (options.open) openBrowser(url.href);
  if (!host.interrupted.aborted) await once(host.interrupted, 'abort');
  server.close().closeAllConnections();
  return EXIT_STATUS.interrupted;
}

async function playgroundUrlFragment(
  typed: string,
  { seed, grep }: PlayOptions,
  host: CommandHost,
): Promise<string> {
  const isLink = /^(#|[a-z]+:\/\/|[a-z]+=)/.test(typed) && !existsSync(resolve(host.folder, typed));
  if (isLink) return typed.slice(typed.indexOf('#') + 1);
  const instead = `type ${commandName()} view ${shellQuoted(typed)}`;
  if (typed.endsWith('.jsonl')) throw new UsageError('a recorded trace cannot be changed', instead);
  const engine = await loadProjectEngine([typed], host.folder);
  const { tests, all } = await loadSelectedTests(typed, grep, engine, host);
  const given = scenarioOf(tests[0], resolveSeedOption(seed).seed);
  const scenario = { ...given, text: withEditionLine(given.text, all[0]) };
  return encodeLink({ scenario }, packageVersion()).catch((error: Error) => {
    throw new UsageError(error.message, instead);
  });
}

/**
 * Adds an `edition` line if the file has random runs, and its first test gets its edition from the project file, which the
 * playground cannot read.
 */
function withEditionLine(text: string, { file, sources, edition }: TestCase): string {
  const alone = parseFile(file, text, { read: (path) => sources.get(path) }).tests.at(0);
  const isNeeded =
    edition !== undefined && alone?.edition !== edition && /\brun random\b/i.test(text);
  return !isNeeded ? text : `edition ${edition}\n${text}`;
}

async function startPlaygroundServer(page: PageFiles, port: number | undefined): Promise<Server> {
  try {
    return await servePageFiles(page, port ?? DEFAULT_PLAYGROUND_PORT);
  } catch (error) {
    if (port === undefined) return startPlaygroundServer(page, 0);
    const isTaken = (error as NodeJS.ErrnoException).code === 'EADDRINUSE';
    const reason = isTaken ? 'another program uses it' : (error as Error).message;
    throw new UsageError(`cannot listen on port ${port}: ${reason}`, 'leave out --port');
  }
}
