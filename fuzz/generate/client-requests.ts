// Generates the client requests of a random run, and their retries.

import { quoted } from '../../dsl/index.ts';
import { type GeneratorContext, ids, everStartedNodes, type GeneratorStep } from './context.ts';
import { presumedLeader } from '../../sim/index.ts';
import { needsWorkload } from './workload.ts';

/** A request by a random client, sometimes sent to a random node. */
function clientRequestLine(context: GeneratorContext, words: string): string {
  const { dice, profile } = context;
  const client = dice.between(1, profile.clients);
  const isAimed = dice.chance(30);
  const to = isAimed ? dice.pick(ids(everStartedNodes(context))) : null;
  const redirects = to === null ? '' : drawRedirects(context);
  return `client ${client} ${words}${to === null ? '' : ` to ${to}`}${redirects}`;
}

function drawRedirects({ dice, profile }: GeneratorContext): string {
  return dice.chance(profile.noRedirectPercent) ? ' without redirects' : '';
}

/** One of the keys that clients use. */
export function drawKey({ dice, profile }: GeneratorContext): string {
  return ['x', 'y', 'z'][dice.between(0, profile.keys - 1)] ?? 'x';
}

/** A client sends an opaque command, which writes no key. */
export function drawCommand(context: GeneratorContext): string {
  const { dice, newValue } = context;
  // Some commands are longer, so that batches reach their size limit.
  const size = dice.chance(15) ? `-${'long'.repeat(dice.between(1, 4))}` : '';
  return clientRequestLine(context, `sends ${newValue()}${size}`);
}

export function drawWrite(context: GeneratorContext): string {
  return clientRequestLine(context, `writes ${drawKey(context)} = ${context.newValue()}`);
}

/** A read. Lease and stale reads name a node, because others would reject or redirect them. */
export function readGenerator(
  by: 'index' | 'lease' | 'stale',
): (context: GeneratorContext) => string {
  const manner = { index: '', lease: ' by lease', stale: ' stale' }[by];
  return (context) => {
    const { dice, profile, world } = context;
    const words = `reads ${drawKey(context)}${manner}`;
    const client = dice.between(1, profile.clients);
    const isAimed = by !== 'index' || dice.chance(60);
    const leader = presumedLeader(world)?.id;
    const node =
      leader !== undefined && dice.chance(50) ? leader : dice.pick(ids(everStartedNodes(context)));
    const from = isAimed ? ` from ${node}` : '';
    return `client ${client} ${words}${from}${drawRedirects(context)}`;
  };
}

/** A compare-and-set that mostly expects the key's current value. Whole servers get a delete or put instead. */
export function cas(context: GeneratorContext): string {
  const { dice, world, newValue } = context;
  const { server } = world.raft.about;
  if (server !== undefined)
    return server.functions.includes('delete')
      ? clientRequestLine(context, `deletes ${drawKey(context)}`)
      : drawWrite(context);
  const name = drawKey(context);
  // A workload replaces this request, and the user's state machine must not see the key.
  const value = needsWorkload(world) ? '' : (presumedLeader(world)?.machine.valueOf(name) ?? '');
  // Quote a value that the generator did not write: the scenario may have stored any text before `run random`.
  const current = /^v[\w-]+$/.test(value) ? value : quoted(value);
  const expected = value === '' || dice.chance(20) ? 'v0' : current;
  return clientRequestLine(context, `cas ${name} from ${expected} to ${newValue()}`);
}

/** A client repeats its last request under the same number. */
export function drawClientRetry({ dice, world, profile }: GeneratorContext): GeneratorStep {
  const able: number[] = [];
  for (let client = 1; client <= profile.clients; client++) {
    const known = world.clients.get(client);
    if (known !== undefined && known.ended.length > 0) able.push(client);
  }
  return able.length > 0 && `client ${dice.pick(able)} retries`;
}

/** Disturbs the packets between a client and the nodes for a while, and lets that client send some requests. */
export function faultyClientLink(context: GeneratorContext): GeneratorStep {
  const { dice, profile, world, newValue } = context;
  // Without sessions, a server may apply both copies of a write.
  const hasSessions = world.raft.about.server?.sessions ?? true;
  const verb = dice.pick(['lose', 'reorder', ...(hasSessions ? ['duplicate', 'replay'] : [])]);
  const client = dice.between(1, profile.clients);
  const link = dice.pick([`c${client} <-> all`, `c${client} -> all`, `all -> c${client}`]);
  const request = (): string => {
    const key = drawKey(context);
    const words = dice.chance(30) ? `reads ${key}` : `writes ${key} = ${newValue()}`;
    const to =
      words.startsWith('writes') && dice.chance(30) && dice.pick(ids(everStartedNodes(context)));
    return `client ${client} ${words}${to === false ? '' : ` to ${to}${drawRedirects(context)}`}`;
  };
  return [
    `${verb} ${dice.pick([25, 50, 100])}% on ${link} for ${dice.pick([10, 30, 80])}`,
    Array.from({ length: dice.between(1, 3) }, request),
  ];
}

/** Keeps clients busy for a limited time, because each request costs as much CPU as several idle ticks. */
export function steadyLoad({ dice }: GeneratorContext): string {
  return `keep ${dice.between(2, 4)} clients busy for ${dice.pick([20, 40, 80, 150])}`;
}

/** A node asks again for the reads that are not confirmed yet. */
export function retriedReads({ dice, world }: GeneratorContext): GeneratorStep {
  const waiting = world.nodes.filter(
    ({ isLive, requests }) => isLive && requests.reads.some(({ readIndex }) => readIndex < 0),
  );
  return waiting.length > 0 && `retry reads on ${dice.pick(waiting).id}`;
}
