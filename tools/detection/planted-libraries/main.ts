// `npm run mutants`: connects the command with this process.

import { setFlagsFromString } from 'node:v8';
import { createProcessHost } from '../../../apps/cli/process-host.ts';
import { V8_FLAGS } from '../../../apps/system/workers/v8-flags.ts';
import { runMutants } from './command.ts';

for (const flag of V8_FLAGS) setFlagsFromString(flag);
process.exitCode ??= await runMutants(process.argv.slice(2), createProcessHost({ colours: false }));
