// The projects that `init` writes. Each is a copy of a folder in adapters/, where it builds as it is,
// and of that kit's pages in docs/kits/.

import { posix } from 'node:path';

/** A program that must be installed. */
export interface Tool {
  readonly name: string;
  /** Prints its version. */
  readonly command: readonly [program: string, ...words: string[]];
  /** The oldest version that works. */
  readonly needed: string;
  readonly from: string;
  /** Another way, for a version that is too old but can download a newer one. */
  readonly download?: { readonly since: string; readonly advice: string };
}

/** An adapter in a project. Its commands run in the project's folder. */
export interface Program {
  /** The libraries that it is for. */
  readonly for: string;
  /** The file in which to connect one. */
  readonly edit: string;
  readonly build?: string;
  readonly adapter: string;
}

interface Commands {
  /** Needed once, before the first build. */
  readonly install?: string;
  readonly build?: string;
  readonly adapter: string;
}

export interface Language {
  /** In adapters/. */
  readonly folder: string;
  readonly tools: readonly Tool[];
  /** What the kit needs, and why, if it does not work on a system. */
  readonly lacks?: (platform: NodeJS.Platform) => string | undefined;
  /** The first one is a black box. The workflows, the next command and the README's steps use it. */
  readonly programs: readonly [Program, ...Program[]];
  /**
   * The commands of `programs[0]` for the project file, which runs them without a shell. `below` is
   * the kit's folder, or empty.
   */
  readonly commands: (below: string) => Commands;
  /** For the project file. They also cover a library around the kit's folder. */
  readonly sources: readonly string[];
  /** Shows that a folder has this kit. */
  readonly kitFile: string;
  /** The kit itself, which `--update` replaces. The examples and build files become the user's. */
  readonly kitFolders: readonly [string, ...string[]];
  /** Files outside those folders that only lead to the kit. Not every project has them. */
  readonly shims?: readonly string[];
  /** Files of a project that the kit would disturb without replacing them: another build, or a module's name. */
  readonly clashes?: readonly string[];
  /** What the builds write. */
  readonly ignored: readonly string[];
  /** The step of the workflow that installs the tools. */
  readonly setUp?: string;
  /** The example of `--server`, in `SERVER_FOLDER`. Its fields replace those of the language. */
  readonly server?: Pick<Program, 'edit'> &
    Pick<Language, 'commands'> &
    Partial<Pick<Language, 'lacks'>> & {
      /** Shows that a kit can run servers. */
      readonly kitPart: string;
    };
}

/** In a kit's folder: a server with real sockets, and its adapter. */
export const SERVER_FOLDER = 'server/';

const TICKED = 'a library that is driven by ticks and messages';
const PLAIN = 'a library with asynchronous writes, like etcd’s raft';
const GO: Tool = {
  name: 'Go',
  command: ['go', 'version'],
  needed: '1.22',
  from: 'https://go.dev/dl',
  download: {
    since: '1.21',
    advice:
      'or let Go download it: add the line `toolchain go1.26.8` to go.mod, and to go.work if you have one. If you build without that line, Go may download 1.22 by itself',
  },
};

