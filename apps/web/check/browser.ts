// Chromium, and the built page in it, for the checks, the picture and the benchmark.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type Browser, chromium, type Page } from 'playwright-core';

export const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
/** The playground, opened from disk. */
export const PLAYGROUND = pathToFileURL(join(ROOT, 'dist/page/index.html')).href;
export const DESKTOP = { viewport: { width: 1440, height: 900 } };

const scratch = mkdtempSync(join(tmpdir(), 'whitewater-page-'));
process.on('exit', () => rmSync(scratch, { recursive: true, force: true }));

/** Starts the browser that `CHROMIUM` names, or the one on the PATH. */
export function launch(): Promise<Browser> {
  const { CHROMIUM, PATH = '' } = process.env;
  const candidates = [
    'chromium-headless-shell',
    'chromium',
    'chromium-browser',
    'google-chrome',
  ].flatMap((name) => PATH.split(delimiter).map((folder) => join(folder, name)));
  const executablePath = CHROMIUM ?? candidates.find((path) => existsSync(path));
  if (executablePath === undefined)
    throw new Error(
      'Chromium is not on the PATH: type `apt-get install chromium`, or set CHROMIUM',
    );
  return chromium.launch({ executablePath, args: ['--disable-gpu', '--disable-quic'] });
}

/** Waits until the page has computed and drawn everything. */
export async function settled(page: Page): Promise<void> {
  await page.locator('[data-activity=idle] .cm-content').waitFor({ state: 'attached' });
  await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => setTimeout(drawn))));
}

/** Writes a file that is removed at the end. Returns its path. */
export function scratchFile(name: string, text = ''): string {
  writeFileSync(join(scratch, name), text);
  return join(scratch, name);
}

/** Runs the command, and returns what it prints. Errors: it prints nothing but an error. */
export function whitewater(...words: string[]): string {
  return whitewaterIn(ROOT, ...words);
}

export function whitewaterIn(cwd: string, ...words: string[]): string {
  const { stdout, stderr, status } = spawnSync(
    process.execPath,
    [join(ROOT, 'bin/whitewater.js'), ...words],
    {
      cwd,
      encoding: 'utf8',
    },
  );
  if (status !== 0 && stdout === '') throw new Error(`whitewater ${words.join(' ')}: ${stderr}`);
  return stdout;
}

let viewers = 0;

/** Writes the HTML file for a scenario or trace. Returns its address. */
export function viewerOf(file: string, ...options: string[]): string {
  const html = scratchFile(`viewer-${(viewers += 1)}.html`);
  whitewater('view', file, '--out', html, '--no-open', ...options);
  return pathToFileURL(html).href;
}
