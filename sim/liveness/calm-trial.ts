// Tries each kind of request once in a copy of a cluster whose faults have ended, the read before any write.
// The rules of `calm-cluster.ts` judge the copy, but only while it is calm, and that takes many ticks. So the
// trial first just sends a request. Only if that fails does it wait for calm, and send another.

import type { Ask } from '../../core/client/index.ts';
import { checkClientHistory } from '../checks/facts/clients/client-history.ts';
import { hasCalmTiming } from '../checks/facts/leadership/calm.ts';
import { readsNeedWrite } from '../checks/final-check-facts.ts';
import { clientOf, submit } from '../clients/simulated-clients.ts';
import { commandAsk } from '../common/command.ts';
import { ImplementationFailure } from '../common/declared/implementation.ts';
import { drawBetween, saltOf } from '../common/determinism/random.ts';
import { LAST_CALM_READ_PROBE, LAST_READ_PROBE } from '../common/endpoint.ts';
import { notCheckedGap } from '../common/findings/gaps.ts';
import { NEVER } from '../common/latency.ts';
import { mergeNonFatalFindings } from '../world/non-fatal-violations.ts';
import type { World } from '../world/world.ts';
import { tryReads } from './fresh-reads.ts';
import { longestTimeout, requestTicks, usualRecoveryTicks } from './recovery-time.ts';
import { isCalmVerdict, SilenceTrials } from './silence-trials.ts';
import {
  adoptViolationsOfCopy,
  copyWithoutProgressRules,
  runUntil,
  silenceClients,
} from './trials.ts';

/**
 * One seed in so many gets the thorough trial. The seed decides, and not the run, so that a failure survives
 * shrinking and edits.
 */
const SEEDS_PER_THOROUGH_TRIAL = 8;

/** For how many of the longest election timeouts a calm cluster idles in a thorough trial. */
const IDLE_TIMEOUTS = 2;

const KEY = 'calm';

/** Whether a run's trial idles first, and is made even if it needs a copy of its own. */
export function isThorough(seed: string): boolean {
  return drawBetween(saltOf(seed, 'calm trial'), 0, 0, 1, SEEDS_PER_THOROUGH_TRIAL) === 1;
}

/**
 * One trial. Its verdict waits for `report`, at the end of the final check, so that it never takes the place
 * of a worse failure.
 */
export class CalmTrial {
  /** The term in which all members have served reads at the end of the trial, with the run's own timing. */
  readsServedIn: number | undefined;
  private readonly world: World;
  private readonly copy: World;
  private crash: ImplementationFailure | undefined;
  private isUndecided = false;
  private hasOwnTiming = true;
  private readProbe = LAST_READ_PROBE;
  private writeProbe = LAST_CALM_READ_PROBE;

  /** `copy` is a copy that an earlier step has left. A trial with a new one also tries the members' reads. */
  constructor(world: World, copy?: World) {
    this.world = world;
    this.copy = copy ?? copyWithoutProgressRules(world);
    try {
      this.tryRequests();
      if (copy === undefined) this.tryReadsOfMembers();
    } catch (error) {
      if (!(error instanceof ImplementationFailure)) throw error;
      this.crash = error;
    }
  }

  /**
   * Only the rules of a calm cluster fail the run. Lists of known bugs name the tests in which each bug shows,
   * and the trial's extra requests would show a listed bug in many more.
   */
  report(): void {
    const { world, copy } = this;
    const { violation } = copy;
    if (isCalmVerdict(violation)) {
      checkClientHistory(world);
      if (!world.halted)
        adoptViolationsOfCopy(world, copy, 'when the final check tries a calm cluster');
      return;
    }
    mergeNonFatalFindings(world, copy);
    const failure = (violation ?? this.crash)?.message;
    if (failure !== undefined)
      world.noteGap(notCheckedGap('first-tries', 'other-failure', failure));
    else if (this.isUndecided) world.noteGap(notCheckedGap('first-tries', 'not-calm'));
  }

  private tryRequests(): void {
    const { copy } = this;
    copy.removePart(SilenceTrials);
    silenceClients(copy);
    if (isThorough(copy.seed) && this.awaitCalm())
      runUntil(copy, copy.now + IDLE_TIMEOUTS * longestTimeout(copy.nodes), () => false);
    for (const ask of this.asks()) {
      if (this.succeeds(ask)) continue;
      this.isUndecided = !this.awaitCalm();
      if (this.isUndecided || !this.succeeds(ask)) return;
    }
  }

  private asks(): readonly Ask[] {
    const { copy } = this;
    const { can, server } = copy.raft.about;
    const leader = copy.currentLeader();
    const asks: Ask[] = [];
    if (leader !== undefined && !readsNeedWrite(copy, leader)) {
      if (can.has('reads') || server !== undefined)
        asks.push({ kind: 'read', query: KEY, manner: 'index' });
      if (can.has('reads') && server === undefined && leader.options.leaseReads)
        asks.push({ kind: 'read', query: KEY, manner: 'lease' });
    }
    if (server === undefined) return [...asks, commandAsk({ kind: 'value', value: KEY })];
    asks.push(commandAsk({ kind: 'write', key: KEY, value: KEY }));
    if (server.functions.includes('delete')) asks.push(commandAsk({ kind: 'delete', key: KEY }));
    return asks;
  }

  /** Sends a request to the leader, once. If the cluster is calm, waits for the rule's verdict. */
  private succeeds(ask: Ask): boolean {
    const { copy } = this;
    const leader = copy.currentLeader();
    if (leader === undefined || copy.halted) return false;
    const probe = ask.kind === 'read' ? (this.readProbe += 1) : (this.writeProbe += 1);
    const sequence = submit(copy, probe, { ask, to: leader.id, redirects: false });
    const client = clientOf(copy, probe);
    const hasEnded = (): boolean => client.outstanding?.refused !== null;
    runUntil(copy, copy.now + requestTicks(copy, longestTimeout(copy.nodes)), hasEnded);
    runUntil(copy, NEVER, () => hasEnded() || copy.checks.firstTries.calm === undefined);
    copy.clients.remove(client);
    return client.outcomeOf(sequence)?.outcome.status === 'ok';
  }

  /** Returns whether the cluster has become calm in the usual time. */
  private awaitCalm(): boolean {
    const { copy } = this;
    if (copy.halted) return false;
    if (!hasCalmTiming(copy)) {
      this.hasOwnTiming = false;
      copy.network.setLatency({ min: 1, max: 1 });
      copy.changeSettings({ diskLatency: { min: 0, max: 0 } });
      if (!hasCalmTiming(copy)) return false;
    }
    const { calm, firstTries } = copy.checks;
    const isCalm = (): boolean => calm.calmReign !== undefined && !firstTries.isBusy;
    runUntil(copy, copy.now + usualRecoveryTicks(copy, copy.nodes) / 2, isCalm);
    return isCalm();
  }

  private tryReadsOfMembers(): void {
    const { copy } = this;
    const leader = copy.currentLeader();
    if (leader === undefined || !copy.raft.about.can.has('reads') || !this.hasOwnTiming) return;
    const { currentTerm } = leader.core;
    const unserved = tryReads(copy, leader, requestTicks(copy, longestTimeout(copy.nodes)));
    if (unserved === undefined && !copy.halted) this.readsServedIn = currentTerm;
  }
}
