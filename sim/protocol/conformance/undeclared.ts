// An answer may have only what the adapter has declared in `reports`.

import type { Report } from '../../index.ts';
import type { AdapterOutput } from '../messages.ts';
import { ensure } from './mismatch.ts';

export function ensureDeclared(
  host: { reports(report: Report): boolean },
  output: AdapterOutput,
): void {
  const { write = {}, messages = [], messagesAfterWrite = [] } = output;
  const part = Object.keys(write).find((key) => key !== 'state');
  const named = [...messages, ...messagesAfterWrite].find(({ kind }) => kind !== 'other');
  const fields: Record<Report, string | undefined> = {
    status: (output.status ?? output.statusAfterWrite) && '`status`',
    messages: named && `a message of the kind \`${named.kind}\``,
    writes: output.committed ? '`committed`' : part && `\`write.${part}\``,
  };
  for (const [report, field] of Object.entries(fields) as [Report, string | undefined][]) {
    ensure(
      field === undefined || host.reports(report),
      `an answer has ${field}, but \`reports\` lacks \`${report}\``,
      `add \`${report}\` to \`reports\` in the answer to \`hello\`, or leave that out of the answer`,
    );
  }
  ensure(
    (output.applied ?? output.restored) === undefined || !host.reports('writes'),
    'an answer has `applied` or `restored`, which are for adapters that do not report `writes`',
    'hand out entries in `committed`, or give `reports` without `writes` in the answer to `hello`',
  );
}
