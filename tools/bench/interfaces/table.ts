// The results of the benchmark of the interfaces, as a table in Markdown.

import type { Timing } from './project.ts';

/** The large input is so many times the small one. */
export const FACTOR = 10;
/** A difference of less than this share of the start-up is mostly noise. */
const NOISE = 0.25;

export interface Result {
  readonly name: string;
  readonly input: string;
  readonly small: Timing;
  /** Only for an input with a size. `least` is missing if the small input is the least. */
  readonly grown?: { readonly size: number; readonly least?: Timing; readonly large: Timing };
}

export const TABLE_HEAD = [
  '| interface | input | N | small: wall | CPU | large: wall | CPU | growth | net of start-up |',
  '| --- | --- | --- | ---: | ---: | ---: | ---: | ---: | ---: |',
].join('\n');

export function tableRow({ name, input, small, grown }: Result): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  const label = name === 'service' ? 'a service' : `\`${name}\``;
  if (grown === undefined) return line([label, input, '', ...seconds(small), '', '', '', '']);
  const { size, least, large } = grown;
  const sizes = [size, FACTOR * size].map((one) => one.toLocaleString('en')).join(', ');
  const start = least?.cpu ?? small.cpu;
  const net =
    small.cpu - start < NOISE * start
      ? '-'
      : ((large.cpu - start) / (small.cpu - start)).toFixed(1);
  const growth = (large.cpu / small.cpu).toFixed(1);
  return line([label, input, sizes, ...seconds(small), ...seconds(large), growth, net]);
}

function seconds({ wall, cpu }: Timing): string[] {
  return [wall, cpu].map((time) => `${time.toFixed(2)} s`);
}
