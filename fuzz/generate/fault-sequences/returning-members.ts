// A member is removed and joins again, possibly in another role, without its disk, or with entries
// of its own.

import { membersOf, type NodeId } from '../../../core/index.ts';
import { newestConfiguration } from '../../../sim/index.ts';
import {
  canLoseDisk,
  type GeneratorContext,
  ids,
  isFaultEnabled,
  liveNodes,
  type GeneratorStep,
} from '../context.ts';
import { election, drawSomeWrites, drawWait } from './parts.ts';

export function returningMembers(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const leader = world.leader();
  if (leader?.isLive !== true) return null;
  const members = membersOf(newestConfiguration(world));
  if (members.length < 2) return null;
  const member = dice.chance(50) ? leader.id : dice.pick(members);
  const others = members.filter((id) => id !== member);
  // A small cluster may shrink to a single member first. Then the one that returns is needed for a
  // majority.
  const shrinks = others.length < 3 && dice.chance(50);
  const afterRemoval = (): GeneratorStep =>
    dice.chance(40) ? isolatedWrite(context, member) : drawWait(context);
  return [
    shrinks &&
      [...others.map((id) => `remove ${id}`), ...others.map((id) => `add ${id}`)].map((line) => [
        line,
        'tick 12',
      ]),
    `remove ${member}`,
    shrinks ? drawWait(context, [12, 25]) : afterRemoval(),
    dice.chance(40) && drawSomeWrites(context),
    dice.chance(shrinks ? 80 : 50) && [wipe(member), drawWait(context)],
    shrinks && dice.chance(70) ? `add ${member}` : rejoining(member),
    dice.chance(shrinks ? 70 : 30) && campaignBeforeCatchUp(member),
    drawWait(context, [0, 1, 2, 3, 4, 5, 6, 8, 12]),
    dice.chance(25) && `isolate ${member}`,
    dice.chance(50) && election([member]),
    dice.chance(50) && drawSomeWrites(context),
    drawWait(context),
  ];
}

/** The removed member accepts a command that reaches no other node. */
function isolatedWrite(context: GeneratorContext, member: NodeId): GeneratorStep {
  const { dice, profile, newValue } = context;
  const client = dice.between(1, profile.clients);
  return [
    drawWait(context, [0, 1, 2, 3, 5]),
    `client ${client} sends ${newValue()} to ${member} without redirects`,
    drawWait(context, [0, 0, 1]),
    `isolate ${member}`,
    drawWait(context, [12, 25, 45]),
    dice.chance(80) && 'heal',
  ];
}

function wipe(member: NodeId): GeneratorStep {
  return (context) => canLoseDisk(context, member) && `wipe ${member}`;
}

/** The member campaigns as soon as it has received some of the log, before it has caught up. */
function campaignBeforeCatchUp(member: NodeId): GeneratorStep {
  return (context) => {
    const { dice } = context;
    const longest = Math.max(1, ...liveNodes(context).map(({ core }) => core?.log.lastIndex ?? 0));
    const index = dice.between(1, longest);
    const force = dice.chance(60) ? ' by force' : '';
    return `when ${member}.lastIndex >= ${index}: campaign ${member}${force}`;
  };
}

function rejoining(member: NodeId): GeneratorStep {
  return (context) => {
    const { dice } = context;
    const sources = ids(liveNodes(context)).filter((id) => id !== member);
    const ways: [string, number][] = [
      [`add ${member}`, 4],
      [`add ${member} as learner`, 1],
      [`add ${member} then promote`, 1],
    ];
    if (sources.length > 0)
      ways.push([
        `attach ${member} to ${dice.pick(sources)}`,
        isFaultEnabled(context, 'read-only-peers') ? 6 : 2,
      ]);
    return dice.weighted(ways);
  };
}
