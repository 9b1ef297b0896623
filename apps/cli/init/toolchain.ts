// Whether the tools of a language are installed.

import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import type { BuildTool } from '../shared/kits/languages.ts';

export interface BuildToolStatus {
  readonly tool: string;
  readonly needed: string;
  readonly found: string | null;
  /** What is wrong with the tool, and what to do about it. Absent if the tool is usable. */
  readonly problem?: string;
}

export function checkBuildTool({
  name,
  command,
  needed,
  from,
  download,
}: BuildTool): BuildToolStatus {
  const [program, ...words] = command;
  // Run outside the user's folder, where a project's files can make a tool download another
  // version.
  const { stdout, stderr, status, error } = platformSpawnSync()(program, words, {
    cwd: tmpdir(),
    encoding: 'utf8',
    timeout: 60_000,
  });
  const versions = /\d+(\.\d+)+/.exec(stdout + stderr) ?? /\b\d+\b/.exec(stdout + stderr);
  const found = status === 0 ? (versions?.[0] ?? null) : null;
  const result = { tool: program, needed, found };
  // The parts of a version are compared as numbers, so 1.9 is older than 1.22.
  const isAtLeast = (version: string): boolean =>
    found !== null && found.localeCompare(version, 'en', { numeric: true }) >= 0;
  if (isAtLeast(needed)) return result;
  const isMissing = (error as NodeJS.ErrnoException | undefined)?.code === 'ENOENT';
  const but = isMissing
    ? `there is no \`${program}\` on the PATH`
    : `\`${command.join(' ')}\` ${found === null ? 'does not tell its version' : `says ${found}`}`;
  const otherwise = download && isAtLeast(download.since) ? `, ${download.advice}` : '';
  const problem = `the project needs ${name} ${needed} or newer, but ${but}; get it from ${from}${otherwise}`;
  return { ...result, problem };
}

/**
 * The `spawnSync` for this platform. On Windows, Node starts only .exe files, but npm and Maven are
 * npm.cmd and mvn.cmd.
 */
function platformSpawnSync(): typeof spawnSync {
  if (process.platform !== 'win32') return spawnSync;
  const require = createRequire(import.meta.url);
  return (require('cross-spawn') as { readonly spawnSync: typeof spawnSync }).spawnSync;
}
