// `sources` in the project file: the files that an adapter is made from.

import { posix } from 'node:path';
import { globSync, isDynamicPattern } from 'tinyglobby';
import { nearest } from '../../../dsl/index.ts';
import type { Project } from '../../command-line/index.ts';
import { projectFileError } from '../project/project-file.ts';
import { PROJECT_FILE_NAME } from '../files/users-work.ts';

type SourcePatterns = NonNullable<Project['sources']>;

/**
 * Folders that the search for source files skips, unless a glob in `sources` names them. Hidden
 * folders are skipped likewise.
 */
export const NON_SOURCE_FOLDERS = [
  'node_modules',
  '__pycache__',
  'whitewater-out',
  'whitewater-pages',
];

/**
 * The files that the globs of `sources` match, relative to `folder`. A glob that begins with `!`
 * excludes files.
 */
export function sourceFiles(sources: SourcePatterns, folder: string): string[] {
  const excluded = excludePatternsIn(sources);
  return [
    ...new Set(
      includePatternsIn(sources).flatMap(({ value }) => filesMatching(value, folder, excluded)),
    ),
  ];
}

/**
 * Checks the globs of `sources`. Errors: a `UsageError` for a glob that matches nothing, because
 * changes to the intended files would go unnoticed.
 */
export function checkSourcePatterns(sources: SourcePatterns, folder: string): void {
  const [included, excluded] = [includePatternsIn(sources), excludePatternsIn(sources)];
  if (included.length === 0) {
    const hint = 'add a pattern without !, such as "src/**"';
    throw projectFileError(sources[0].line, '"sources" only leaves files out', hint);
  }
  const empty = included.find(({ value }) => filesMatching(value, folder, excluded).length === 0);
  if (empty === undefined) return;
  const problem = `no file matches ${JSON.stringify(empty.value)} in "sources"`;
  throw projectFileError(empty.line, problem, unmatchedPatternHint(empty.value, folder));
}

export function includePatternsIn(sources: SourcePatterns): SourcePatterns {
  return sources.filter(({ value }) => !value.startsWith('!'));
}

export function excludePatternsIn(sources: SourcePatterns): string[] {
  return sources.flatMap(({ value }) => (/^!./.test(value) ? value.slice(1) : []));
}

function filesMatching(pattern: string, cwd: string, excluded: readonly string[] = []): string[] {
  const skipped = NON_SOURCE_FOLDERS.filter((name) => !pattern.includes(name));
  return globSync(pattern, { cwd, ignore: [...skipped.map((name) => `**/${name}`), ...excluded] });
}

function unmatchedPatternHint(pattern: string, folder: string): string {
  if (filesMatching(pattern, folder).length > 0)
    return 'a pattern with ! leaves out all of its files; delete one of the two';
  const meant = patternCorrectionsOf(pattern, folder).find(
    (one) => filesMatching(one, folder).length > 0,
  );
  return meant === undefined
    ? `correct or delete it; patterns start in the folder of ${PROJECT_FILE_NAME}, as in "src/**/*.c"`
    : `did you mean ${JSON.stringify(meant)}?`;
}

/** Suggested corrections of a glob that matches no file, the likeliest first. */
function patternCorrectionsOf(typed: string, folder: string): string[] {
  const pattern = withSimilarExistingNames(
    typed.trim().replaceAll('\\', '/').replace(/^\/+/, ''),
    folder,
  );
  const { dir, base } = posix.parse(pattern);
  const endings = filesMatching(posix.join(dir, '*'), folder).map((file) => posix.extname(file));
  const countOf = (ending: string): number => endings.filter((one) => one === ending).length;
  const usual = [...new Set(endings)].sort((one, other) => countOf(other) - countOf(one));
  const similar = nearest(posix.extname(base), usual) ?? usual.at(0);
  const hasEnding = isDynamicPattern(base) && /\.\w+$/.test(base) && similar !== undefined;
  return [
    pattern,
    posix.join(dir, '**', base),
    ...(hasEnding ? [pattern.replace(/\.\w+$/, similar)] : []),
    `**/${base}`,
  ];
}

/** Replaces each path segment that does not exist with the most similar name that does. */
function withSimilarExistingNames(pattern: string, cwd: string): string {
  return pattern.split('/').reduce((path, part) => {
    if (isDynamicPattern(part) || /^\.{0,2}$/.test(part)) return posix.join(path, part);
    const options = { cwd, onlyFiles: false, expandDirectories: false, ignore: '**/node_modules' };
    const names = globSync(posix.join(path, '*'), options).map((one) => posix.basename(one));
    return posix.join(path, names.includes(part) ? part : (nearest(part, names) ?? part));
  }, '');
}
