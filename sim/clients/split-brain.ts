// Checks "no split brain": after a recovery, only one generation of the cluster serves clients.

import type { NodeId } from '../../core/index.ts';
import { commandAsk } from '../common/command.ts';
import { configurationText } from '../common/describe-requests.ts';
import { endpointNames, isProbe, PROBE, requestName } from '../common/endpoint.ts';
import { hasMajority } from '../common/majority.ts';
import type { Packet } from '../common/packet.ts';
import type { Listener } from '../listener.ts';
import { isRunning, type RunningServer } from '../server/server.ts';
import type { World } from '../world.ts';
import { clientOf, submit } from './simulated-clients.ts';

/** A write or a linearizable read that a node answered. */
interface Service {
  readonly node: NodeId;
  /** The node's generation, and the newest one at that time. */
  readonly generation: number;
  readonly newest: number;
  readonly text: string;
}

/** Must start to listen with the first recovery. */
export class SplitBrainWatch implements Listener {
  private readonly world: World;
  /** By generation: its latest service. */
  private services = new Map<number, Service>();

  constructor(world: World) {
    this.world = world;
  }

  sent(packet: Packet): void {
    if (packet.kind !== 'client-response' || !packet.answer.ok) return;
    const { answer, request, from: node } = packet;
    // A stale read promises nothing.
    if (answer.kind !== 'applied' && (answer.kind !== 'read' || answer.staleTicks >= 0)) return;
    const { world } = this;
    const { generation, name, core } = world.node(node);
    const kind = answer.kind === 'read' ? 'read' : 'write';
    const what = isProbe(request.client)
      ? `a trial ${kind}`
      : `the ${kind} ${requestName(request)}`;
    const members = core === null ? '' : ` of ${configurationText(core.configuration)}`;
    const text = `${name}${members} answered ${what} in tick ${world.now}`;
    const service = { node, generation, newest: world.generation, text };
    this.services.set(generation, service);
    const rival = [...this.services.values()].find((other) => this.isRival(other, generation));
    if (rival !== undefined && !world.halted) this.report(rival, service);
  }

  /** An older generation is no rival if it served only before this one began, or has been stopped. */
  private isRival(other: Service, generation: number): boolean {
    if (other.generation >= generation) return other.generation > generation;
    const running = runningIn(this.world, other.generation);
    return other.newest >= generation && running.some((server) => hasQuorum(this.world, server));
  }

  private report(first: Service, second: Service): void {
    const [older, newer] = first.generation < second.generation ? [first, second] : [second, first];
    const old = runningIn(this.world, older.generation).map(({ id }) => id);
    this.world.reportViolation({
      property: 'no-split-brain',
      node: second.node,
      rule: 'two-clusters-serve',
      facts: ['old-cluster-runs'],
      about: { nodes: old },
      message: `two clusters serve clients: ${endpointNames(old)} kept running beside the recovered cluster of ${endpointNames([newer.node])}`,
      expected: 'only the recovered cluster serves clients',
      observed: `${first.text}, and ${second.text}`,
      why: ['to stop the old cluster, end the last `recover` line with `, fencing all`'],
    });
  }

  copy(world: World): SplitBrainWatch {
    return Object.assign(new SplitBrainWatch(world), { services: new Map(this.services) });
  }
}

/**
 * Sends writes to the leaders of older generations for up to `ticks`, so that a split brain shows
 * even if no client of the test asks them. Takes no time if none of them has a running quorum.
 */
export function probeOldClusters(world: World, ticks: number): void {
  if (!world.checker.checks('no-split-brain')) return;
  const ask = commandAsk({ kind: 'value', value: 'split' });
  for (const until = world.now + ticks; world.now < until && !world.halted; world.tick()) {
    const able = world.nodes
      .filter(isRunning)
      .filter((server) => server.generation < world.generation && hasQuorum(world, server));
    if (able.length === 0) return;
    const leader = able.find(({ core }) => core.role.kind === 'leader');
    if (leader !== undefined && clientOf(world, PROBE).outstanding === null) {
      submit(world, PROBE, { ask, to: leader.id, redirects: false });
    }
  }
}

function runningIn({ nodes }: World, generation: number): readonly RunningServer[] {
  return nodes.filter(isRunning).filter((server) => server.generation === generation);
}

/** Whether a quorum of a node's members is running in its generation. */
function hasQuorum({ nodes }: World, { core, generation }: RunningServer): boolean {
  return hasMajority(
    core.configuration,
    (id) => nodes[id].generation === generation && isRunning(nodes[id]),
  );
}
