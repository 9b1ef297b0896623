// How each language's manifest, such as go.mod or Cargo.toml, refers to a library by its path.

import { artifactsIn, elementsOf, localRepository, pomAt, SOURCE_ROOTS } from './pom.ts';
import { capturesOf, textOf } from './tree.ts';

export interface Manifest {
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

const C_CODE = '*.{c,h,cc,hh,cpp,hpp,cxx,hxx,inc,cmake,mk}';
/** Matches a path like `../lib`, also in quotes, as `-I../lib`, or after `./`. */
const PARENT_PATH = /"((?:\.\/)?\.\.(?:\/[^"]*)?)"|(?:^|[\s(="]|-[IL])((?:\.\/)?\.\.[^\s()";:]*)/g;
const SUBDIRECTORY = /(?:add_subdirectory\s*\(|\sSOURCE_DIR\s)\s*(?:"([^"]+)"|([^\s)]+))/gi;

export const MANIFESTS: readonly Manifest[] = [
  {
    names: ['go.mod', 'go.work'],
    code: '*.{go,s,c,h}',
    skipped: ['**/*_test.go', '**/testdata'],
    paths: (file) =>
      capturesOf(
        textOf(file).replace(/\/\/.*/g, ''),
        /(?:=>|^use|^)[ \t]*(?:"([^"]+)"|((?:[./]|\w:)\S*))\s*$/gm,
      ),
  },
  {
    names: ['Cargo.toml'],
    code: '*.{rs,proto}',
    skipped: ['**/target'],
    paths: (file) => capturesOf(uncommented(file), /\bpath\s*=\s*["']([^"']+)/g),
  },
  {
    names: ['package.json', 'tsconfig.json'],
    code: '*.{ts,mts,cts,tsx,js,mjs,cjs}',
    skipped: ['**/coverage'],
    paths: (file) =>
      capturesOf(
        textOf(file).replace(/"(outDir|exclude)"\s*:\s*("[^"]*"|\[[^\]]*\])/g, ''),
        /"(?:file|link|portal):([^"]+)"|"(\.\.(?:\/[^"]*)?)"/g,
      ),
    unplaced: (file) => capturesOf(textOf(file), /"([^"]+)"\s*:\s*"workspace:/g),
  },
  {
    names: ['pyproject.toml', 'requirements.txt'],
    code: '*.py',
    skipped: ['**/site-packages'],
    paths: (file) =>
      capturesOf(
        uncommented(file),
        /\bpath\s*=\s*["']([^"']+)|(?:^|^-e\s+|^--editable\s+|file:(?:\/\/)?)([./][^\s"'[]*)/gm,
      ),
  },
  {
    names: ['pom.xml'],
    code: '*.{java,kt,scala,proto}',
    skipped: ['**/target'],
    paths: (file) => elementsOf(pomAt(file), `${SOURCE_ROOTS}|source|module|systemPath`),
    unplaced: (file) =>
      artifactsIn(pomAt(file), localRepository()).flatMap((one) =>
        one.isInstalled ? one.name : [],
      ),
  },
  {
    names: ['CMakeLists.txt'],
    code: C_CODE,
    skipped: ['**/build', '**/CMakeFiles'],
    paths: (file) =>
      [PARENT_PATH, SUBDIRECTORY, /[\s("](\/[^\s()"]+\.c\w{0,2})\b/g].flatMap((pattern) =>
        capturesOf(cmakeAt(file), pattern),
      ),
    unplaced: (file) => capturesOf(cmakeAt(file), SUBDIRECTORY).filter((one) => one.includes('$')),
  },
  {
    names: ['Makefile'],
    code: `{${C_CODE},*.{go,rs,java,py,ts,js,mjs}}`,
    skipped: ['**/build', '**/target', '**/dist'],
    paths: (file) => capturesOf(uncommented(file).replace(/\bcd \.\.(?!\/\w)/g, ''), PARENT_PATH),
  },
];

function uncommented(file: string): string {
  return textOf(file).replace(/(^|\s)#.*/g, '');
}

function cmakeAt(file: string): string {
  return uncommented(file).replace(/\$\{(CMAKE|CMAKE_CURRENT|PROJECT)_(SOURCE|LIST)_DIR\}/g, '.');
}
