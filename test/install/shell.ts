// What the checks of the installed package share: a temporary folder, and a user's shell in it.

import assert from 'node:assert/strict';
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';

export const HOME = realpathSync(mkdtempSync(join(tmpdir(), 'whitewater-install-')));
const running = new Set<ChildProcess>();
process.once('exit', () => {
  for (const { pid } of running) if (pid !== undefined) process.kill(-pid, 'SIGKILL');
  rmSync(HOME, { recursive: true, force: true, maxRetries: 3 });
});
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));

/** Without what `npm run` or a CI system has added. */
const USER: NodeJS.ProcessEnv = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) =>
        !/^(npm_(?!config_)|npm_config_(local_)?prefix|INIT_CWD|GITHUB_|FORCE_COLOR)/.test(name),
    ),
  ),
  PATH: (process.env.PATH ?? '')
    .split(delimiter)
    .filter((folder) => !folder.includes('node_modules'))
    .join(delimiter),
  NO_COLOR: '1',
  // Opens no browser.
  BROWSER: 'none',
  npm_config_loglevel: 'notice',
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
  npm_config_fund: 'false',
  // If npx does not find the command, it must not fetch another.
  npm_config_yes: 'false',
  // With the same flags as our other builds, Go reuses their standard library, and links faster.
  GOFLAGS: '-trimpath -ldflags=-w',
};

export interface Ended {
  readonly status: number | null;
  readonly out: string;
  readonly err: string;
}

export interface Started {
  readonly child: ChildProcess;
  readonly ended: Promise<Ended>;
  /** The first match in its output. Errors: rejects if it ends without one. */
  readonly says: (pattern: RegExp) => Promise<string>;
  /** Ctrl-C. */
  readonly interrupt: () => Promise<Ended>;
}

export class Shell {
  readonly folder: string;
  private readonly env: NodeJS.ProcessEnv;

  constructor(folder: string, env = USER) {
    mkdirSync(folder, { recursive: true });
    this.folder = folder;
    this.env = env;
  }

  /** A shell in a folder below this one, which is created. */
  in(folder: string): Shell {
    return new Shell(join(this.folder, folder), this.env);
  }

  with(variables: NodeJS.ProcessEnv): Shell {
    return new Shell(this.folder, { ...this.env, ...variables });
  }

  withPath(folder: string): Shell {
    return this.with({ PATH: [folder, this.env.PATH].join(delimiter) });
  }

  path(file: string): string {
    return join(this.folder, file);
  }

  write(file: string, text: string): void {
    mkdirSync(dirname(this.path(file)), { recursive: true });
    writeFileSync(this.path(file), text);
  }

  /** Returns standard output and then standard error. Errors: rejects on any other status. */
  async run(line: string, status: number | readonly number[] = 0): Promise<string> {
    const { out, err, status: actual } = await this.ended(line);
    const problem = `\`${line}\` ended with ${String(actual)} in ${this.folder}:\n${out}${err}`;
    assert([status].flat().includes(actual ?? -1), problem);
    return out + err;
  }

  ended(line: string): Promise<Ended> {
    const { child, ended } = this.start(line);
    child.stdin?.end();
    return ended;
  }

  start(line: string): Started {
    const options = { cwd: this.folder, env: this.env, detached: true };
    const child = spawn('bash', ['-e', '-o', 'pipefail', '-c', line], options);
    running.add(child.on('exit', () => running.delete(child)));
    const said = { out: '', err: '' };
    const hear = (name: keyof typeof said) => (text: string) => {
      said[name] += text;
      child.emit('said');
    };
    child.stdout.setEncoding('utf8').on('data', hear('out'));
    child.stderr.setEncoding('utf8').on('data', hear('err'));
    const ended = once(child, 'close').then(() => ({ status: child.exitCode, ...said }));
    const says = async (pattern: RegExp): Promise<string> => {
      for (let hasEnded = false; ;) {
        const found = pattern.exec(said.out + said.err);
        if (found !== null) return found[0];
        assert(!hasEnded, `\`${line}\` did not say ${pattern}:\n${said.out}${said.err}`);
        hasEnded = !Array.isArray(await Promise.race([once(child, 'said'), ended]));
      }
    };
    const interrupt = (): Promise<Ended> => {
      if (running.has(child) && child.pid !== undefined) process.kill(-child.pid, 'SIGINT');
      return ended;
    };
    return { child, ended, says, interrupt };
  }
}

const fetched = new Map<string, Promise<string>>();

/** The folder with the programs of some packages of conda-forge. */
export function programsOf(packages: string): Promise<string> {
  const home = new Shell(HOME);
  const prefix = home.path(`tools/${packages.replace(/\W/g, '')}`);
  const install = async (): Promise<string> => {
    await home.run(`micromamba create -q -y -p '${prefix}' -c conda-forge ${packages}`);
    return join(prefix, 'bin');
  };
  const folder = fetched.get(packages) ?? install();
  fetched.set(packages, folder);
  return folder;
}

/** A project that has only this package, which is anything that `npm install` takes. */
export async function projectWith(source: string, shell: Shell): Promise<Shell> {
  shell.write('package.json', '{ "private": true, "type": "module" }\n');
  await shell.run(`npm install --save-dev --allow-git=all '${source}'`);
  return shell;
}
