// Chooses the file name of the overview, the HTML page with a command's results: `index.html`,
// unless Whitewater did not write that file. A CI job often gives `suite`, `run` and `fuzz` one
// folder, and a fuzz session that passes must not hide a suite that failed. So another command's
// overview is kept as `index-KIND.html`. The names of viewer pages end in a hash, and never collide
// with these.

import { lstatSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { printable } from '../../../sim/view/index.ts';
import { saveOutput } from '../files/save-output.ts';
import { whyFileMustBeKept } from '../files/users-work.ts';
import type { CommandHost } from '../common/host.ts';
import { makePagesFolder } from './write.ts';

const INDEX_FILE_NAME = 'index.html';
const OVERVIEW_COMMANDS = ['suite', 'run', 'fuzz'] as const;
/** How the HTML of every overview page starts. The page's `OverviewMetadata` follows, as JSON. */
const OVERVIEW_HTML_PREFIX = '<!doctype html><!-- Whitewater overview ';

/** The metadata in the first line of an overview, the HTML page with a command's results. */
interface OverviewMetadata {
  readonly kind: (typeof OVERVIEW_COMMANDS)[number];
  readonly title: string;
  readonly isPassed: boolean;
  readonly time: string;
}

/** An overview page that another command has written into the same folder. */
export type OtherCommandOverview = OverviewMetadata & { readonly file: string };

/**
 * Writes the HTML overview of a command's results. Returns its path from the current folder, or
 * undefined if no name is free. Errors: a `UsageError`.
 */
export function writeOverviewFile(
  label: OverviewMetadata,
  pages: string,
  { folder, err }: CommandHost,
  htmlWith: (neighbours: readonly OtherCommandOverview[]) => string,
): string | undefined {
  makePagesFolder(pages, folder);
  const pathOf = (file: string): string => resolve(folder, pages, file);
  const write = (file: string, text: string): void =>
    saveOutput(join(pages, file), 'report', text, folder);
  const read = (file: string): ReturnType<typeof readOverviewAt> =>
    readOverviewAt(pathOf(file), folder);
  const own = overviewFileNameFor(label.kind);
  const [index, side] = [INDEX_FILE_NAME, own].map(read);
  const file = index === 'foreign' ? own : INDEX_FILE_NAME;
  if (index === 'foreign') {
    const way = side === 'foreign' ? 'name another folder with --html' : `see ${join(pages, own)}`;
    const text = `${join(pages, INDEX_FILE_NAME)} is not marked as an unedited overview of Whitewater, so it was left as it is; ${way}`;
    err.write(`warning: ${printable(text)}\n`);
    if (side === 'foreign') return undefined;
  }
  if (typeof index === 'object' && index.label.kind !== label.kind) {
    const aside = overviewFileNameFor(index.label.kind);
    if (read(aside) !== 'foreign') write(aside, index.text.replace(/<aside>.*<\/aside>/, ''));
  }
  const neighbours = OVERVIEW_COMMANDS.filter((kind) => kind !== label.kind).flatMap((kind) => {
    const other = read(overviewFileNameFor(kind));
    return typeof other === 'object' ? { ...other.label, file: overviewFileNameFor(kind) } : [];
  });
  const json = JSON.stringify(label).replaceAll('>', '\\u003e');
  write(file, `${OVERVIEW_HTML_PREFIX}${json} -->\n${htmlWith(neighbours)}\n`);
  if (file === INDEX_FILE_NAME && typeof side === 'object') rmSync(pathOf(own), { force: true });
  return join(pages, file);
}

function overviewFileNameFor(kind: OverviewMetadata['kind']): string {
  return `index-${kind}.html`;
}

/**
 * Reads the overview page at a path. Returns `nothing` if the path is unused, and `foreign` if it
 * holds anything else, or an overview that may have been edited.
 */
function readOverviewAt(
  path: string,
  folder: string,
): 'nothing' | 'foreign' | { label: OverviewMetadata; text: string } {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return 'nothing';
  if (whyFileMustBeKept(path, 'report', folder) !== undefined) return 'foreign';
  try {
    const text = stats.isFile() ? readFileSync(path, 'utf8') : '';
    if (!text.startsWith(OVERVIEW_HTML_PREFIX)) return 'foreign';
    const label = JSON.parse(
      text.slice(OVERVIEW_HTML_PREFIX.length, text.indexOf(' -->')),
    ) as OverviewMetadata;
    const isLabel =
      OVERVIEW_COMMANDS.includes(label.kind) && [label.title, label.time].every(isStringValue);
    return isLabel ? { label, text } : 'foreign';
  } catch {
    return 'foreign';
  }
}

function isStringValue(value: unknown): boolean {
  return typeof value === 'string';
}
