// `npm run fixes`: connects the command with this process.

import { createProcessHost } from '../../apps/cli/process-host.ts';
import { runFixes } from './fixes.ts';

process.exitCode ??= await runFixes(process.argv.slice(2), createProcessHost({ colours: false }));
