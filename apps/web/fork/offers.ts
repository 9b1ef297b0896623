// The statements that make sense for a node, some links or a message at a moment of a run.

import { defaultScope, possibleNextStatements } from '../../../sim/explore/index.ts';
import {
  endpointName,
  isClient,
  type Link,
  type Packet,
  type SimulatedHost,
  type World,
} from '../../../sim/index.ts';
import { unusedClient } from './edits.ts';
import { type Scenario, testOf } from './scenario.ts';
import { arrivalOf, type Gap, isAfter, survey } from './survey.ts';

/** What was clicked. `links` are undirected; `sent` is the event that sends the message. */
export type Target =
  | { readonly kind: 'node'; readonly node: number }
  | { readonly kind: 'links'; readonly links: readonly Link[] }
  | { readonly kind: 'message'; readonly sent: number }
  | { readonly kind: 'cluster' | 'next' };

/** An item of a menu. */
export interface Offer {
  /** One line of the language. */
  readonly statement: string;
  /** What it does, in a sentence. */
  readonly help: string;
  /** The event that sends the message which the statement must act on. */
  readonly sent?: number;
}

/** An offer, and whether it applies. */
type Row = readonly [applies: boolean, statement: string, help: string];

/** The offers for a target, for the point at which `fork` acts. None if the text has an error. */
export function offersAt(scenario: Scenario, moment: number, target: Target, tick = 0): Offer[] {
  const test = testOf(scenario);
  if (typeof test === 'string') return [];
  let rows = undefined as readonly Row[] | undefined;
  const { gaps } = survey(test, scenario.seed, (gap, world) => {
    if (isAfter(gap, moment, tick)) rows ??= rowsFor(target, world, gap, unusedClient(test));
    return rows !== undefined;
  });
  const last = gaps.at(-1);
  if (rows === undefined)
    return last === undefined ? [] : offersAt(scenario, last.events - 1, target);
  return rows
    .filter(([applies]) => applies)
    .map(([, statement, help]) =>
      target.kind === 'message' && statement !== 'release'
        ? { statement, help, sent: target.sent }
        : { statement, help },
    );
}

function rowsFor(target: Target, world: World, gap: Gap, client: number): readonly Row[] {
  switch (target.kind) {
    case 'node': {
      const host = world.nodes.find(({ id }) => id === target.node);
      if (host === undefined || host.life.condition === 'absent') return [];
      return [...faultRows(world, host), ...requestRows(host, client)];
    }
    case 'links':
      return linkRows(world, target.links);
    case 'message':
      return messageRows(world, gap, target.sent);
    case 'next':
      return [
        [true, `explore ${defaultScope(world)}`, 'Tries every short sequence of such lines.'],
        ...possibleNextStatements(world).map((line): Row => [true, line, '']),
      ];
    case 'cluster':
      return [
        [true, `client ${client} writes x = ${client}`, 'A client finds the leader and writes.'],
        [true, `client ${client} reads x`, 'A client finds the leader and reads.'],
        [world.network.hasCuts, 'heal', 'Restores all links.'],
        releaseRow(world),
      ];
  }
}

function startedNodes({ nodes }: World): number[] {
  return nodes.filter(({ life }) => life.condition !== 'absent').map(({ id }) => id);
}

function faultRows(world: World, { id, core, isLive, life }: SimulatedHost): Row[] {
  const cuts = startedNodes(world)
    .filter((other) => other !== id)
    .flatMap((other) => [world.network.isCut(id, other), world.network.isCut(other, id)]);
  return [
    [core !== null, `crash ${id}`, 'Stops the node. It keeps only what is on its disk.'],
    [life.condition === 'down', `restart ${id}`, 'Starts the node again, from its disk.'],
    [isLive, `pause ${id}`, 'Freezes the node. Its messages wait.'],
    [core !== null && !isLive, `resume ${id}`, 'Resumes the node.'],
    [cuts.includes(false), `isolate ${id}`, 'Cuts its links to all other nodes.'],
    [cuts.includes(true), `heal ${id}`, 'Restores all its links.'],
  ];
}

