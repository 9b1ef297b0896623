// `npm run real-bugs`: connects the command with this process.

import { createProcessHost } from '../../apps/cli/process-host.ts';
import { runRealBugs } from './real-bugs.ts';

const host = createProcessHost({ colours: false });
process.exitCode ??= await runRealBugs(process.argv.slice(2), host);
