// `npm run zoo`: connects the zoo with this process.

import { createProcessHost } from '../../apps/cli/process-host.ts';
import { runZoo } from './zoo.ts';

process.exitCode ??= await runZoo(process.argv.slice(2), createProcessHost({ colours: true }));