function requestRows({ id, core, isLive }: SimulatedHost, client: number): Row[] {
  if (core === null || !isLive) return [];
  const { role, configuration, lastApplied, log } = core;
  const isLeader = role.kind === 'leader';
  const mayCampaign = !isLeader && role.kind !== 'read-only' && configuration.voters.includes(id);
  return [
    [mayCampaign, `campaign ${id}`, 'Makes the node start an election.'],
    [isLeader, `step down ${id}`, 'Makes the leader step down.'],
    [true, `client ${client} writes x = ${client} to ${id}`, 'Sends a write to this node.'],
    [true, `client ${client} reads x from ${id}`, 'Asks this node for the current value.'],
    [
      lastApplied > log.baseIndex,
      `compact ${id} to ${lastApplied}`,
      'Replaces the applied entries with a snapshot.',
    ],
  ];
}

function linkRows(world: World, links: readonly Link[]): Row[] {
  const { network } = world;
  const isCut = ({ from, to }: Link): boolean => network.isCut(from, to) && network.isCut(to, from);
  const whole = links.filter((link) => !isCut(link));
  const isCrossed = (one: number, other: number): boolean =>
    links.some(({ from, to }) => from === one && to === other);
  const groups = groupsOf(
    startedNodes(world),
    (from, to) => !isCrossed(from, to) && !isCrossed(to, from) && !isCut({ from, to }),
  );
  const directions = whole.length === 1 ? [whole[0], { from: whole[0].to, to: whole[0].from }] : [];
  const broken = links.filter(({ from, to }) => network.isCut(from, to) || network.isCut(to, from));
  const ends = broken.length === 1 ? [broken[0].from, broken[0].to] : [];
  return [
    [
      whole.length > 0 && groups.length > 1,
      `partition ${groups.map((group) => group.join(' ')).join(' | ')}`,
      'Nodes reach only their own side.',
    ],
    ...whole.map(({ from, to }): Row => [
      true,
      `cut ${nameOf(from)} <-> ${nameOf(to)}`,
      'Drops all messages on this link.',
    ]),
    ...directions.map(({ from, to }): Row => [
      !network.isCut(from, to),
      `cut ${nameOf(from)} -> ${nameOf(to)}`,
      'Drops the messages in one direction.',
    ]),
    ...ends.map((end): Row => [
      true,
      `heal ${nameOf(end)}`,
      `Restores all links of ${endpointName(end)}.`,
    ]),
    [broken.length > 0, 'heal', 'Restores all links.'],
  ];
}

/** The connected components of a graph. */
function groupsOf(
  nodes: readonly number[],
  areLinked: (one: number, other: number) => boolean,
): number[][] {
  const groups: number[][] = [];
  for (const first of nodes) {
    if (groups.some((group) => group.includes(first))) continue;
    const reached = new Set([first]);
    for (const one of reached)
      for (const other of nodes) if (areLinked(one, other)) reached.add(other);
    groups.push(nodes.filter((id) => reached.has(id)));
  }
  return groups;
}

function messageRows(world: World, gap: Gap, sent: number): Row[] {
  const past = world.trace?.events.slice(0, gap.events) ?? [];
  const event = past.at(sent);
  if (event?.kind !== 'send' || event.message === null || arrivalOf(past, sent) !== undefined)
    return [];
  const filter = filterOf(event.message);
  const held = world.network.held.filter(({ packet }) => filterOf(packet) === filter);
  if (held.some(({ cause }) => cause === sent)) {
    return [
      [held[0].cause === sent, `deliver next ${filter}`, 'Delivers this message now.'],
      releaseRow(world),
    ];
  }
  const waiting = world.nodes.find(({ transport }) =>
    transport.backlog.some(({ cause }) => cause === sent),
  );
  return [
    [waiting === undefined, `drop next ${filter}`, 'Drops this message.'],
    [
      waiting === undefined,
      `hold ${filter}`,
      'Holds this message, and others of its kind on this link.',
    ],
  ];
}

function releaseRow({ network }: World): Row {
  const isHolding = network.rules.some(({ action }) => action === 'hold');
  return [isHolding, 'release', 'Releases all held messages.'];
}

/** The words that select a message. Operators and probes have no name in the language. */
function filterOf({ kind, from, to }: Packet): string {
  const part = (word: string, end: number): string =>
    /^c?\d+$/.test(nameOf(end)) ? ` ${word} ${nameOf(end)}` : '';
  return `${kind}${part('from', from)}${part('to', to)}`;
}

function nameOf(endpoint: number): string {
  return isClient(endpoint) ? endpointName(endpoint) : `${endpoint}`;
}
