// The projects that `init` writes. Each is a copy of a folder in adapters/, where it builds as it is.

/** A program that must be installed. */
export interface Tool {
  readonly name: string;
  /** Prints its version. */
  readonly command: readonly [program: string, ...words: string[]];
  /** The oldest version that works. */
  readonly needed: string;
  readonly from: string;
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

export interface Language {
  /** In adapters/. */
  readonly folder: string;
  readonly tools: readonly Tool[];
  /** The first one is a black box. The workflows, the next command and the README's steps use it. */
  readonly programs: readonly [Program, ...Program[]];
  /** What the builds write. */
  readonly ignored: readonly string[];
  /** The step of the workflow that installs the tools. */
  readonly setUp?: string;
}

const TICKED = 'a library that is driven by ticks and messages';
const PLAIN = 'a library with asynchronous writes, like etcd’s raft';

export const LANGUAGES: Readonly<Record<string, Language>> = {
  go: {
    folder: 'go',
    tools: [{ name: 'Go', command: ['go', 'version'], needed: '1.22', from: 'https://go.dev/dl' }],
    programs: [
      { for: TICKED, edit: 'main.go', build: 'go build -o bin/adapter', adapter: 'bin/adapter' },
      {
        for: 'a Raft with goroutines, such as a course’s (Go 1.25 to 1.27)',
        edit: 'lab/raft',
        build: 'go run ./goroutines/simgo build -o bin/lab ./lab',
        adapter: 'bin/lab',
      },
    ],
    ignored: ['bin/'],
    setUp: "uses: actions/setup-go@v6\n  with: { go-version: '1.26', cache: false }",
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
    ignored: ['__pycache__/'],
    setUp: "uses: actions/setup-python@v6\n  with: { python-version: '3.11' }",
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
    ignored: ['node_modules/', 'dist/'],
  },
  c: {
    folder: 'c',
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
    ignored: ['build/'],
    setUp: 'run: sudo apt-get update && sudo apt-get install libjansson-dev',
  },
};

/** Windows starts only programs that end in `.exe`, and its Python has no `python3`. */
export function languageOn(platform: NodeJS.Platform, language: Language): Language {
  if (platform !== 'win32') return language;
  const fitted = (command: string): string =>
    command.replace(/\bbin\/\w+/, '$&.exe').replace(/^python3\b/, 'python');
  const programOn = ({ build, adapter, ...rest }: Program): Program => ({
    ...rest,
    ...(build !== undefined && { build: fitted(build) }),
    adapter: fitted(adapter),
  });
  const [first, ...others] = language.programs;
  return {
    ...language,
    tools: language.tools.map((tool) => {
      const [program, ...words] = tool.command;
      return { ...tool, command: [fitted(program), ...words] };
    }),
    programs: [programOn(first), ...others.map(programOn)],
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
