// Probes that warn if a request is served by another node, or a read by another method, than its line names.

import { NOBODY, type NodeId, type RequestId } from '../../../core/index.ts';
import { endpointName, isSameRequest, type World, type HostView } from '../../../sim/index.ts';
import type { ClientRequestFields } from '../../actions/requests.ts';
import { nodesOf, numberOf, textOf, type Scope } from '../../scope/scope.ts';
import type { Probe, ProbeEvents } from '../probe.ts';
import { substitutionRemark } from '../../results/note.ts';
import type { Remark } from '../../results/result.ts';
import { requiredPredicates } from '../../conditions/required-predicates.ts';
import type { Run } from '../../context/run.ts';

/** Warns if another node than the named one responds, after a redirect or a retry. */
export function otherResponderProbes(fields: ClientRequestFields, scope: Run): readonly Probe[] {
  if (fields.to === null || !fields.redirects) return [];
  const [named] = nodesOf(fields.to, scope);
  const own = nextRequest(fields, scope);
  const ended = (_: World, { request, answeredBy }: ProbeEvents['ended']): boolean | Remark => {
    if (!isSameRequest(request, own)) return false;
    return answeredBy === named || answeredBy === NOBODY || otherResponderRemark(answeredBy, named);
  };
  const asksForAnswer = requiredPredicates(scope.state.test).some(
    (one) =>
      one.kind === 'client' &&
      (one.number === null ? 0 : numberOf(one.number, scope)) === own.client &&
      one.asked.kind === 'got' &&
      textOf(one.asked.answer, scope).toLowerCase() === 'ok',
  );
  if (asksForAnswer) return [{ on: { ended } }];
  // Otherwise, a write that the named node accepted needs no note, even if the next leader completes it.
  const isAccepted = (world: World): boolean => {
    const { proposals, unplaced } = world.node(named).requests;
    return [proposals, unplaced].some((waiting) =>
      waiting.some(
        ({ packet }) => packet.ask.kind === 'command' && isSameRequest(packet.request, own),
      ),
    );
  };
  return [{ on: { ended, state: isAccepted, crashing: isAccepted } }];
}

function otherResponderRemark(by: NodeId, named: NodeId): Remark {
  const name = endpointName(named);
  return {
    kind: 'substitute',
    message: `was answered by ${endpointName(by)}, not by ${name}`,
    hint: `if any node may answer, add \`# keep: REASON\`; if the test should fail unless ${name} does, write \`without redirects\` after the node`,
  };
}

/** Warns if a lease read falls back to ReadIndex, or if a ReadIndex read is served under a lease. */
export function otherReadMethodProbe(
  fields: ClientRequestFields,
  named: 'index' | 'lease',
  scope: Scope,
): Probe {
  const own = nextRequest(fields, scope);
  return {
    on: {
      readAllowed: (world, { host, read }) => {
        if (!isSameRequest(read.packet.request, own)) return false;
        if (named === 'lease') return unusedLeaseRemark(world, host, own);
        return read.manner === 'lease' && FORCED_LEASE_REMARK;
      },
      ended: (_, { request }) => isSameRequest(request, own),
    },
  };
}

const FORCED_LEASE_REMARK = substitutionRemark(
  'was a lease read, like every read of this library while `leaseReads` is on',
  'start the cluster `with leaseReads off`',
);

function unusedLeaseRemark({ checks }: World, host: HostView, request: RequestId): Remark | false {
  const { name, options, core } = host;
  if (!options.leaseReads)
    return substitutionRemark(
      `used no lease, because \`leaseReads\` is off on ${name}`,
      'start the cluster `with leaseReads on`',
    );
  // Libraries do not report their leases, and a slow disk can also delay a read. So warn only if the read was
  // delayed and a quorum has confirmed the leader since.
  if (core?.role.kind !== 'leader' || checks.staleReads.isAtOnce(host)) return false;
  const start = checks.reads.startOf(request);
  if (start === undefined || !checks.reads.isConfirmed(core, start)) return false;
  return substitutionRemark(
    `did not rely on a lease: ${name} answered only after a quorum had confirmed it as leader`,
    'let the leader gain a lease first, as with `tick 1 timeout`',
  );
}

/** The id of the request that a statement is about to make. */
function nextRequest(fields: ClientRequestFields, scope: Scope): RequestId {
  const client = numberOf(fields.client, scope);
  return { client, sequence: (scope.world.clients.get(client)?.newestSequence ?? 0) + 1 };
}
