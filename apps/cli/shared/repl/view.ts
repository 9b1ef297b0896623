// The REPL's `view`: opens the session so far in the viewer.

import { mkdirSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { parseFile } from '../../../../dsl/index.ts';
import { withFingerprintComment } from '../../../system/files/fingerprint.ts';
import { freeFileName } from '../../../system/files/free-name.ts';
import { createConfinedFileReader } from '../../../system/files/port.ts';
import { replaceFile } from '../../../system/files/replace.ts';
import { DEFAULT_PAGES_FOLDER } from '../../../system/page/write.ts';
import { runFileForViewer, showInViewer } from '../viewer/show.ts';
import type { ReplContext } from './prompt.ts';

/**
 * Opens the scenario's last test in the viewer. The scenario is first saved beside the HTML pages,
 * so that the commands that the viewer suggests work.
 */
export async function viewScenario(
  scenario: string,
  { session, host, tested, opensBrowser = false }: ReplContext,
): Promise<void> {
  const shown = freeFileName(`${DEFAULT_PAGES_FOLDER}/prompt.raft`, host.folder, 'scenario');
  const path = resolve(host.folder, shown);
  const back = relative(dirname(path), resolve(host.folder, dirname(session.settings.name)));
  const text = scenario.replace(/^\s*use\s+"/gim, (use) => `${use}${back.replaceAll('\\', '/')}/`);
  mkdirSync(dirname(path), { recursive: true });
  replaceFile(path, withFingerprintComment(text), shown);
  const last = parseFile(shown, text, createConfinedFileReader({ path }, host.folder)).tests.at(-1);
  const test = last === undefined ? shown : `${shown}:${last.line}`;
  const options = { ...tested, seed: '1', open: opensBrowser };
  await showInViewer(await runFileForViewer(test, options, host), options, host);
}
