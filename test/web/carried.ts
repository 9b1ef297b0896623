// Reads the run in an HTML file.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { type CarriedRun, unpackRun } from '../../apps/page-data/index.ts';

export function runIn(folder: string, page: string): Promise<CarriedRun> {
  const html = readFileSync(resolve(folder, page), 'utf8');
  return unpackRun(/id="whitewater-run">([\w-]+)<\/script>/.exec(html)?.[1] ?? '');
}
