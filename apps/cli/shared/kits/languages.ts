// Describes the project that `init` writes for each language. A project is a copy of a folder in
// adapters/, which builds unchanged, and of that kit's pages in docs/kits/.

import { posix } from 'node:path';
import { setupGoStepFor } from './own-go.ts';

/** A tool that must be installed to build a kit, such as a compiler. */
export interface BuildTool {
  readonly name: string;
  /** The command that prints the tool's version. */
  readonly command: readonly [program: string, ...words: string[]];
  /** The oldest version that works. */
  readonly needed: string;
  readonly from: string;
  /**
   * From version `since` on, the tool can download a newer version of itself. `advice` is printed
   * if the installed version is at least `since`, but older than `needed`.
   */
  readonly download?: { readonly since: string; readonly advice: string };
}

/** An example adapter that `init` writes. Its commands run in the project's folder. */
export interface ExampleAdapter {
  /** The kind of library that this adapter suits, as a phrase. */
  readonly for: string;
  /** The file that the user edits to connect a library. */
  readonly edit: string;
  readonly build?: string;
  readonly adapter: string;
}

interface AdapterCommands {
  /** The command that installs dependencies. It is needed once, before the first build. */
  readonly install?: string;
  readonly build?: string;
  readonly adapter: string;
}

export interface KitLanguage {
  /** The name of the kit's folder in adapters/. */
  readonly folder: string;
  readonly tools: readonly BuildTool[];
  /** If the kit does not work on `platform`, returns which operating system it needs, and why. */
  readonly lacks?: (platform: NodeJS.Platform) => string | undefined;
  /**
   * The example adapters. The first is a black-box adapter, which the workflows, the suggested next
   * command and the README's steps use.
   */
  readonly programs: readonly [ExampleAdapter, ...ExampleAdapter[]];
  /**
   * Returns the commands that install, build and start the first example adapter. They go into the
   * project file, and run without a shell. `below` is the kit's subfolder, or empty.
   */
  readonly commands: (below: string) => AdapterCommands;
  /**
   * The `sources` globs for the project file. They match the whole project, so they also cover the
   * user's library if the kit is in a subfolder.
   */
  readonly sources: readonly string[];
  /** A file whose presence shows that a folder has this kit. */
  readonly kitFile: string;
  /**
   * The folders of the kit itself, which `--update` replaces. The examples and build files belong
   * to the user.
   */
  readonly kitFolders: readonly [string, ...string[]];
  /** Files outside `kitFolders` that only re-export the kit. Not every project has them. */
  readonly shims?: readonly string[];
  /**
   * If the project has a file or folder with one of these names, `init` puts the kit into a
   * subfolder. They are files of another build system, or modules named like one of the example's.
   */
  readonly clashes?: readonly string[];
  /** The build outputs, as lines of .gitignore. */
  readonly ignored: readonly string[];
  /** The step of a GitHub workflow that installs the language's tools. */
  readonly setUp?: string | undefined;
  /**
   * If the project in `folder` pins a supported compiler version, as in go.mod, returns a GitHub
   * workflow step that installs that version. The step replaces `setUp`.
   */
  readonly ownSetUp?: (folder: string) => string | undefined;
  /**
   * The example server that `init --server` writes into `EXAMPLE_SERVER_FOLDER`. Its fields
   * override the language's fields of the same name.
   */
  readonly server?: Pick<ExampleAdapter, 'edit'> &
    Pick<KitLanguage, 'commands'> &
    Partial<Pick<KitLanguage, 'lacks'>> & {
      /** A file that exists only in kits that can run servers. */
      readonly kitPart: string;
      /** A file of the kit's code that keeps a server from changing real files. */
      readonly fileGuard: string;
    };
}

/** The subfolder of a kit with the example server, which uses real sockets, and its adapter. */
export const EXAMPLE_SERVER_FOLDER = 'server/';

