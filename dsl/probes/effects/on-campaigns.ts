// Notes a campaign that only met leader stickiness, so that no voter looked at its term or its log.

import { endpointName, endpointNames, type World } from '../../../sim/index.ts';
import { predicatesOf } from '../../conditions/condition.ts';
import { conditionsOf } from '../../conditions/watch-end.ts';
import { substitutionRemark } from '../../results/note.ts';
import type { Remark } from '../../results/result.ts';
import { namedNodes } from '../../scope/members.ts';
import type { Scope } from '../../scope/scope.ts';
import type { Action, Operand } from '../../syntax/ast.ts';
import type { Probe } from '../probe.ts';

/** Probes for nodes that are about to campaign. A library does not tell this reason, and gets none. */
export function stickinessProbes(selectors: readonly Operand[], scope: Scope): readonly Probe[] {
  if (scope.world.raft.library !== undefined) return [];
  const ids = new Set(selectors.flatMap((selector) => namedNodes(selector, scope)));
  return [...ids].map((id) => stickinessProbe(id, scope.world));
}

/** Stays open until a voter grants the node a vote or a pre-vote, or a line asks for this very reason. */
function stickinessProbe(id: number, start: World): Probe {
  const before = refusalsTo(id, start);
  return {
    on: {
      sent: (_, packet) => packet.to === id && 'granted' in packet && packet.granted,
      statement: (_, { statement }) => namesStickiness(statement.action),
    },
    summary(world) {
      const answers = [...refusalsTo(id, world)].filter(
        ([key, { count }]) => count > (before.get(key)?.count ?? 0),
      );
      if (answers.some(([, { reason }]) => reason !== 'hears-leader')) return undefined;
      return hiddenLogRemark(
        id,
        answers.map(([, { voter }]) => voter),
        world,
      );
    },
  };
}

/** A candidate that is up to date has no other reason to fail, so its test is about stickiness. */
function hiddenLogRemark(id: number, voters: readonly number[], world: World): Remark | undefined {
  const ahead = voters.find((voter) => {
    const refused = world.node(voter).diagnostics.voteRefusals.get(id);
    return (
      refused &&
      (refused.ours.index > refused.theirs.index || refused.ours.term > refused.theirs.term)
    );
  });
  if (ahead === undefined) return undefined;
  return substitutionRemark(
    `got only the answer \`hears-leader\`: ${endpointNames(voters)} rejected ${endpointName(id)} for a leader’s sake, without comparing logs`,
    `to test the logs, put \`forget leader ${ahead}\` above it, and wait for \`event vote-refused on ${ahead} to ${id} because log-behind\``,
  );
}

interface Refusals {
  readonly voter: number;
  readonly reason: string;
  readonly count: number;
}

function refusalsTo(candidate: number, { nodes }: World): ReadonlyMap<string, Refusals> {
  const found = new Map<string, Refusals>();
  for (const { id: voter, events } of nodes)
    for (const {
      kind,
      peer,
      reasons: [reason],
      count,
    } of events.details)
      if (kind === 'vote-refused' && peer === candidate)
        found.set(`${voter} ${reason}`, { voter, reason, count });
  return found;
}

function namesStickiness(action: Action): boolean {
  return conditionsOf(action)
    .flatMap(predicatesOf)
    .some((one) => one.kind === 'event' && one.because?.text.toLowerCase() === 'hears-leader');
}
