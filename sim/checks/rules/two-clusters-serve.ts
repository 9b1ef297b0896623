import type { NodeId } from '../../../core/index.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { endpointNames, isProbe, requestName } from '../../common/endpoint.ts';
import { hasRunningQuorum, runningInGeneration } from '../facts/generations.ts';
import { type Breach, rule } from '../rule.ts';
import type { CheckedWorld } from '../checked-world.ts';

/** A write or a linearizable read that a node answered. */
interface ServedRequest {
  readonly node: NodeId;
  /**
   * The generation of the node's cluster; each `recover` begins a new one. `newest` is the world's at that
   * time.
   */
  readonly generation: number;
  readonly newest: number;
  readonly text: string;
}

export const twoClustersServe = rule({
  property: 'no-split-brain',
  code: 'two-clusters-serve',
  headline: 'Split brain',
  evidence: 'outcome',
  says: 'After `recover`, the old and the new cluster do not both serve writes or linearizable reads.',
  source: 'paper 6, Figure 10',
  needs: ['recovery'],
  // By generation of the cluster: the last request that it served.
  state: () => ({ services: new Map<number, ServedRequest>() }),
  on: {
    served(check, { answer, request, from: node }) {
      if (!answer.ok) return;
      // Only writes and linearizable reads count. A read that the client allowed to be stale promises
      // nothing.
      if (answer.kind !== 'applied' && (answer.kind !== 'read' || answer.staleTicks >= 0)) return;
      // Nor does a command that the user's state machine rejects, which never reaches the log.
      if (answer.kind === 'applied' && answer.index === 0 && check.world.setup.service) return;
      const {
        world,
        state: { services },
      } = check;
      const { name, core, identity } = world.node(node);
      const kind = answer.kind === 'read' ? 'read' : 'write';
      const what = isProbe(request.client)
        ? `a trial ${kind}`
        : `the ${kind} ${requestName(request)}`;
      const members = core === null ? '' : ` of ${configurationText(core.configuration)}`;
      const text = `${name}${members} answered ${what} in tick ${world.now}`;
      const service = { node, generation: identity.generation, newest: world.generation, text };
      services.set(identity.generation, service);
      const rival = services
        .values()
        .find((other) => isFromRivalCluster(world, other, identity.generation));
      if (rival !== undefined && !world.halted)
        check.fail(node, splitBrainBreach(world, rival, service));
    },
  },
});

/**
 * Whether `other` shows that a second cluster serves beside `generation`. An older cluster counts only if it
 * served after this generation began, and still has a running quorum.
 */
function isFromRivalCluster(
  world: CheckedWorld,
  other: ServedRequest,
  generation: number,
): boolean {
  if (other.generation >= generation) return other.generation > generation;
  const running = runningInGeneration(world, other.generation);
  return other.newest >= generation && running.some((host) => hasRunningQuorum(world, host));
}

function splitBrainBreach(
  world: CheckedWorld,
  first: ServedRequest,
  second: ServedRequest,
): Breach {
  const [older, newer] = first.generation < second.generation ? [first, second] : [second, first];
  const old = runningInGeneration(world, older.generation).map(({ id }) => id);
  return {
    facts: ['old-cluster-runs'],
    about: { nodes: old },
    message: `two clusters serve clients: ${endpointNames(old)} kept running beside the recovered cluster of ${endpointNames([newer.node])}`,
    expected: 'only the recovered cluster serves clients',
    observed: `${first.text}, and ${second.text}`,
    why: ['to stop the old cluster, end the last `recover` line with `, fencing all`'],
  };
}
