// `npm run zoo`: connects the zoo with this process.

import { createProcessHost } from '../../../apps/cli/process-host.ts';
import { runPlantedBuiltIn } from './command.ts';

process.exitCode ??= await runPlantedBuiltIn(
  process.argv.slice(2),
  createProcessHost({ colours: true }),
);
