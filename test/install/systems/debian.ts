// Installs packages of Debian.

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import type { Shell } from '../shell.ts';

/** Installs each package whose file is missing. */
export async function needPackages(shell: Shell, files: Record<string, string>): Promise<void> {
  assert.equal(`${process.platform} ${process.arch}`, 'linux x64', 'this needs Debian on x86-64');
  const missing = Object.keys(files).filter((name) => !existsSync(files[name]));
  if (missing.length === 0) return;
  const sudo = process.getuid?.() === 0 ? '' : 'sudo';
  const options = '-qq -o DPkg::Lock::Timeout=600 -o Acquire::Retries=3';
  const apt = `${sudo} env DEBIAN_FRONTEND=noninteractive apt-get ${options}`;
  // Another lane may be updating the same lists. If they are of no use, the install says so.
  await shell.ended(`${apt} update`);
  await shell.run(`${apt} install --no-install-recommends ${missing.join(' ')}`);
}
