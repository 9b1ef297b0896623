// The project of `init typescript`, compiled into a temporary folder.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { ADAPTER_REPORTS } from '../../sim/index.ts';
import { folderWith } from '../cli/surroundings.ts';
import { afterStep } from '../../tools/kits/steps.ts';

const PROJECT = new URL('../../adapters/javascript/', import.meta.url);

const read = (file: string): string => readFileSync(new URL(file, PROJECT), 'utf8');

/** The command that runs the template after so many steps of its page in the manual. */
export function templateAfter(steps: number): string[] {
  const adapter = ADAPTER_REPORTS.slice(0, steps).reduce(
    (text, report) => afterStep(text, read('../../docs/kits/javascript.md'), report),
    read('src/adapter.ts'),
  );
  const folder = folderWith({
    'package.json': '{ "type": "module" }',
    'adapter.js': compiled(adapter),
    'raft.js': compiled(read('src/raft.ts')),
  });
  return [process.execPath, join(folder, 'adapter.js')];
}

function compiled(source: string): string {
  const { code } = transformSync(source, { loader: 'ts' });
  return code.replaceAll('"../kit/', `"${PROJECT.href}kit/`);
}
