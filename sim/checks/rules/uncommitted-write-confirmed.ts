import { commandText } from '../../common/command.ts';
import { isReported } from '../../common/declared/model.ts';
import { endpointName, isProbe, requestName } from '../../common/endpoint.ts';
import {
  type ClientWrite,
  type ConfirmedWrite,
  isSameWrite,
} from '../facts/clients/confirmations.ts';
import { type Check, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

export const uncommittedWriteConfirmed = rule({
  property: 'linearizability',
  code: 'uncommitted-write-confirmed',
  headline: 'Confirmed write is not committed',
  evidence: 'outcome',
  says: 'A write that a server confirms to its client is committed, whatever the client retries later.',
  source: 'paper 5.3',
  reports: [],
  needs: ['adapter'],
  on: {
    confirmationOvertaken(check, confirmation, later) {
      const what = isProbe(later.request.client)
        ? 'a later write'
        : `the later write ${quotedWrite(later)}`;
      reportUncommittedWrite(check, confirmation, `${what} is applied without it`);
    },
    // If logs are reported, they show a premature confirmation even if the write is committed afterwards.
    tickEnded(check) {
      const { checks, raft, nodes, now } = check.world;
      if (checks.confirmations.open.length === 0 || !isReported(raft.about, 'writes')) return;
      for (const confirmation of checks.confirmations.open) {
        const { by, tick, write } = confirmation;
        if (tick < now - 1) continue;
        const holders = nodes.filter((host) => mayHaveWriteInLog(host, write)).length;
        const sizes = nodes[by].observed.configurations.map(
          ({ configuration }) => configuration.voters.length,
        );
        if (sizes.every((size) => 2 * holders < size))
          reportUncommittedWrite(
            check,
            confirmation,
            `it is in the logs of ${holders} of ${nodes.length} nodes`,
          );
      }
    },
  },
});

/** Whether a node's log may contain a write. True for a node that is down, whose log is not inspected. */
function mayHaveWriteInLog({ core }: HostView, write: ClientWrite): boolean {
  if (core === null) return true;
  for (let index = core.log.lastIndex; index > core.log.baseIndex; index--) {
    const entry = core.log.entryAt(index);
    if (entry !== undefined && isSameWrite(entry, write)) return true;
  }
  return false;
}

function reportUncommittedWrite(
  check: Check,
  { write, by, tick }: ConfirmedWrite,
  observed: string,
): void {
  check.fail(by, {
    about: { requests: [write.request] },
    message: `${endpointName(by)} confirmed the write ${quotedWrite(write)} in tick ${tick}, but ${observed}`,
    expected: 'success only for a write that is committed',
    observed,
    request: write.request,
  });
}

function quotedWrite({ command, request }: ClientWrite): string {
  return `\`${commandText(command).slice(0, 80)}\` (${requestName(request)})`;
}
