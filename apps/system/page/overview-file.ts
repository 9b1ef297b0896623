// Where the overview goes. It is `index.html`, unless that file is somebody else's. A job often gives
// `suite`, `run` and `fuzz` one folder, and a fuzz session that passes must not hide a suite that failed.
// So the overview of another command moves aside. The name of a viewer ends in a hash, and is never in the way.

import { lstatSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { printable } from '../../../sim/view/index.ts';
import { replaceFile } from '../files/replace.ts';
import type { Host } from '../host.ts';
import { makePagesFolder } from './write.ts';

const INDEX = 'index.html';
const KINDS = ['suite', 'run', 'fuzz'] as const;
/** How every overview starts. Its `Label` follows, as JSON. */
const START = '<!doctype html><!-- Whitewater overview ';

/** What an overview says about itself. */
interface Label {
  readonly kind: (typeof KINDS)[number];
  readonly title: string;
  readonly isPassed: boolean;
  readonly time: string;
}

/** The overview of another command in the same folder. */
export type Neighbour = Label & { readonly file: string };

/** Returns the path from the current folder, or undefined if no name is free. Errors: a `UsageError`. */
export function writeOverviewFile(
  label: Label,
  pages: string,
  { folder, err }: Host,
  htmlWith: (neighbours: readonly Neighbour[]) => string,
): string | undefined {
  makePagesFolder(pages, folder);
  const pathOf = (file: string): string => resolve(folder, pages, file);
  const write = (file: string, text: string): void =>
    replaceFile(pathOf(file), text, join(pages, file));
  const own = sideName(label.kind);
  const [index, side] = [INDEX, own].map((file) => found(pathOf(file)));
  const file = index === 'foreign' ? own : INDEX;
  if (index === 'foreign') {
    const way = side === 'foreign' ? 'name another folder with --html' : `see ${join(pages, own)}`;
    const text = `${join(pages, INDEX)} is not an overview of Whitewater, so it was left as it is; ${way}`;
    err.write(`warning: ${printable(text)}\n`);
    if (side === 'foreign') return undefined;
  }
  if (typeof index === 'object' && index.label.kind !== label.kind) {
    const aside = sideName(index.label.kind);
    if (found(pathOf(aside)) !== 'foreign')
      write(aside, index.text.replace(/<aside>.*<\/aside>/, ''));
  }
  const neighbours = KINDS.filter((kind) => kind !== label.kind).flatMap((kind) => {
    const other = found(pathOf(sideName(kind)));
    return typeof other === 'object' ? { ...other.label, file: sideName(kind) } : [];
  });
  const json = JSON.stringify(label).replaceAll('>', '\\u003e');
  write(file, `${START}${json} -->\n${htmlWith(neighbours)}\n`);
  if (file === INDEX && typeof side === 'object') rmSync(pathOf(own), { force: true });
  return join(pages, file);
}

function sideName(kind: Label['kind']): string {
  return `index-${kind}.html`;
}

/** What is at a path: nothing, an overview, or something else. */
function found(path: string): 'nothing' | 'foreign' | { label: Label; text: string } {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return 'nothing';
  try {
    const text = stats.isFile() ? readFileSync(path, 'utf8') : '';
    if (!text.startsWith(START)) return 'foreign';
    const label = JSON.parse(text.slice(START.length, text.indexOf(' -->'))) as Label;
    const isLabel = KINDS.includes(label.kind) && [label.title, label.time].every(isText);
    return isLabel ? { label, text } : 'foreign';
  } catch {
    return 'foreign';
  }
}

function isText(value: unknown): boolean {
  return typeof value === 'string';
}
