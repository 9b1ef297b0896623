// What a user has to add to the files that were there before `init`, which never changes them.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { shellQuoted } from '../../command-line/index.ts';
import { PROJECT_FILE_NAME } from '../../system/files/users-work.ts';
import type { KitLanguage } from '../shared/kits/languages.ts';
import { GITIGNORE_OUTPUT_LINES, type KitLayout } from './project.ts';
import { readTextIfPossible } from '../shared/kits/write.ts';

export interface LinesToAdd {
  readonly file: string;
  readonly lines: readonly string[];
  /** A sentence that says what the added lines are for, or how else to add them. */
  readonly note?: string;
}

type ParsedJsonObject = Readonly<Record<string, unknown>>;

/**
 * Lists the lines that the user must add to existing files. `files` is what `init` would write into
 * an empty folder.
 */
export function linesToAddToExistingFiles(
  folder: string,
  files: ReadonlyMap<string, string>,
  language: KitLanguage,
  { below }: KitLayout,
): LinesToAdd[] {
  const compared = Object.entries(MISSING_LINE_FINDERS).flatMap(([file, compare]) => {
    const [theirs, ours] = [readTextIfPossible(join(folder, file)), files.get(file)];
    return theirs === undefined || ours === undefined ? [] : { file, ...compare(theirs, ours) };
  });
  const beside = below === '' ? [] : linesToAddToBuildFiles(folder, language, below);
  // With the kit in a subfolder, `init` writes no .gitignore at the top.
  const output = MISSING_LINE_FINDERS['.gitignore'](
    readTextIfPossible(join(folder, '.gitignore')) ?? '',
    below && GITIGNORE_OUTPUT_LINES,
  );
  return [{ file: '.gitignore', ...output }, ...compared, ...beside].filter(
    ({ lines }) => lines.length > 0,
  );
}

const MISSING_LINE_FINDERS: Record<
  string,
  (theirs: string, ours: string) => Omit<LinesToAdd, 'file'>
> = {
  '.gitignore': (theirs, ours) => {
    const plain = (line: string): string => line.trim().replace(/^(\*\*)?\/|\/\**$/g, '');
    const ignored = theirs.split('\n').map(plain);
    return { lines: ours.split('\n').filter((line) => line && !ignored.includes(plain(line))) };
  },
  'package.json': (theirs, ours) => {
    const [has, needs] = [parseJsonObject(theirs), parseJsonObject(ours)];
    const present = (key: string): ParsedJsonObject => ({
      ...(has[key] as ParsedJsonObject),
      ...(key === 'devDependencies' && (has.dependencies as ParsedJsonObject)),
    });
    const groups = ['scripts', 'devDependencies'].flatMap((key) => {
      const lacking = Object.entries(needs[key] as ParsedJsonObject).filter(
        ([name]) => !(name in present(key)),
      );
      return lacking.length === 0 ? [] : { key, lacking };
    });
    const isModule = has.type === 'module';
    const settings = groups.flatMap(({ key, lacking }) =>
      lacking.map(([name, value]) => shellQuoted(`${key}.${name}=${String(value)}`)),
    );
    return {
      lines: [
        ...(isModule ? [] : [jsonFieldLine('type', 'module')]),
        ...groups.map(({ key, lacking }) => jsonFieldLine(key, Object.fromEntries(lacking))),
      ],
      note: `This does it: npm pkg set ${[...(isModule ? [] : ['type=module']), ...settings].join(' ')}`,
    };
  },
  [PROJECT_FILE_NAME]: (theirs, ours) => {
    const [has, needs] = [parseJsonObject(theirs), parseJsonObject(ours)];
    // The `build` and `sources` of the new example adapter do not apply to another adapter.
    const keys = has.adapter === needs.adapter ? Object.keys(needs) : [];
    return {
      lines: keys.filter((key) => !(key in has)).map((key) => jsonFieldLine(key, needs[key])),
    };
  },
};