const TICK_DRIVEN_LIBRARY_TEXT = 'a library that is driven by ticks and messages';
const ASYNC_WRITE_LIBRARY_TEXT = 'a library with asynchronous writes, like etcd’s raft';
/** Without the flag, a repeated exception loses its stack, which shows whose mistake it is. */
const JAVA = 'java -XX:-OmitStackTraceInFastThrow';
const GO_BUILD_TOOL: BuildTool = {
  name: 'Go',
  command: ['go', 'version'],
  needed: '1.27',
  from: 'https://go.dev/dl',
  download: {
    since: '1.21',
    advice:
      'or let Go download it: add the line `toolchain go1.27.5` to go.mod, and to go.work if you have one. If you build without that line, Go may download 1.27 by itself',
  },
};

export const KIT_LANGUAGES: Readonly<Record<string, KitLanguage>> = {
  go: {
    folder: 'go',
    tools: [GO_BUILD_TOOL],
    programs: [
      {
        for: TICK_DRIVEN_LIBRARY_TEXT,
        edit: 'main.go',
        build: 'go build -o bin/adapter',
        adapter: 'bin/adapter',
      },
      {
        for: 'a Raft with goroutines, such as a course’s',
        edit: 'lab/raft',
        build: 'go run ./goroutines/simgo build -o bin/lab ./lab',
        adapter: 'bin/lab',
      },
    ],
    commands: (below) => ({
      build: `go build ${below && `-C ${below} `}-o bin/adapter`,
      adapter: posix.join(below, 'bin/adapter'),
    }),
    sources: ['**/*.go', '**/go.{mod,sum,work}', '!**/*_test.go'],
    kitFile: 'protocol/run.go',
    kitFolders: ['protocol', 'blocking', 'folder', 'goroutines', 'sockets'],
    ignored: ['bin/'],
    setUp: "uses: actions/setup-go@v6\n  with: { go-version: '1.27', cache: false }",
    ownSetUp: setupGoStepFor,
    server: {
      edit: 'server/adapter.go',
      kitPart: 'sockets/process_unix.go',
      fileGuard: 'sockets/guard.go',
      lacks: (platform) =>
        platform === 'win32'
          ? 'Linux or macOS, because it replaces the system calls of Unix'
          : undefined,
      commands: (below) => ({
        build: `go run ${below && `-C ${below} `}./goroutines/simgo build -o bin/adapter ./server`,
        adapter: posix.join(below, 'bin/adapter'),
      }),
    },
  },
  rust: {
    folder: 'rust',
    tools: [
      { name: 'Rust', command: ['cargo', '--version'], needed: '1.100', from: 'https://rustup.rs' },
    ],
    programs: [
      {
        for: `${TICK_DRIVEN_LIBRARY_TEXT}, or one on tokio`,
        edit: 'src/main.rs',
        build: 'cargo build --release',
        adapter: 'target/release/whitewater-adapter',
      },
    ],
    commands: (below) => ({
      build: `cargo build --release${below && ` --manifest-path ${below}/Cargo.toml`}`,
      adapter: posix.join(below, 'target/release/whitewater-adapter'),
    }),
    sources: ['**/*.rs', '**/Cargo.{toml,lock}', '!**/target'],
    kitFile: 'kit/src/serve.rs',
    kitFolders: ['kit'],
    ignored: ['target/'],
    setUp: 'run: rustup default 1.100',
  },
  java: {
    folder: 'java',
    tools: [
      { name: 'a JDK', command: ['javac', '-version'], needed: '25', from: 'https://adoptium.net' },
      { name: 'Maven', command: ['mvn', '-v'], needed: '3.10', from: 'https://maven.apache.org' },
    ],
    programs: [
      {
        for: 'a library that accepts an executor and a clock',
        edit: 'src/main/java/raft/Main.java',
        build: 'mvn -q package',
        adapter: `${JAVA} -jar target/adapter.jar`,
      },
    ],
    commands: (below) => ({
      build: `mvn -q ${below && `-f ${below} `}package`,
      adapter: `${JAVA} -jar ${posix.join(below, 'target/adapter.jar')}`,
    }),
    sources: ['**/*.java', '**/pom.xml', '!**/target'],
    kitFile: 'kit/whitewater/Protocol.java',
    kitFolders: ['kit', 'threads'],
    clashes: ['build.gradle', 'build.gradle.kts', 'build.sbt'],
    ignored: ['target/'],
    setUp: 'uses: actions/setup-java@v5\n  with: { distribution: temurin, java-version: 25 }',
  },
  python: {
    folder: 'python',
    tools: [
      {
        name: 'Python',
        command: ['python3', '--version'],
        needed: '3.15',
        from: 'https://www.python.org',
      },
    ],
    programs: [
      {
        for: 'a library with blocking storage',
        edit: 'adapter.py',
        adapter: 'python3 adapter.py',
      },
      {
        for: ASYNC_WRITE_LIBRARY_TEXT,
        edit: 'plain_adapter.py',
        adapter: 'python3 plain_adapter.py',
      },
      {
        for: 'a library that uses asyncio',
        edit: 'asyncio_adapter.py',
        adapter: 'python3 asyncio_adapter.py',
      },
    ],
    commands: (below) => ({ adapter: `python3 ${posix.join(below, 'adapter.py')}` }),
    sources: ['**/*.py', '!**/site-packages'],
    kitFile: 'kit/plain.py',
    kitFolders: ['kit'],
    shims: ['server/kit.py'],
    clashes: ['pyproject.toml', 'setup.py', 'raft', 'adapter'],
    ignored: ['__pycache__/'],
    setUp: "uses: actions/setup-python@v6\n  with: { python-version: '3.15' }",
    server: {
      edit: 'server/adapter.py',
      kitPart: 'kit/server/running.py',
      fileGuard: 'kit/server/outside.py',
      commands: (below) => ({ adapter: `python3 ${posix.join(below, 'server/adapter.py')}` }),
    },
  },
  typescript: {
    folder: 'javascript',
    tools: [
      { name: 'npm', command: ['npm', '--version'], needed: '11', from: 'https://nodejs.org' },
    ],
    programs: [
      {
        for: 'a library with timers, promises or ticks',
        edit: 'src/adapter.ts',
        build: 'npm install && npm run build',
        adapter: 'node dist/src/adapter.js',
      },
      { for: ASYNC_WRITE_LIBRARY_TEXT, edit: 'adapter.mjs', adapter: 'node main.mjs' },
    ],
    commands: (below) => {
      const npm = `npm${below && ` --prefix ${below}`}`;
      // With the kit in a subfolder, tsc compiles the whole project into `dist`, so the subfolder's
      // name appears twice in the path.
      const adapter = `node ${posix.join(below, 'dist', below, 'src/adapter.js')}`;
      return { install: `${npm} install`, build: `${npm} run build`, adapter };
    },
    sources: ['**/*.{ts,mts,cts,js,mjs,cjs}', '**/{package,tsconfig}*.json', '!**/dist'],
    kitFile: 'kit/plain.mjs',
    kitFolders: ['kit'],
    ignored: ['node_modules/', 'dist/'],
    server: {
      edit: 'server/adapter.mjs',
      kitPart: 'kit/server/running.mjs',
      fileGuard: 'kit/server/outside.mjs',
      commands: (below) => ({
        adapter: `node --experimental-vm-modules ${posix.join(below, 'server/adapter.mjs')}`,
      }),
    },
  },
  c: {
    folder: 'c',
    lacks: (platform) =>
      platform === 'linux' ? undefined : 'Linux, because it replaces functions of glibc',
    tools: [
      { name: 'GCC', command: ['gcc', '-dumpversion'], needed: '16', from: 'https://gcc.gnu.org' },
      { name: 'CMake', command: ['cmake', '--version'], needed: '4.4', from: 'https://cmake.org' },
    ],
    programs: [
      {
        for: 'a library in C or C++ that accepts your storage, transport and timers',
        edit: 'src/main.c',
        build: 'cmake -B build && cmake --build build',
        adapter: 'build/adapter',
      },
    ],
    commands: (below) => ({
      build: `cmake -P ${posix.join(below, 'build.cmake')}`,
      adapter: posix.join(below, 'build/adapter'),
    }),
    sources: ['**/*.{c,h,cc,cpp,hpp,cmake}', '**/CMakeLists.txt', '!**/build'],
    kitFile: 'kit/whitewater.h',
    kitFolders: ['kit'],
    clashes: ['Makefile', 'meson.build', 'configure.ac'],
    ignored: ['build/'],
    setUp: 'run: sudo apt-get update && sudo apt-get install libjansson-dev',
  },
};

