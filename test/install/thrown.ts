// The way of a user whose library throws: from `fuzz` through the shrunk file and a list of known bugs to the fix.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import type { ExampleAdapter } from '../../apps/cli/shared/kits/languages.ts';
import { shellQuoted } from '../../apps/command-line/index.ts';
import type { Shell } from './shell.ts';

interface Thrown {
  readonly file: string;
  /** The line of the small Raft before which it throws, if a leader takes a command. */
  readonly before: string;
  readonly code: string;
  /** The function of the panic. */
  readonly site: string;
}

/** Its later lines would not parse as statements. */
const MESSAGE = String.raw`"the log is broken\n  expected: {1 2}\nfound \"3\" # here"`;
/** While this file exists, the library throws. So the bug and its fix need no build of their own. */
const SWITCH = 'broken';

const THROWN: Readonly<Record<string, Thrown>> = {
  go: {
    file: 'raft/raft.go',
    before: 's.append(Entry{Command: command})',
    code: `if _, err := os.Stat("${SWITCH}"); err == nil { panic(${MESSAGE}) };`,
    site: 'raft.(*Server).Propose',
  },
  rust: {
    file: 'src/raft.rs',
    before: 'self.append(Some(command));',
    code: `debug_assert!(!std::path::Path::new("${SWITCH}").exists(), "{}", ${MESSAGE});`,
    site: 'whitewater_adapter::raft::Server::propose',
  },
  java: {
    file: 'src/main/java/raft/Raft.java',
    before: 'append(command);',
    code: `assert !new java.io.File("${SWITCH}").exists() : ${MESSAGE};`,
    site: 'Raft.propose',
  },
  python: {
    file: 'raft.py',
    before: 'index = len(self.log)\n        self.store([{"index": index, "term"',
    code: `assert "data" not in content or not __import__("os").path.exists("${SWITCH}"), ${MESSAGE}\n       `,
    site: 'raft.append',
  },
  typescript: {
    file: 'src/raft.ts',
    before: 'await this.append({ command });',
    code: `(function take() { if (process.getBuiltinModule('fs').existsSync('${SWITCH}')) throw new Error(${MESSAGE}); })();`,
    site: 'take',
  },
  c: {
    file: 'src/raft.c',
    before: 'append(server, command);',
    code: `int access(const char *, int); assert(access("${SWITCH}", 0) != 0 && ${MESSAGE});`,
    site: 'raft_propose',
  },
};

/** Call it before a build. In Rust, Java and C, the error is an assertion, which the template must turn on. */
export function plantThrow(project: Shell, language: string): void {
  const { file, before, code } = THROWN[language];
  const source = readFileSync(project.path(file), 'utf8');
  assert(source.includes(before), `${file} lacks ${before}`);
  const planted = source.replace(before, () => `${code} ${before}`);
  project.write(
    file,
    language === 'go' ? planted.replace(/^import /m, 'import "os"\n$&') : planted,
  );
}

export async function checkThrow(project: Shell, language: string, program: ExampleAdapter) {
  const adapter = `--adapter ${shellQuoted(program.adapter)}`;
  const fuzz = `whitewater fuzz ${adapter} --seed 1 --runs 1 --jobs 1 --no-cause --shrink-runs 5`;
  project.write(SWITCH, '');
  assert.match(await project.run(fuzz, 1), /the log is broken/);
  const [shrunk, ...others] = readdirSync(project.path('whitewater-out'), { recursive: true })
    .map(String)
    .filter((file) => file.endsWith('.raft') && !file.endsWith('.plan.raft'));
  assert.deepEqual(others, []);
  const run = `whitewater run ${shellQuoted(`whitewater-out/${shrunk}`)} ${adapter} --no-cause`;
  const said = await project.run(`${run} --json`, 1);
  assert(said.includes(`"site":${JSON.stringify(THROWN[language].site)}`), said);
  await project.run(`${fuzz} --known known.json --update-known`, [0, 1]);
  await project.run(`${run} --known known.json`);
  await project.run(`rm ${SWITCH}`);
  await project.run(`${fuzz} --known known.json`);
}
