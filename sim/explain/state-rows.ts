// The state of all nodes as rows of text, for `show state` and failure reports.

import { NOBODY } from '../../core/index.ts';
import { endpointName, positionName } from '../common/endpoint.ts';
import { internalStateOf, type NodeView } from '../common/node-view.ts';
import { isReported } from '../common/declared/model.ts';
import {
  type ConfigurationCells,
  configurationCells,
  hasMembershipChange,
} from './configuration-cells.ts';
import type { HostView } from '../state/view.ts';
import type { CheckedWorld } from '../checks/checked-world.ts';

/** One node's row in the state table. A cell is empty if the adapter does not report its value. */
export interface StateRow extends ConfigurationCells {
  readonly node: string;
  /** The node's role, or a condition such as `down`. `paused` is added where it applies. */
  readonly state: string;
  /** Set if the node is a follower, and a learner in its own configuration. */
  readonly membership?: 'learner';
  readonly term: string;
  /** Whom the node voted for in its term; `-` for nobody. */
  readonly vote: string;
  /** The leader that the node follows; `-` for none. */
  readonly leader: string;
  /** The position of the last log entry, such as `3@2`; `-` for an empty log. */
  readonly log: string;
  readonly commit: string;
  readonly applied: string;
  /** Election timer, `ticks waited / timeout`; `-` for leaders and nodes that do not run, `?` if it is not shown. */
  readonly timer: string;
  /** The last entry on disk, and the number of unfinished writes: `3@2`, or `3@2 (1 write pending)`. */
  readonly disk: string;
  /**
   * The faults on the node: why it is down, a pause, a full or failing disk, slow applies, or a skewed clock.
   */
  readonly remark: string;
}

/** A row per node, in order of their numbers. */
export function stateRows(world: CheckedWorld): readonly StateRow[] {
  const { about } = world.raft;
  const hosts = world.nodes.filter(({ life }) => life.condition !== 'absent');
  if (!isReported(about, 'writes'))
    return hosts.map((host) => rowWithoutLog(host, isReported(about, 'status')));
  const hasChange = hasMembershipChange(world);
  return hosts.map((host) => ({
    ...stateRow(host),
    ...configurationCells(world, host, hasChange),
  }));
}

/** The row's `state`, with `learner` instead of `follower` for a learner. */
export function roleText({ state, membership }: StateRow): string {
  return membership === 'learner' ? state.replace('follower', 'learner') : state;
}

function isLearner({ id, role, configuration }: NodeView): boolean {
  const { learners, outgoing } = configuration;
  return role.kind === 'follower' && learners.includes(id) && !outgoing.includes(id);
}

function stateRow(host: HostView): StateRow {
  const { core, disk, name, state } = host;
  const stored = logEndText(disk.readableIndex, disk.readableTerm);
  const count = disk.pending.length;
  const pending = count === 0 ? '' : ` (${count} ${count === 1 ? 'write' : 'writes'} pending)`;
  return {
    node: name,
    state: host.life.pausedSince >= 0 ? `${state}, paused` : state,
    ...(core !== null && isLearner(core) && { membership: 'learner' }),
    term: `${core?.currentTerm ?? disk.term}`,
    vote: nameOrDash(core?.votedFor ?? disk.votedFor),
    leader: nameOrDash(core?.leaderId ?? NOBODY),
    log: core === null ? stored : logEndText(core.log.lastIndex, core.log.lastTerm),
    commit: `${core?.commitIndex ?? '-'}`,
    applied: `${core?.lastApplied ?? '-'}`,
    timer: timerText(core),
    disk: `${stored}${pending}`,
    remark: remarkText(host),
  };
}

/** The row of a node whose adapter does not report writes. `applied` then counts commands, not log entries. */
function rowWithoutLog(host: HostView, hasStatus: boolean): StateRow {
  const { core, disk } = host;
  const { pausedSince } = host.life;
  const row = { ...stateRow(host), vote: '', log: '', commit: '', timer: '' };
  const { length } = disk.pending;
  const pending = {
    disk: length === 0 ? '' : `${length} ${length === 1 ? 'write' : 'writes'} pending`,
  };
  if (hasStatus) return { ...row, ...pending, term: core === null ? '-' : row.term };
  const runningState = pausedSince >= 0 ? 'paused' : 'up';
  const state = core === null ? row.state : runningState;
  return { ...row, ...pending, state, term: '', leader: '' };
}

function timerText(core: NodeView | null): string {
  if (core === null || core.role.kind === 'leader') return '-';
  const inside = internalStateOf(core);
  if (inside === undefined) return '?';
  return `${inside.electionElapsed}/${inside.electionTimeout < 0 ? '?' : inside.electionTimeout}`;
}

function remarkText(host: HostView): string {
  const { core, disk, clock, applier } = host;
  const { since, reason, pausedSince } = host.life;
  return [
    core === null ? `since tick ${since}: ${reason}` : [],
    pausedSince >= 0 ? `paused since tick ${pausedSince}` : [],
    disk.fullSince >= 0 ? `disk full since tick ${disk.fullSince}` : [],
    disk.failingSince >= 0 ? `writes fail since tick ${disk.failingSince}` : [],
    applier.pausedSince >= 0 ? `applies nothing since tick ${applier.pausedSince}` : [],
    applier.lag === null ? [] : `applies ${applier.lag.min}..${applier.lag.max} ticks late`,
    clock.ratePercent === 100 ? [] : `clock at ${clock.ratePercent} %`,
  ]
    .flat()
    .join('; ');
}

function nameOrDash(id: number): string {
  return id === NOBODY ? '-' : endpointName(id);
}

function logEndText(index: number, term: number): string {
  return index === 0 ? '-' : positionName(index, term);
}
