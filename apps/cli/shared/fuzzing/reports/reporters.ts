// Creates the reporter of a fuzz session.

import type { Engine } from '../../../../engine/load.ts';
import type { CommandHost } from '../../../../system/common/host.ts';
import { broadcastTo, type ReportOutputs } from '../../report/outputs.ts';
import { bugAnnouncer } from './announcements.ts';
import { asTestCases } from './cases.ts';
import { type FuzzReporter, jsonReporter } from './report.ts';
import { textReporter } from './text-report.ts';

export function createFuzzReporter(
  { text, json, cases }: ReportOutputs,
  engine: Engine,
  host: CommandHost,
): FuzzReporter {
  return broadcastTo<FuzzReporter>([
    bugAnnouncer(host.err, text.includes(host.out)),
    ...json.map((out) => jsonReporter(out, host.codeChanged)),
    ...text.map((out) => textReporter(out, engine)),
    asTestCases(cases),
  ]);
}
