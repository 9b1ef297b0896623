// How each adapter is built with any published version of its library.

import { copyFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';

/** A copy of `adapters/`, in which one version is built. */
export interface Workshop {
  readonly folder: string;
  readonly version: string;
  /** The path of the adapter to make, in the copy's `bin/`. */
  readonly program: string;
  /** A folder that all builds share. */
  readonly shared: string;
  /** Runs a tool in a folder of the copy, and returns its output. Errors: a `UsageError` if it fails. */
  readonly run: (folder: string, ...command: string[]) => string;
  /** If the library is to be edited: copies the library's source, edits the copy, and returns its folder. */
  readonly plant: ((source: string) => string) | undefined;
}

export interface Library {
  /** Patterns for the files in `adapters/` that the build needs. */
  readonly sources: readonly string[];
  /** The version whose known bugs apply if the fixed version has no list of its own. */
  readonly newest: string;
  build(workshop: Workshop): void;
}

const GO_KIT = ['go/go.mod', 'go/{protocol,blocking,folder,goroutines}/**/*.go'];

export const LIBRARIES = {
  etcd: {
    sources: [...GO_KIT, 'etcd/*.{go,mod,sum}', 'etcd/3.5.4/**'],
    newest: '3.7.0',
    build({ version, program, run }) {
      const series = { '3.5': '3.5.4', '3.6': '3.6.0' }[version.slice(0, 3)];
      const module = series === '3.5.4' ? 'go.etcd.io/etcd/raft/v3' : 'go.etcd.io/raft/v3';
      const file = `${series ?? 'go'}.mod`;
      const tags = series === undefined ? [] : ['-tags', `v${series}`];
      run('etcd', 'go', 'get', '-modfile', file, `${module}@v${version}`);
      run('etcd', 'go', 'build', '-mod=mod', '-trimpath', '-modfile', file, ...tags, '-o', program);
    },
  },
  hashicorp: {
    sources: [...GO_KIT, 'hashicorp/*.{go,mod,sum}'],
    newest: '1.8.0',
    build({ version, program, run, plant }) {
      const simgo = ['go', 'run', '-trimpath', 'whitewater/goroutines/simgo'];
      const module = 'github.com/hashicorp/raft';
      run('hashicorp', 'go', 'get', `${module}@v${version}`);
      if (plant !== undefined) {
        const copy = plant(run('hashicorp', 'go', 'list', '-m', '-f', '{{.Dir}}', module).trim());
        run('hashicorp', 'go', 'mod', 'edit', '-replace', `${module}=${copy}`);
      }
      run('hashicorp', ...simgo, 'build', '-mod=mod', '-trimpath', '-o', program);
    },
  },
  jraft: withThreads('jraft', 'SOFAJRaft', '1.4.1'),
  ratis: withThreads('ratis', 'Ratis', '3.2.2'),
  microraft: {
    sources: ['java/kit/**', 'microraft/{pom.xml,launcher.sh,src/main/**}'],
    newest: '0.9',
    build(workshop) {
      addEditedSources(workshop, 'microraft', 'io.microraft:microraft');
      buildJar(workshop, 'microraft', 'MicroRaft');
    },
  },
  openraft: {
    sources: ['Cargo.*', '*.rs', '.cargo/*', 'rust/{Cargo.toml,kit/**}', 'openraft/{0.9,src}/*'],
    newest: '0.9.26',
    build({ folder, version, program, shared, run }) {
      rewrite(join(folder, 'Cargo.toml'), /^members = \[[^\]]*\]/m, 'members = ["openraft/0.9"]');
      // Both the version of the adapter, which it reports, and that of the library.
      rewrite(join(folder, 'openraft/0.9/Cargo.toml'), /\b0\.9\.\d+/g, version);
      run('.', 'cargo', 'build', '--quiet', '--release', '--target-dir', join(shared, 'cargo'));
      copyFileSync(join(shared, 'cargo/release/openraft-0-9-adapter'), program);
    },
  },
  pysyncobj: {
    sources: ['python/kit/*.py', 'pysyncobj/*.{py,sh}'],
    newest: '0.3.17',
    build({ folder, version, program, run }) {
      const quiet = ['--quiet', '--disable-pip-version-check'];
      run('pysyncobj', 'pip3', 'install', ...quiet, '--target', 'target', `pysyncobj==${version}`);
      writeFileSync(program, readFileSync(join(folder, 'pysyncobj/launcher.sh')), { mode: 0o755 });
    },
  },
} as const satisfies Record<string, Library>;

export type LibraryName = keyof typeof LIBRARIES;

/** A Java library whose threads the kit takes over. */
function withThreads(name: string, title: string, newest: string): Library {
  return {
    sources: ['java/{kit,threads}/**', `${name}/{pom.xml,launcher.sh,src/main/**}`],
    newest,
    build(workshop) {
      buildJar(workshop, name, title);
    },
  };
}

/** Compiled with the adapter, the edited classes replace those of the library in its jar. */
function addEditedSources(
  { folder, version, run, plant }: Workshop,
  name: string,
  artifact: string,
): void {
  if (plant === undefined) return;
  const source = join(folder, 'published');
  const options = [`-Dartifact=${artifact}:${version}:jar:sources`, `-DoutputDirectory=${source}`];
  run(name, 'mvn', 'dependency:unpack', '-q', '-B', ...options);
  const copy = plant(source);
  for (const file of globSync('**/*.java', { cwd: copy })) {
    if (readFileSync(join(copy, file)).equals(readFileSync(join(source, file)))) continue;
    const target = join(folder, name, 'src/main/java', file);
    cpSync(join(copy, file), target);
    // The library needs these annotations only to compile, so the adapter does not have them.
    rewrite(target, /^import javax\.annotation\..*|@(Nonnull|Nullable)\b/gm, '');
  }
}

function buildJar(workshop: Workshop, name: string, title: string): void {
  const { folder, version, program, run } = workshop;
  const main = join(folder, name, 'src/main/java/adapter/Main.java');
  rewrite(main, new RegExp(`(?<=${title}", ")[^"]+`), version);
  run(name, 'mvn', 'package', '-q', '-B', '-Dmaven.test.skip', `-D${name}.version=${version}`);
  const parts = ['launcher.sh', 'target/adapter.jar'].map((file) =>
    readFileSync(join(folder, name, file)),
  );
  writeFileSync(program, Buffer.concat(parts), { mode: 0o755 });
}

function rewrite(path: string, pattern: RegExp, text: string): void {
  writeFileSync(path, readFileSync(path, 'utf8').replace(pattern, text));
}
