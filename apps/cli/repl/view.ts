// The REPL's `view`: opens the session so far in the viewer.

import { mkdirSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { parseFile } from '../../../dsl/index.ts';
import { fingerprinted } from '../../system/files/fingerprint.ts';
import { freeName } from '../../system/files/free-name.ts';
import { fileReaderFor } from '../../system/files/port.ts';
import { replaceFile } from '../../system/files/replace.ts';
import { PAGES_FOLDER } from '../../system/page/write.ts';
import { viewCommand } from '../page/view.ts';
import type { PromptTools } from './prompt.ts';

/**
 * Opens the scenario's last test in the viewer. The scenario is first saved beside the HTML pages,
 * so that the commands that the viewer suggests work.
 */
export async function viewScenario(
  scenario: string,
  { session, host, tested, opensBrowser = false }: PromptTools,
): Promise<void> {
  const shown = freeName(`${PAGES_FOLDER}/prompt.raft`, host.folder, 'scenario');
  const path = resolve(host.folder, shown);
  const back = relative(dirname(path), resolve(host.folder, dirname(session.settings.name)));
  const text = scenario.replace(/^\s*use\s+"/gim, (use) => `${use}${back.replaceAll('\\', '/')}/`);
  mkdirSync(dirname(path), { recursive: true });
  replaceFile(path, fingerprinted(text), shown);
  const last = parseFile(shown, text, fileReaderFor({ path }, host.folder)).tests.at(-1);
  const test = last === undefined ? shown : `${shown}:${last.line}`;
  await viewCommand(test, { ...tested, seed: '1', open: opensBrowser }, host);
}
