// How a conformance check finds the leader: by the status, or by a command that a node accepts and applies.

import type { ConformanceHost } from './host.ts';
import { type ConformanceNode, PROBE_COMMAND_PREFIX } from './node.ts';

/** The ticks that a cluster gets for an election. */
export function electionTicks({ options }: ConformanceHost): number {
  return 20 * options.electionTimeoutTicksMax;
}

/** Runs until a node other than `old` leads. */
export function findLeader(
  host: ConformanceHost,
  old?: ConformanceNode,
): ConformanceNode | undefined {
  if (!host.reports('status')) return probeForLeader(host, old);
  const isFound = () => host.leader !== undefined && host.leader !== old;
  return host.runUntil(isFound, electionTicks(host)) ? host.leader : undefined;
}

/**
 * A node that comes back may campaign at once, and so depose the leader. If that can have happened, this
 * returns the next leader once it has applied a command, because it may commit no older entry without one.
 */
export function successorOf(host: ConformanceHost): ConformanceNode | undefined {
  const { keptTerm } = host;
  const isDeposed = [...host.nodes.values()].some(({ status }) => status.term > (keptTerm ?? 0));
  if (!isDeposed && host.reports('status')) return undefined;
  host.keptTerm = undefined;
  const leader = probeForLeader(host);
  host.keptTerm = leader?.status.term ?? keptTerm;
  return leader;
}

/**
 * Finds the leader by proposing a command at every node, once per election timeout, until a node applies its
 * own.
 */
function probeForLeader(host: ConformanceHost, old?: ConformanceNode): ConformanceNode | undefined {
  const taken: { node: ConformanceNode; data: string }[] = [];
  const applier = () => taken.find(({ node, data }) => node.probes.has(data))?.node;
  for (const end = host.now + electionTicks(host); host.now < end && applier() === undefined;) {
    for (const node of host.nodes.values()) {
      const data = `${PROBE_COMMAND_PREFIX}${node.number}${host.now} probe`;
      if (node !== old && host.call(node.id, { call: 'propose', data }).refused === undefined)
        taken.push({ node, data });
    }
    host.runUntil(() => applier() !== undefined, host.options.electionTimeoutTicksMin);
  }
  host.presumedLeader = applier();
  return host.presumedLeader;
}
