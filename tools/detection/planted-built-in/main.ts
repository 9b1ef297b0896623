// `npm run planted-built-in`: connects the benchmark with this process.

import { createProcessHost } from '../../../apps/cli/process-host.ts';
import { runPlantedBuiltIn } from './command.ts';

process.exitCode ??= await runPlantedBuiltIn(
  process.argv.slice(2),
  createProcessHost({ colours: true }),
);
