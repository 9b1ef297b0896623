// The `Raft` of a world whose nodes run `Host`. A node is the core inside its host, so the checks read it as
// they read the built-in Raft.

import type { Node, Output } from '../../../core/index.ts';
import { CORE, type Raft } from '../../common/raft.ts';
import { HOST } from '../../state/host-settings.ts';
import type { ShippedHost } from '../../node/shipped/shipped-host.ts';
import type { HostWorld } from '../host-world.ts';

export function hostedRaft(world: HostWorld): Raft {
  const hostOf = ({ id }: Node): ShippedHost => {
    const { shipped } = world.nodes[id];
    if (shipped === null) throw new Error(`n${id} has no host`);
    return shipped;
  };
  const steer = <Result>(node: Node, call: (own: Node, out: Output) => Result) =>
    hostOf(node).recorded.steer(call);
  return {
    ...CORE,
    about: HOST,
    tick: (node, timeout) => hostOf(node).tick(timeout),
    step: (node, message) => hostOf(node).receive(message),
    acknowledgeWrite: (node) => hostOf(node).completeWrite(),
    stepDown(node) {
      const leads = node.role.kind === 'leader';
      hostOf(node).recorded.stepDown();
      return leads;
    },
    compactLog: (node, upTo) => steer(node, (own, out) => CORE.compactLog(own, upTo, out)),
    campaign: (node, manner) => steer(node, (own, out) => CORE.campaign(own, manner, out)),
    forgetLeader: (node) => steer(node, CORE.forgetLeader),
    reportUnreachable: (node, peer) =>
      steer(node, (own, out) => CORE.reportUnreachable?.(own, peer, out)),
    setElectionTimeout: (node, ticks) => steer(node, (own) => CORE.setElectionTimeout(own, ticks)),
    setOptions: (node, options) => steer(node, (own) => CORE.setOptions(own, options)),
    damageEntry: (node, entry) => steer(node, (own) => CORE.damageEntry(own, entry)),
  };
}
