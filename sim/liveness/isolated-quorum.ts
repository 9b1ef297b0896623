// The second liveness check: a majority must elect a leader and commit a write while all other
// nodes are frozen. Frozen nodes send nothing and do not restart. The check runs on a copy, so the
// world and its hash do not change.

import type { NodeId } from '../../core/index.ts';
import {
  activeConfigurations,
  configurationsWithoutQuorum,
} from '../checks/facts/active-configurations.ts';
import { hasUnappliedChange } from '../checks/design.ts';
import { Convergence } from './convergence.ts';
import { configurationText } from '../common/text/describe-requests.ts';
import { nodeProblem } from '../explain/links.ts';
import { endpointName, endpointNames } from '../common/endpoint.ts';
import { ImplementationFailure } from '../common/declared/implementation.ts';
import { isMember, mayVote } from '../common/majority.ts';
import type { AppliedExemption } from '../common/findings/gaps.ts';
import { drawChance, type Salt, shuffle } from '../common/determinism/random.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { World } from '../world/world.ts';
import { noteFailedCopy } from './failed-copy.ts';
import { needsAllToForm } from './forming.ts';

/**
 * How the check ended. `impossible`: the nodes cannot be expected to recover, and `reason` says
 * why. `violated`: a property broke on the way, see the violation of `world`.
 */
export type IsolatedQuorumState = 'recovered' | 'stalled' | 'violated' | 'impossible';

/** The result of checking whether a majority recovers without the other nodes. */
export interface IsolatedQuorumResult {
  readonly state: IsolatedQuorumState;
  /** The copy at the end of the check; the world itself when the check did not start. */
  readonly world: World;
  /** How long the check took. */
  readonly ticks: number;
  /** Why recovery is impossible, or what a stalled majority has not achieved; otherwise empty. */
  readonly reason: string;
  /** The code of the exemption, if recovery is impossible. */
  readonly excuse?: AppliedExemption['code'];
  /** For a stall: the rule that it breaks, with its facts. */
  readonly cause?: ReturnType<Convergence['cause']>;
  /** The reasons for a stall. */
  readonly why: readonly string[];
  /** The reasons of `why`, as structured data. */
  readonly reasons?: ReturnType<Convergence['reasons']>;
}

/**
 * Checks whether the nodes `ids` recover alone: without faults among them, reachable by clients,
 * with all others frozen. Within the bound of a convergence, they must follow one leader and apply
 * a new write. `world` does not change, except that it keeps a copy in which the library has crashed.
 */
export function checkIsolatedQuorum(world: World, ids: readonly NodeId[]): IsolatedQuorumResult {
  const obstacle = whyCannotRecoverAlone(world, ids);
  if (obstacle !== undefined) return impossibleResult(world, obstacle);
  const copy = world.copy();
  try {
    return recoverAlone(copy, ids);
  } catch (error) {
    if (error instanceof ImplementationFailure) {
      noteFailedCopy(world, copy);
      const where = `in tick ${copy.now} of a copy of the cluster`;
      world.remark(
        'note',
        `recovery of ${endpointNames(ids)} alone: ${where}, ${error.message.split('\n', 1)[0]}`,
      );
    }
    throw error;
  }
}

function impossibleResult(world: World, { code, detail }: AppliedExemption): IsolatedQuorumResult {
  return { world, ticks: 0, reason: detail, why: [], state: 'impossible', excuse: code };
}

function recoverAlone(copy: World, ids: readonly NodeId[]): IsolatedQuorumResult {
  const startedAt = copy.now;
  const convergence = Convergence.alone(copy, ids);
  const broken = copy.nodes.find((host) => ids.includes(host.id) && host.core === null);
  if (broken !== undefined && !copy.halted) {
    return impossibleResult(copy, { code: 'lost-data', detail: whyNodeCannotServe(broken) });
  }
  const state = convergence.finish();
  const end = { world: copy, ticks: copy.now - startedAt, reason: '', why: [] };
  if (copy.halted) return { ...end, state: 'violated' };
  if (state === 'converged') return { ...end, state: 'recovered' };
  const { reason, code } = convergence;
  if (code !== undefined) return { ...end, state, reason, excuse: code };
  const cause = convergence.cause();
  return {
    ...end,
    state,
    world: convergence.reportedWorld,
    reason: convergence.missing(),
    why: convergence.why(),
    reasons: convergence.reasons(),
    cause,
  };
}