export const LANGUAGES: Readonly<Record<string, Language>> = {
  go: {
    folder: 'go',
    tools: [GO],
    programs: [
      { for: TICKED, edit: 'main.go', build: 'go build -o bin/adapter', adapter: 'bin/adapter' },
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
    setUp: "uses: actions/setup-go@v6\n  with: { go-version: '1.26', cache: false }",
    server: {
      edit: 'server/adapter.go',
      kitPart: 'sockets',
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
      { name: 'Rust', command: ['cargo', '--version'], needed: '1.95', from: 'https://rustup.rs' },
    ],
    programs: [
      {
        for: `${TICKED}, or one on tokio`,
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
    setUp: 'run: rustup default 1.95',
  },
  java: {
    folder: 'java',
    tools: [
      { name: 'a JDK', command: ['javac', '-version'], needed: '17', from: 'https://adoptium.net' },
      { name: 'Maven', command: ['mvn', '-v'], needed: '3.8', from: 'https://maven.apache.org' },
    ],
    programs: [
      {
        for: 'a library that accepts an executor and a clock',
        edit: 'src/main/java/raft/Main.java',
        build: 'mvn -q package',
        adapter: 'java -jar target/adapter.jar',
      },
    ],
    commands: (below) => ({
      build: `mvn -q ${below && `-f ${below} `}package`,
      adapter: `java -jar ${posix.join(below, 'target/adapter.jar')}`,
    }),
    sources: ['**/*.java', '**/pom.xml', '!**/target'],
    kitFile: 'kit/whitewater/Protocol.java',
    kitFolders: ['kit', 'threads'],
    clashes: ['build.gradle', 'build.gradle.kts', 'build.sbt'],
    ignored: ['target/'],
    setUp: 'uses: actions/setup-java@v5\n  with: { distribution: temurin, java-version: 17 }',
  },
  python: {
    folder: 'python',
    tools: [
      {
        name: 'Python',
        command: ['python3', '--version'],
        needed: '3.9',
        from: 'https://www.python.org',
      },
    ],
    programs: [
      {
        for: 'a library with blocking storage',
        edit: 'adapter.py',
        adapter: 'python3 adapter.py',
      },
      { for: PLAIN, edit: 'plain_adapter.py', adapter: 'python3 plain_adapter.py' },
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
    setUp: "uses: actions/setup-python@v6\n  with: { python-version: '3.11' }",
    server: {
      edit: 'server/adapter.py',
      kitPart: 'kit/server',
      commands: (below) => ({ adapter: `python3 ${posix.join(below, 'server/adapter.py')}` }),
    },
  },
  typescript: {
    folder: 'javascript',
    tools: [
      { name: 'npm', command: ['npm', '--version'], needed: '10', from: 'https://nodejs.org' },
    ],
    programs: [
      {
        for: 'a library with timers, promises or ticks',
        edit: 'src/adapter.ts',
        build: 'npm install && npm run build',
        adapter: 'node dist/src/adapter.js',
      },
      { for: PLAIN, edit: 'adapter.mjs', adapter: 'node main.mjs' },
    ],
    commands: (below) => {
      const npm = `npm${below && ` --prefix ${below}`}`;
      // In a subfolder, `dist` mirrors the whole project.
      const adapter = `node ${posix.join(below, 'dist', below, 'src/adapter.js')}`;
      return { install: `${npm} install`, build: `${npm} run build`, adapter };
    },
    sources: ['**/*.{ts,mts,cts,js,mjs,cjs}', '**/{package,tsconfig}*.json', '!**/dist'],
    kitFile: 'kit/plain.mjs',
    kitFolders: ['kit'],
    shims: ['protocol.mjs'],
    ignored: ['node_modules/', 'dist/'],
    server: {
      edit: 'server/adapter.mjs',
      kitPart: 'kit/server',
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
      { name: 'GCC', command: ['gcc', '-dumpversion'], needed: '10', from: 'the package gcc' },
      { name: 'CMake', command: ['cmake', '--version'], needed: '3.16', from: 'https://cmake.org' },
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

/** The language with its server's adapter as the only program. Undefined if its kit carries no sockets. */
export function languageForServer(language: Language): Language | undefined {
  if (language.server === undefined) return undefined;
  const { edit, ...replaced } = language.server;
  const program = { for: 'a Raft that opens its own sockets', edit };
  return {
    ...language,
    ...replaced,
    programs: [{ ...program, ...stepsOf(replaced.commands('')) }],
  };
}

export function isForServer({ programs, server }: Language): boolean {
  return server !== undefined && programs[0].edit.endsWith(server.edit);
}

function stepsOf({ install, build, adapter }: Commands): Pick<Program, 'build' | 'adapter'> {
  const steps = [install ?? [], build ?? []].flat();
  return { ...(steps.length > 0 && { build: steps.join(' && ') }), adapter };
}

/** One command a line, because Windows PowerShell has no `&&`. */
export function linesOf(commands: string): string[] {
  return commands.split(' && ');
}

/** Windows starts only programs that end in `.exe`, and its Python has no `python3`. */
export function languageOn(platform: NodeJS.Platform, language: Language): Language {
  if (platform !== 'win32') return language;
  const fitted = (command: string): string =>
    command.replace(/\bbin\/\w+/, '$&.exe').replace(/^python3\b/, 'python');
  const programOn = <Some extends Commands>(some: Some): Some => ({
    ...some,
    // There, npm 10 takes `--prefix` for a global install of the current folder.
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
 * The language with paths and commands for the folder above its kit. It keeps only `programs[0]`,
 * because the other programs have no commands for that folder.
 */
export function languageBelow(below: string, language: Language): Language {
  if (below === '') return language;
  const [first] = language.programs;
  const steps = stepsOf(language.commands(below));
  return {
    ...language,
    programs: [{ ...first, edit: `${below}/${first.edit}`, ...steps }],
  };
}

/** Other names that people will try. */
export const ALIASES: Readonly<Record<string, string>> = {
  'c++': 'c',
  cpp: 'c',
  golang: 'go',
  javascript: 'typescript',
  js: 'typescript',
  ts: 'typescript',
  py: 'python',
};
