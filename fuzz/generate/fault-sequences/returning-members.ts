// A member is removed and joins again, possibly in another role, without its disk, or with entries
// of its own.

import { membersOf, type NodeId } from '../../../core/index.ts';
import { newestConfiguration } from '../../../sim/index.ts';
import { canLoseDisk, type Context, ids, isOn, running, type Step } from '../context.ts';
import { election, requests, wait } from './parts.ts';

export function returningMembers(context: Context): Step {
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
  const afterRemoval = (): Step =>
    dice.chance(40) ? isolatedWrite(context, member) : wait(context);
  return [
    shrinks &&
      [...others.map((id) => `remove ${id}`), ...others.map((id) => `add ${id}`)].map((line) => [
        line,
        'tick 12',
      ]),
    `remove ${member}`,
    shrinks ? wait(context, [12, 25]) : afterRemoval(),
    dice.chance(40) && requests(context),
    dice.chance(shrinks ? 80 : 50) && [wipe(member), wait(context)],
    shrinks && dice.chance(70) ? `add ${member}` : rejoining(member),
    dice.chance(shrinks ? 70 : 30) && earlySession(member),
    wait(context, [0, 1, 2, 3, 4, 5, 6, 8, 12]),
    dice.chance(25) && `isolate ${member}`,
    dice.chance(50) && election([member]),
    dice.chance(50) && requests(context),
    wait(context),
  ];
}

/** The removed member accepts a command that reaches no other node. */
function isolatedWrite(context: Context, member: NodeId): Step {
  const { dice, profile, newValue } = context;
  const client = dice.between(1, profile.clients);
  return [
    wait(context, [0, 1, 2, 3, 5]),
    `client ${client} sends ${newValue()} to ${member} without redirects`,
    wait(context, [0, 0, 1]),
    `isolate ${member}`,
    wait(context, [12, 25, 45]),
    dice.chance(80) && 'heal',
  ];
}

function wipe(member: NodeId): Step {
  return (context) => canLoseDisk(context, member) && `wipe ${member}`;
}

/** The member campaigns as soon as it has received some of the log, before it has caught up. */
function earlySession(member: NodeId): Step {
  return (context) => {
    const { dice } = context;
    const longest = Math.max(1, ...running(context).map(({ core }) => core?.log.lastIndex ?? 0));
    const index = dice.between(1, longest);
    const force = dice.chance(60) ? ' by force' : '';
    return `when ${member}.lastIndex >= ${index}: campaign ${member}${force}`;
  };
}

function rejoining(member: NodeId): Step {
  return (context) => {
    const { dice } = context;
    const sources = ids(running(context)).filter((id) => id !== member);
    const ways: [string, number][] = [
      [`add ${member}`, 4],
      [`add ${member} as learner`, 1],
      [`add ${member} then promote`, 1],
    ];
    if (sources.length > 0)
      ways.push([
        `attach ${member} to ${dice.pick(sources)}`,
        isOn(context, 'read-only-peers') ? 6 : 2,
      ]);
    return dice.weighted(ways);
  };
}