/** Why some nodes cannot be expected to recover alone; undefined when they can. */
function whyCannotRecoverAlone(world: World, ids: readonly NodeId[]): AppliedExemption | undefined {
  const hosts = ids.map((id) => world.node(id));
  const unable = hosts.find((host) => !canServe(world, host));
  if (unable !== undefined) return { code: 'lost-data', detail: whyNodeCannotServe(unable) };
  const [missed] = configurationsWithoutQuorum(activeConfigurations(world, hosts), ids);
  if (missed === undefined) return whyNotFormed(world, ids);
  const { configuration, index, holder } = missed;
  const source =
    holder === null
      ? 'the newest that was committed'
      : `from entry ${index} of ${endpointName(holder)}`;
  const detail = `${endpointNames(ids)} ${ids.length === 1 ? 'is' : 'are'} no majority of the configuration ${configurationText(configuration)}, ${source}`;
  return { code: holder === null ? 'no-majority' : 'open-change', detail };
}

function whyNotFormed(world: World, ids: readonly NodeId[]): AppliedExemption | undefined {
  const { voters } = world.checker.committedConfiguration.configuration;
  if (voters.every((id) => ids.includes(id)) || !needsAllToForm(world, ids)) return undefined;
  const detail = `too few of ${endpointNames(ids)} have an entry, and the adapter declares that the cluster needs all voters to form`;
  return { code: 'not-formed', detail };
}

/** Whether a node runs or can be restarted, and has an undamaged disk. */
function canServe(world: World, host: SimulatedHost): boolean {
  const { disk } = host;
  const { condition } = host.life;
  const { generation } = host.identity;
  const canRun = condition === 'up' || condition === 'down';
  return canRun && !disk.isSpoilt && !disk.wiped && generation === world.generation;
}

function whyNodeCannotServe(host: SimulatedHost): string {
  const { name, disk } = host;
  const { condition } = host.life;
  if (condition === 'up' || condition === 'down') {
    if (disk.wiped) return `${name} lost its disk, and it was not added again`;
    if (disk.damagedRecord !== undefined) return `${disk.damagedRecord} of ${name} is damaged`;
    if (disk.hasLost) return `the disk of ${name} lost entries that were durable`;
    if (host.core !== null) return `${name} belongs to a cluster that was recovered without it`;
  }
  return `${name} ${nodeProblem(host) ?? 'does not run'}`;
}

/**
 * Draws nodes for `checkIsolatedQuorum`: a random majority of every active configuration, from
 * nodes that run or can be restarted. It may include the leader, and more nodes than necessary.
 * Null when there is none. Uses the draws `ordinal` to `ordinal` + 2 × nodes of the tick.
 * `prefersSettled` takes nodes with pre-vote, check-quorum and no unapplied change, if those are a majority.
 */
export function drawIsolatedQuorum(
  world: World,
  salt: Salt,
  ordinal: number,
  prefersSettled = false,
): readonly NodeId[] | null {
  const draw = (fits: (host: SimulatedHost) => boolean) =>
    drawMajorityAmong(world, candidatesOf(world, fits), salt, ordinal);
  const isSettled = (host: SimulatedHost): boolean =>
    host.options.preVote && host.options.checkQuorum && !hasUnappliedChange(world, host);
  return (prefersSettled ? draw(isSettled) : null) ?? draw(() => true);
}

function drawMajorityAmong(
  world: World,
  hosts: readonly SimulatedHost[],
  salt: Salt,
  ordinal: number,
): readonly NodeId[] | null {
  const ids = hosts.map(({ id }) => id);
  const active = activeConfigurations(world, hosts);
  if (configurationsWithoutQuorum(active, ids).length > 0) return null;
  shuffle(ids, salt, world.now, ordinal);
  const chosen: NodeId[] = [];
  for (const [offset, id] of ids.entries()) {
    const isNeeded = configurationsWithoutQuorum(active, chosen).some(({ configuration }) =>
      mayVote(configuration, id),
    );
    const extra = ordinal + world.nodes.length + offset;
    if (isNeeded || drawChance(salt, world.now, extra, EXTRA_NODE_PERCENT)) chosen.push(id);
  }
  return chosen.sort((one, other) => one - other);
}

/** The chance, in percent, of including a node that the majority does not need. */
const EXTRA_NODE_PERCENT = 25;

/**
 * The usable nodes from which a majority is drawn. Their logs may name further members, so this repeats until
 * no more appear.
 */
function candidatesOf(
  world: World,
  fits: (host: SimulatedHost) => boolean,
): readonly SimulatedHost[] {
  let count = -1;
  let hosts: readonly SimulatedHost[] = [];
  for (;;) {
    const active = activeConfigurations(world, hosts);
    const members = world.nodes.filter(({ id }) =>
      active.some(({ configuration }) => isMember(configuration, id)),
    );
    if (members.length === count) return hosts;
    count = members.length;
    hosts = members.filter((host) => canServe(world, host) && fits(host));
  }
}
