// Tells a late answer from none. If a leader that has no reason to wait stays silent, the client's retry or the
// next fault would soon hide that. So a copy of the cluster runs on without either, until the rules have a
// verdict.

import type { RuleCode } from '../checks/catalogue.ts';
import { NEVER_ANSWERED_TIMEOUTS } from '../checks/facts/clients/first-tries.ts';
import type { Violation } from '../common/findings/violation.ts';
import { clearFaults } from '../faults/clear-faults.ts';
import type { Part } from '../state/part.ts';
import type { World } from '../world/world.ts';
import { noteFailedCopy } from './failed-copy.ts';
import { longestTimeout } from './recovery-time.ts';
import { copyWithoutProgressRules, runUntil, silenceClients, unlessCrashed } from './trials.ts';

const CALM_RULES: readonly RuleCode[] = [
  'first-try-fails',
  'applied-write-unconfirmed',
  'idle-leader-deposed',
];

/** Whether a violation is one that the trials of a calm cluster look for. */
export function isCalmVerdict(violation: Violation | undefined): boolean {
  return CALM_RULES.some((rule) => rule === violation?.rule);
}

/** The interpreter adds this part to each world whose Raft is behind an adapter. */
export class SilenceTrials implements Part<World> {
  private readonly world: World;
  /** The wait, in ticks, at which a trial begins. It grows with each, because a copy is costly. */
  private suspectAt: number;

  constructor(world: World) {
    this.world = world;
    this.suspectAt = world.nodes[0].options.electionTimeoutTicksMin;
  }

  tickEnded(): void {
    const { world } = this;
    if (world.checks.firstTries.longestWait < this.suspectAt || world.halted) return;
    if (!world.checker.checks('convergence')) return;
    const copy = copyWithoutProgressRules(world);
    unlessCrashed(undefined, () => awaitAnswers(copy));
    this.suspectAt = 2 * (this.suspectAt + copy.now - world.now);
    const { violation } = copy;
    if (violation === undefined || !isCalmVerdict(violation)) return;
    const trial = `a copy of the cluster ran on from tick ${world.now}, without retries or faults`;
    world.setCause(-1);
    world.reportViolation({ ...violation, why: [...(violation.why ?? []), trial] });
    if (world.violation !== undefined) noteFailedCopy(world, copy);
  }

  copy(world: World): SilenceTrials {
    const copy = new SilenceTrials(world);
    copy.suspectAt = this.suspectAt;
    return copy;
  }
}

function awaitAnswers(copy: World): void {
  const { calm, firstTries } = copy.checks;
  copy.removePart(SilenceTrials);
  clearFaults(copy);
  silenceClients(copy);
  calm.overlookFault();
  const ticks = (NEVER_ANSWERED_TIMEOUTS + 1) * longestTimeout(copy.nodes);
  runUntil(copy, copy.now + ticks, () => firstTries.longestWait < 0);
}
