// Faults of links: random loss, duplication and reordering, latency, clogs, queue limits, and shuffled
// deliveries. Cut links are in cuts.ts.

import { endpointName, isClient, WORLD } from '../common/endpoint.ts';
import type { Latency, Range } from '../common/latency.ts';
import type { ExcludableFault } from '../common/declared/model.ts';
import type { Chance } from '../network/chances.ts';
import { type Connection, directionsOf, involvesFutureNodes, linkKey } from '../network/link.ts';
import type { World } from '../world/world.ts';
import { noteDeparture } from '../world/outside-model.ts';

/** For each random network fault: its effects that a library's fault model may exclude. */
const EXCLUDABLE_FAULTS_BY_CHANCE: Readonly<Record<Chance, readonly ExcludableFault[]>> = {
  lose: [],
  duplicate: ['duplication'],
  reorder: ['reordering'],
  replay: ['duplication', 'reordering'],
};

/**
 * Sets the probability of a random network fault, on `link` or on all links between nodes. `percent` is from
 * 0 to 100.
 */
export function setChance(
  world: World,
  chance: Chance,
  percent: number,
  link: Connection | null = null,
): void {
  // A fault model speaks of the links between nodes.
  if (percent > 0 && !(link !== null && (isClient(link.from) || isClient(link.to))))
    for (const fault of EXCLUDABLE_FAULTS_BY_CHANCE[chance]) noteDeparture(world, fault);
  world.network.setChance(link && directionsOf(link), chance, percent);
  if (link !== null && involvesFutureNodes(link)) return;
  const code = `${chance} ${percent}${link === null ? '' : ` on ${linkCode(link)}`}`;
  const text = `${chance} ${percent} %${link === null ? '' : ` on ${linkText(link)}`}`;
  world.noteFault(WORLD, code, `messages: ${text}`);
}

function linkText({ from, to, bothWays }: Connection): string {
  return `${endpointName(from)} ${bothWays ? '<->' : '->'} ${endpointName(to)}`;
}

/** A fault's code is a part of the run's hash, so it keeps one arrow for both kinds of link. */
function linkCode(link: Connection): string {
  return linkText({ ...link, bothWays: false });
}

/** Gives all links, or the links of one direction, another latency, until all faults end. */
export function delay(world: World, latency: Latency, link: Connection | null): void {
  world.network.setDelay(link && directionsOf(link), latency);
  if (link !== null && involvesFutureNodes(link)) return;
  const { min, max, shape } = latency;
  const ends = link === null ? '' : linkCode(link);
  const how = shape === undefined ? '' : ` ${shape}`;
  const text = `${min}..${max} ticks${how} on ${link === null ? 'all links' : linkText(link)}`;
  world.noteFault(WORLD, `delay ${min}..${max}${how} ${ends}`, `messages take ${text}`);
}

/** Sets how long messages take when nothing delays them. A setting, not a fault: it stays when all faults end. */
export function setLatency(world: World, latency: Range): void {
  world.network.setLatency(latency);
  const text = `${latency.min}..${latency.max}`;
  world.noteFault(WORLD, `latency ${text}`, `messages take ${text} ticks`);
}

/**
 * Clogs a link, or both directions of it, for some ticks: what arrives over it meanwhile waits, and
 * arrives in order when the time is over. Nothing is lost by it. A link that is clogged for longer
 * already stays so.
 */
export function clog(world: World, link: Connection, ticks: number): void {
  const until = world.now + ticks;
  for (const each of directionsOf(link)) {
    world.network.clogs.add(linkKey(each.from, each.to), until);
  }
  if (involvesFutureNodes(link)) return;
  const text = linkText(link);
  world.noteFault(
    link.from,
    `clog ${text} ${ticks}`,
    `the link ${text} is clogged until tick ${until}`,
  );
}

/**
 * Limits the messages in flight on each link between two nodes. Further messages are lost. 0 removes the
 * limit.
 */
export function setQueue(world: World, most: number): void {
  world.network.setQueue(most);
  const text = most === 0 ? 'as many messages as there are' : `${most} messages at most`;
  world.noteFault(WORLD, `queue ${most}`, `a link takes ${text}`);
}

/** Turns the random order of deliveries and timers within each tick on or off. */
export function setShuffle(world: World, isOn: boolean): void {
  world.setShuffled(isOn);
  const text = isOn ? 'is random in each tick' : 'is as it comes';
  world.noteFault(WORLD, `shuffle ${isOn}`, `the order of deliveries and timers ${text}`);
}

/**
 * Ends clogs and shuffling, which `Network.clearFaults` does not. Packets that were clogged arrive before all
 * others.
 */
export function endLinkFaults(world: World): void {
  world.setShuffled(false);
  world.network.unclog(Infinity, world.now);
}