/** Go's kit in a module that is built on hashicorp/raft. Only such a module can compile its last folder. */
export const APPLICATION_KIT: KitLanguage = {
  ...KIT_LANGUAGES['go'],
  kitFolders: [...KIT_LANGUAGES['go'].kitFolders, 'onraft'],
  lacks: (platform) => KIT_LANGUAGES['go'].server?.lacks?.(platform),
};

/**
 * Returns the language's settings for `init --server`, in which the example server's adapter is the
 * only example. Returns undefined if the kit does not support servers.
 */
export function withServerExample(language: KitLanguage): KitLanguage | undefined {
  if (language.server === undefined) return undefined;
  const { edit, ...replaced } = language.server;
  const program = { for: 'a Raft that opens its own sockets', edit };
  return {
    ...language,
    ...replaced,
    programs: [{ ...program, ...buildAndStartCommands(replaced.commands('')) }],
  };
}

export function usesServerExample({ programs, server }: KitLanguage): boolean {
  return server !== undefined && programs[0].edit.endsWith(server.edit);
}

function buildAndStartCommands({
  install,
  build,
  adapter,
}: AdapterCommands): Pick<ExampleAdapter, 'build' | 'adapter'> {
  const steps = [install ?? [], build ?? []].flat();
  return { ...(steps.length > 0 && { build: steps.join(' && ') }), adapter };
}

