// Opens the user's browser.

import { spawn } from 'node:child_process';

const BROWSER_COMMANDS_BY_PLATFORM: Partial<Record<NodeJS.Platform, readonly string[]>> = {
  darwin: ['open'],
  win32: ['rundll32', 'url.dll,FileProtocolHandler'],
};

/**
 * Starts `$BROWSER` or the system's browser, without a shell. There may be no browser, so the
 * caller also prints the address.
 */
export function openBrowser(address: string): void {
  const { BROWSER } = process.env;
  const [program, ...words] = BROWSER
    ? [BROWSER]
    : (BROWSER_COMMANDS_BY_PLATFORM[process.platform] ?? ['xdg-open']);
  spawn(program, [...words, address], { stdio: 'ignore', detached: true })
    .on('error', () => undefined)
    .unref();
}
