// Probes that warn if a node ends up with another source or partition group than its line names.

import { endpointName, type World } from '../../../sim/index.ts';
import { namedNodes } from '../../scope/members.ts';
import type { Scope } from '../../scope/scope.ts';
import type { Operand } from '../../syntax/ast.ts';
import { operandText } from '../../syntax/operands.ts';
import type { Probe } from '../probe.ts';
import { substitutionRemark } from '../../results/note.ts';
import type { Remark } from '../../results/result.ts';

/** Warns if a read-only peer switches to another source before the named one has responded. */
export function switchedSourceProbes(node: Operand, to: Operand, scope: Scope): readonly Probe[] {
  const [peer] = namedNodes(node, scope);
  const [source] = namedNodes(to, scope);
  const delivered: Probe['on']['delivered'] = (_, packet) => {
    if (packet.kind !== 'fetch-response' || packet.to !== peer) return false;
    return packet.from === source;
  };
  const state = (world: World): Remark | false => {
    const role = world.node(peer).core?.role;
    if (role?.kind !== 'read-only' || role.source === source) return false;
    const [name, named, other] = [peer, source, role.source].map(endpointName);
    return substitutionRemark(
      `copied nothing from ${named}: ${name} turned to ${other} before ${named} had answered`,
      `name a source that ${name} can reach`,
    );
  };
  return [{ on: { delivered, state } }];
}

/**
 * Warns if a node is named alone in one group of a partition, but a later group also matches it, and wins.
 * That rule is intended in `partition all | 0`, but takes n2 out of its own group in
 * `partition 2 | followers`.
 */
export function overlappingGroupProbes(
  groups: readonly (readonly Operand[])[],
  scope: Scope,
): readonly Probe[] {
  return groups.flatMap((group, offset) => {
    const later = groups.slice(offset + 1).flat();
    return group
      .flatMap((one) => (one.kind === 'set' ? one.items : [one]))
      .flatMap((one) => {
        const ids = namedNodes(one, scope);
        const taker = later.findLast((other) => namedNodes(other, scope).includes(ids[0]));
        if (ids.length !== 1 || taker === undefined) return [];
        const remark = substitutionRemark(
          `put ${endpointName(ids[0])} only into the later group, because \`${operandText(taker)}\` also matches it`,
          'name each node in one group',
        );
        return { on: { state: () => remark } };
      });
  });
}
