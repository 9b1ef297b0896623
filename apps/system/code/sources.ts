// `sources` in the project file: the files that an adapter is made from.

import { posix } from 'node:path';
import { globSync, isDynamicPattern } from 'tinyglobby';
import { nearest } from '../../../dsl/index.ts';
import type { Project } from '../../../sim/view/index.ts';
import { mistakeAt, PROJECT_FILE } from '../project-file.ts';

type Sources = NonNullable<Project['sources']>;

/** Folders that count only for a pattern that names them. So do hidden ones. */
export const NO_SOURCES = ['node_modules', '__pycache__', 'whitewater-out', 'whitewater-pages'];

/** Their paths from the folder. A pattern that begins with `!` leaves files out. */
export function sourceFiles(sources: Sources, folder: string): string[] {
  const excluded = exclusionsIn(sources);
  return [...new Set(inclusionsIn(sources).flatMap(({ value }) => find(value, folder, excluded)))];
}

/** Errors: a `UsageError` for a pattern that matches nothing, since the edits that it is meant for would go unnoticed. */
export function checkSources(sources: Sources, folder: string): void {
  const [included, excluded] = [inclusionsIn(sources), exclusionsIn(sources)];
  if (included.length === 0) {
    const hint = 'add a pattern without !, such as "src/**"';
    throw mistakeAt(sources[0].line, '"sources" only leaves files out', hint);
  }
  const empty = included.find(({ value }) => find(value, folder, excluded).length === 0);
  if (empty === undefined) return;
  const problem = `no file matches ${JSON.stringify(empty.value)} in "sources"`;
  throw mistakeAt(empty.line, problem, hintFor(empty.value, folder));
}

export function inclusionsIn(sources: Sources): Sources {
  return sources.filter(({ value }) => !value.startsWith('!'));
}

export function exclusionsIn(sources: Sources): string[] {
  return sources.flatMap(({ value }) => (/^!./.test(value) ? value.slice(1) : []));
}

function find(pattern: string, cwd: string, excluded: readonly string[] = []): string[] {
  const skipped = NO_SOURCES.filter((name) => !pattern.includes(name));
  return globSync(pattern, { cwd, ignore: [...skipped.map((name) => `**/${name}`), ...excluded] });
}

function hintFor(pattern: string, folder: string): string {
  if (find(pattern, folder).length > 0)
    return 'a pattern with ! leaves out all of its files; delete one of the two';
  const meant = variantsOf(pattern, folder).find((one) => find(one, folder).length > 0);
  return meant === undefined
    ? `correct or delete it; patterns start in the folder of ${PROJECT_FILE}, as in "src/**/*.c"`
    : `did you mean ${JSON.stringify(meant)}?`;
}

/** What a pattern may have been meant as, the likeliest first. */
function variantsOf(typed: string, folder: string): string[] {
  const pattern = respelt(typed.trim().replaceAll('\\', '/').replace(/^\/+/, ''), folder);
  const { dir, base } = posix.parse(pattern);
  const endings = find(posix.join(dir, '*'), folder).map((file) => posix.extname(file));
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

/** With the nearest name in the place of each that does not exist. */
function respelt(pattern: string, cwd: string): string {
  return pattern.split('/').reduce((path, part) => {
    if (isDynamicPattern(part) || /^\.{0,2}$/.test(part)) return posix.join(path, part);
    const options = { cwd, onlyFiles: false, expandDirectories: false, ignore: '**/node_modules' };
    const names = globSync(posix.join(path, '*'), options).map((one) => posix.basename(one));
    return posix.join(path, names.includes(part) ? part : (nearest(part, names) ?? part));
  }, '');
}
