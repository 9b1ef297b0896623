// `npm run mutants`: connects the command with this process.

import { createProcessHost } from '../../apps/cli/process-host.ts';
import { runMutants } from './mutants.ts';

process.exitCode ??= await runMutants(process.argv.slice(2), createProcessHost({ colours: false }));
