// `node test/install/step.ts FOLDER FILE N`: takes the first N steps of FOLDER/README.md in
// FOLDER/FILE. Use it on a project of `init` while you change a kit.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ADAPTER_REPORTS } from '../../sim/index.ts';
import { afterStep } from '../../tools/kits/steps.ts';

const [folder, file, count] = process.argv.slice(2);
const readme = readFileSync(join(folder, 'README.md'), 'utf8');
let adapter = readFileSync(join(folder, file), 'utf8');
for (const report of ADAPTER_REPORTS.slice(0, Number(count)))
  adapter = afterStep(adapter, readme, report);
writeFileSync(join(folder, file), adapter);