/** Splits commands at `&&` into one per line, because Windows PowerShell has no `&&`. */
export function splitChainedCommands(commands: string): string[] {
  return commands.split(' && ');
}

/**
 * Adapts the language's commands to a platform. Windows starts only programs that end in `.exe`,
 * and has `python` instead of `python3`.
 */
export function withCommandsForPlatform(
  platform: NodeJS.Platform,
  language: KitLanguage,
): KitLanguage {
  if (platform !== 'win32') return language;
  const fitted = (command: string): string =>
    command.replace(/\bbin\/\w+/, '$&.exe').replace(/^python3\b/, 'python');
  const programOn = <Some extends AdapterCommands>(some: Some): Some => ({
    ...some,
    // On Windows, npm 10 treats `--prefix` as a global install of the current folder.
    ...(some.install !== undefined && {
      install: some.install.replace(
        /^npm --prefix (\S+) install$/,
        'pushd $1 && npm install && popd',
      ),
    }),
    ...(some.build !== undefined && { build: fitted(some.build) }),
    adapter: fitted(some.adapter),
  });
  const [first, ...others] = language.programs;
  return {
    ...language,
    tools: language.tools.map((tool) => {
      const [program, ...words] = tool.command;
      return { ...tool, command: [fitted(program), ...words] };
    }),
    programs: [programOn(first), ...others.map(programOn)],
    commands: (below) => programOn(language.commands(below)),
  };
}

/**
 * Returns the language's settings with paths and commands rewritten for a kit in the subfolder
 * `below`. Only the first example adapter is kept, because only its commands can be rewritten.
 */
export function withKitInSubfolder(below: string, language: KitLanguage): KitLanguage {
  if (below === '') return language;
  const [first] = language.programs;
  const steps = buildAndStartCommands(language.commands(below));
  return {
    ...language,
    programs: [{ ...first, edit: `${below}/${first.edit}`, ...steps }],
  };
}

/** Other names that `init` accepts for the languages. */
export const LANGUAGE_ALIASES: Readonly<Record<string, string>> = {
  'c++': 'c',
  cpp: 'c',
  golang: 'go',
  javascript: 'typescript',
  js: 'typescript',
  ts: 'typescript',
  py: 'python',
};