/**
 * Returns the lines that the user must add to existing build files if the kit is in a subfolder: a
 * workspace entry for Go, or an exclusion of the subfolder for Rust and TypeScript.
 */
function linesToAddToBuildFiles(
  folder: string,
  { folder: language }: KitLanguage,
  below: string,
): LinesToAdd[] {
  const unless = (
    file: string,
    needless: (text: string) => boolean,
    line: string,
  ): LinesToAdd[] => {
    const text = readTextIfPossible(join(folder, file));
    const isDone = text === undefined || text.includes(below) || needless(text);
    return isDone ? [] : [{ file, lines: [line] }];
  };
  if (language === 'go') return unless('go.work', () => false, `use ./${below}`);
  if (language === 'rust') {
    const lists = (text: string): boolean => !/members\s*=\s*\[[^\]]*"\*"/.test(text);
    return unless('Cargo.toml', lists, `exclude = ["${below}"]  # under [workspace]`);
  }
  if (language !== 'javascript') return [];
  const lists = (text: string): boolean => /"(include|files)"\s*:\s*\[(?!\s*"\*)/.test(text);
  return unless('tsconfig.json', lists, jsonFieldLine('exclude', ['node_modules', below]));
}

/**
 * Returns the lines that the user must add so that an adapter in a subfolder can import the user's
 * Raft library. `init` does not write these lines, because its example needs no library.
 */
export function linesToImportUserLibrary(
  folder: string,
  language: KitLanguage,
  below: string,
): LinesToAdd {
  const nameIn = (file: string, pattern: RegExp, otherwise: string): string =>
    pattern.exec(readTextIfPossible(join(folder, file)) ?? '')?.[1] ?? otherwise;
  const add = (file: string, lines: string[], note?: string): LinesToAdd => ({
    file: `${below}/${file}`,
    lines,
    ...(note !== undefined && { note }),
  });
  switch (language.folder) {
    case 'go': {
      const module = nameIn('go.mod', /^module\s+"?([^\s"]+)/m, 'YOUR-MODULE');
      const note = `Import your package in main.go, and run \`go mod tidy\` in ${below}.`;
      return add('go.mod', [`replace ${module} => ../`], note);
    }
    case 'rust': {
      const name = nameIn('Cargo.toml', /^\[package\][^[]*?^name\s*=\s*"([^"]+)"/m, '');
      const line = name === '' ? 'CRATE = { path = "../CRATE" }' : `${name} = { path = ".." }`;
      return add('Cargo.toml', [`${line}  # under [dependencies]`]);
    }
    case 'java': {
      const note = 'It belongs in <compileSourceRoots>. Add your dependencies too.';
      return add('pom.xml', ['<root>${project.basedir}/../src/main/java</root>'], note);
    }
    case 'python': {
      const root = existsSync(join(folder, 'src')) ? 'src' : '.';
      const note = 'It belongs above the import of your library.';
      return add('adapter.py', [`import sys; sys.path.insert(0, "${root}")`], note);
    }
    case 'c': {
      const lines = existsSync(join(folder, 'CMakeLists.txt'))
        ? ['add_subdirectory(.. library)', 'target_link_libraries(adapter PRIVATE YOUR-TARGET)']
        : ['target_sources(adapter PRIVATE ../YOUR-FILE.c)'];
      return add('CMakeLists.txt', lines);
    }
    default: {
      const note = existsSync(join(folder, 'package.json'))
        ? undefined
        : 'Your code also needs a package.json, which `npm init` creates.';
      return add('src/adapter.ts', ["import { YourRaft } from '../../src/YOUR-FILE.js';"], note);
    }
  }
}

function jsonFieldLine(key: string, value: unknown): string {
  return `"${key}": ${JSON.stringify(value, null, 1)
    .replace(/(?<=\[)\n *|\n(?=])/g, '')
    .replace(/\n */g, ' ')}`;
}

function parseJsonObject(text: string): ParsedJsonObject {
  try {
    return { ...(JSON.parse(text) as ParsedJsonObject) };
  } catch {
    return {};
  }
}
