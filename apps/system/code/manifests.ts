// How each language's manifest, such as go.mod or Cargo.toml, refers to a library by its path.

import { dependenciesInPom, localMavenRepository, readPom, POM_SOURCE_ROOT_TAGS } from './pom.ts';
import { firstCapturesOf, readTextOrEmpty } from './tree.ts';
import { textsIn } from './xml.ts';

export interface ManifestKind {
  readonly names: readonly string[];
  /** A glob for the names of a library's source files. */
  readonly code: string;
  /** Globs for the files and folders that are not part of a library. */
  readonly skipped: readonly string[];
  /**
   * The words in a manifest that may be paths of libraries, relative to the manifest's folder. The
   * caller drops paths that do not exist.
   */
  paths(file: string): string[];
  /** The names of local libraries whose sources we cannot locate, though the build tool may. */
  unplaced?(file: string): string[];
}

const C_SOURCES_GLOB = '*.{c,h,cc,hh,cpp,hpp,cxx,hxx,inc,cmake,mk}';
/** Matches a path like `../lib`, also in quotes, as `-I../lib`, or after `./`. */
const PARENT_PATH_PATTERN =
  /"((?:\.\/)?\.\.(?:\/[^"]*)?)"|(?:^|[\s(="]|-[IL])((?:\.\/)?\.\.[^\s()";:]*)/g;
const CMAKE_SUBDIRECTORY_PATTERN =
  /(?:add_subdirectory\s*\(|\sSOURCE_DIR\s)\s*(?:"([^"]+)"|([^\s)]+))/gi;

export const MANIFEST_KINDS: readonly ManifestKind[] = [
  {
    names: ['go.mod', 'go.work'],
    code: '*.{go,s,c,h}',
    skipped: ['**/*_test.go', '**/testdata'],
    paths: (file) =>
      firstCapturesOf(
        readTextOrEmpty(file).replace(/\/\/.*/g, ''),
        /(?:=>|^use|^)[ \t]*(?:"([^"]+)"|((?:[./]|\w:)\S*))\s*$/gm,
      ),
  },
  {
    names: ['Cargo.toml'],
    code: '*.{rs,proto}',
    skipped: ['**/target'],
    paths: (file) => firstCapturesOf(readWithoutHashComments(file), /\bpath\s*=\s*["']([^"']+)/g),
  },
  {
    names: ['package.json', 'tsconfig.json'],
    code: '*.{ts,mts,cts,tsx,js,mjs,cjs}',
    skipped: ['**/coverage'],
    paths: (file) =>
      firstCapturesOf(
        readTextOrEmpty(file).replace(/"(outDir|exclude)"\s*:\s*("[^"]*"|\[[^\]]*\])/g, ''),
        /"(?:file|link|portal):([^"]+)"|"(\.\.(?:\/[^"]*)?)"/g,
      ),
    unplaced: (file) => firstCapturesOf(readTextOrEmpty(file), /"([^"]+)"\s*:\s*"workspace:/g),
  },
  {
    names: ['pyproject.toml', 'requirements.txt'],
    code: '*.py',
    skipped: ['**/site-packages'],
    paths: (file) =>
      firstCapturesOf(
        readWithoutHashComments(file),
        /\bpath\s*=\s*["']([^"']+)|(?:^|^-e\s+|^--editable\s+|file:(?:\/\/)?)([./][^\s"'[]*)/gm,
      ),
  },
  {
    names: ['pom.xml'],
    code: '*.{java,kt,scala,proto}',
    skipped: ['**/target'],
    paths(file) {
      const pom = readPom(file);
      return pom ? textsIn(pom, [...POM_SOURCE_ROOT_TAGS, 'source', 'module', 'systemPath']) : [];
    },
    unplaced(file) {
      const pom = readPom(file);
      const used = pom ? dependenciesInPom(pom, localMavenRepository()) : [];
      return used.flatMap((one) => (one.isInstalled ? one.name : []));
    },
  },
  {
    names: ['CMakeLists.txt'],
    code: C_SOURCES_GLOB,
    skipped: ['**/build', '**/CMakeFiles'],
    paths: (file) =>
      [PARENT_PATH_PATTERN, CMAKE_SUBDIRECTORY_PATTERN, /[\s("](\/[^\s()"]+\.c\w{0,2})\b/g].flatMap(
        (pattern) => firstCapturesOf(readCmakeFile(file), pattern),
      ),
    unplaced: (file) =>
      firstCapturesOf(readCmakeFile(file), CMAKE_SUBDIRECTORY_PATTERN).filter((one) =>
        one.includes('$'),
      ),
  },
  {
    names: ['Makefile'],
    code: `{${C_SOURCES_GLOB},*.{go,rs,java,py,ts,js,mjs}}`,
    skipped: ['**/build', '**/target', '**/dist'],
    paths: (file) =>
      firstCapturesOf(
        readWithoutHashComments(file).replace(/\bcd \.\.(?!\/\w)/g, ''),
        PARENT_PATH_PATTERN,
      ),
  },
];

function readWithoutHashComments(file: string): string {
  return readTextOrEmpty(file).replace(/(^|\s)#.*/g, '');
}

function readCmakeFile(file: string): string {
  return readWithoutHashComments(file).replace(
    /\$\{(CMAKE|CMAKE_CURRENT|PROJECT)_(SOURCE|LIST)_DIR\}/g,
    '.',
  );
}
