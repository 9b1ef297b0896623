// Whether an adapter reports what its `reports` declare, no more and no less. If not, the checks would
// blame the library for what the adapter leaves out.

import {
  type Implementation,
  isReported,
  type AdapterReport,
  reportRequiredFor,
  ADAPTER_REPORTS,
} from '../index.ts';
import type { AdapterOutput, Hello } from './messages.ts';
import { serverDeclarationsOf } from './server/hello.ts';

const LOG_FIELDS = ['committed', 'progress', 'wantsSnapshot', 'memory', 'storedMembers'] as const;

/**
 * How `reports` contradicts the rest of the answer to `hello`, as the predicate of an error message;
 * undefined if it does not.
 */
export function contradictionInReports({
  reports = [...ADAPTER_REPORTS],
  can,
  contract,
}: Hello): string | undefined {
  if (reports.length > 0 && !reports.includes('status'))
    return `has \`${reports[0]}\` in \`reports\`, but not \`status\`: report the status first`;
  for (const capability of can) {
    const needed = reportRequiredFor(capability);
    if (needed === undefined || reports.includes(needed)) continue;
    return `has \`${capability}\` in \`can\`, which needs \`${needed}\` in \`reports\`: remove it from \`can\` until the adapter reports its ${needed}`;
  }
  if (contract?.firstEntry === 'members' && !reports.includes('writes'))
    return 'has `contract.firstEntry`, which needs `writes` in `reports`: leave it out until the adapter reports its writes';
  return undefined;
}

/** Describes a field of an answer that `hello` has not declared, as the predicate of an error message. */
export function undeclaredIn(
  output: AdapterOutput,
  hello: Hello,
  about: Pick<Implementation, 'reports'>,
): string | undefined {
  const { applied, restored } = output;
  if (isFieldSet(output.raised) && !hello.can.includes('start-errors'))
    return 'has a field `raised`, but `can` in `hello` lacks `start-errors`: add it there, or leave out `raised`';
  const status = output.status ?? output.statusAfterWrite;
  if (status?.members !== undefined && !hello.can.includes('reported-configuration'))
    return 'has `members` in its status, but `can` in `hello` lacks `reported-configuration`: add it there, or leave out `members`';
  if (isReported(about, 'writes') && (isFieldSet(applied) || restored !== undefined))
    return `has \`${isFieldSet(applied) ? 'applied' : 'restored'}\`, but its \`reports\` include \`writes\`: report entries in \`committed\` and snapshots in \`write\`, or leave \`writes\` out of \`reports\``;
  if (
    isReported(about, 'writes') &&
    output.write?.partialState !== undefined &&
    !serverDeclarationsOf(hello)
  )
    return 'has `write.partialState`, but its `reports` include `writes`: declare `writeOrder` instead, or leave `writes` out of `reports`';
  if (!isReported(about, 'status') && status !== undefined)
    return undeclaredReportText('a `status`', 'status', 'leave the status out');
  if (!isReported(about, 'messages')) {
    const all = [...(output.messages ?? []), ...(output.messagesAfterWrite ?? [])];
    const kind = all.find((message) => message.kind !== 'other')?.kind;
    if (kind !== undefined)
      return undeclaredReportText(
        `a message of the kind \`${kind}\``,
        'messages',
        'give every message the kind `other`',
      );
  }
  return isReported(about, 'writes') ? undefined : undeclaredLogIn(output);
}

/**
 * Describes a status that lacks the declared `members`, as the predicate of an error message. Only a follower
 * may lack them, because it may still be loading its configuration.
 */
export function missingMembersIn(output: AdapterOutput, hello: Hello): string | undefined {
  const { role = 'follower', members } = output.status ?? output.statusAfterWrite ?? {};
  if (members !== undefined || role === 'follower') return undefined;
  // Whitewater derives a server's status, and leaves `members` out in the middle of an update.
  if (!hello.can.includes('reported-configuration') || serverDeclarationsOf(hello))
    return undefined;
  return `has the status of a ${role} without \`members\`: add the configuration that the node uses, or remove \`reported-configuration\` from \`can\``;
}

function undeclaredLogIn(output: AdapterOutput): string | undefined {
  const field = LOG_FIELDS.find((name) => isFieldSet(output[name]));
  if (field !== undefined)
    return undeclaredReportText(
      `\`${field}\``,
      'writes',
      field === 'committed' ? 'report the commands in `applied`' : 'leave the field out',
    );
  const [part] =
    Object.entries(output.write ?? {}).find(
      ([name, value]) => name !== 'state' && name !== 'partialState' && isFieldSet(value),
    ) ?? [];
  if (part !== undefined)
    return undeclaredReportText(`\`write.${part}\``, 'writes', 'store everything in `write.state`');
  if (output.applied?.includes('') === true)
    return 'has an empty text in `applied`: report only the `data` of proposed commands, and leave out the library’s own entries';
  return undefined;
}

/**
 * Whether a field is set. An empty list and `false` count as absent, because some JSON libraries cannot omit
 * them.
 */
function isFieldSet(value: unknown): boolean {
  return Array.isArray(value) ? value.length > 0 : value !== undefined && value !== false;
}

function undeclaredReportText(what: string, report: AdapterReport, otherwise: string): string {
  return `has ${what}, but \`reports\` in \`hello\` lacks \`${report}\`: add it there, or ${otherwise}`;
}
