// `npm run real-bugs`: connects the command with this process.

import { setFlagsFromString } from 'node:v8';
import { createProcessHost } from '../../../apps/cli/process-host.ts';
import { V8_FLAGS } from '../../../apps/system/workers/v8-flags.ts';
import { runRealBugs } from './command.ts';

for (const flag of V8_FLAGS) setFlagsFromString(flag);
const host = createProcessHost({ colours: false });
process.exitCode ??= await runRealBugs(process.argv.slice(2), host);
