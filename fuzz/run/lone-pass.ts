// The pass with which a random run on a service begins: trials of the state machine alone, which
// make far more commands a second than a cluster.

import {
  recordedStrictness,
  type RunOptions,
  seedText,
  serviceOptionsOf,
  strictnessLines,
} from '../../dsl/index.ts';
import {
  type EditionName,
  findingOfError,
  type LoneCall,
  LoneNode,
  NEWEST_EDITION,
  oldCodeMax,
  RollingHash,
  Service,
  type ServiceTally,
  type StateMachineFactory,
  type Workload,
  sumServiceTallies,
  tallyOf,
  Trial,
  type WorkloadAnswer,
} from '../../sim/index.ts';
import { drawOldCode } from '../generate/deploy.ts';
import { streamsOf } from '../generate/dice.ts';
import { TUNINGS } from '../generate/tuning.ts';
import { loneCallLines, loneClusterLine } from '../scenario/index.ts';
import { conversationIn } from '../shrink/conversation.ts';
import { reducedAlone } from '../shrink/passes/replay-commands.ts';
import { drawingSeedOf, type RunSpec } from './spec.ts';

/** The steps of a session's first run, so that most bugs show before any cluster starts, and of each later run. */
const OPENING_STEPS = 15_000;
const STEPS_PER_RUN = 4_600;
/** The opening begins with short trials, whose failures are quick to shrink. */
const FIRST_TRIALS = [10, 10, 10, 10, 20, 20, 20, 20, 40, 40, 40, 40];
const TRIAL_STEPS = [20, 20, 50, 50, 50, 120, 120, 400];

interface LoneTrial {
  readonly calls: readonly LoneCall[];
  readonly seed: string;
  /** Whether all calls are of one client, which has a session. */
  readonly hasSession: boolean;
}

/** What has ended a trial, and the calls that led there. */
interface LoneFailure extends LoneTrial {
  readonly error: unknown;
}

type Subject = RunOptions & { readonly service: StateMachineFactory; readonly workload: Workload };

/** Whether the runs of a fuzz session on a service begin with this pass. */
export function hasLonePass(hasAdapter: boolean, edition: EditionName = NEWEST_EDITION): boolean {
  return TUNINGS[edition].triesServiceAlone && !hasAdapter;
}

/** The test that makes the calls of a trial. */
export function loneTrialText(spec: RunSpec, { calls, seed, hasSession }: LoneTrial): string {
  const lines = [
    `edition ${spec.edition ?? NEWEST_EDITION}`,
    ...strictnessLines(recordedStrictness(spec, undefined)),
    'plan',
    `seed ${seedText(seed)}`,
    loneClusterLine(hasSession, calls),
    ...(calls.length === 0 ? ['no convergence', 'tick'] : loneCallLines(calls)),
  ];
  return `${lines.join('\n')}\n`;
}

export class LonePass {
  failure: LoneFailure | undefined;
  private readonly subject: Subject;
  private readonly seed: string;
  private readonly isOpening: boolean;
  private readonly answers: WorkloadAnswer[] = [];
  private readonly reached = new Map<string, boolean>();
  private damaged = 0;
  private compared = 0;
  private trials = 0;
  private stepsLeft: number;
  private reduction: Generator<null, void> | undefined;

  /** Undefined if the run has no such pass. */
  static of(spec: RunSpec, options: RunOptions): LonePass | undefined {
    const { service, workload, raft } = options;
    if (service === undefined || workload === undefined || spec.service === undefined)
      return undefined;
    const isWanted =
      options.isClusterOnly !== true && hasLonePass(raft !== undefined, spec.edition);
    if (!isWanted && service.program === undefined) return undefined;
    return new LonePass(spec, { ...options, service, workload });
  }

  private constructor(spec: RunSpec, subject: Subject) {
    this.subject = subject;
    this.seed = drawingSeedOf(spec);
    this.isOpening = spec.seed.endsWith('.0');
    this.stepsLeft = this.isOpening ? OPENING_STEPS : STEPS_PER_RUN;
  }

  get hasEnded(): boolean {
    return this.failure === undefined ? this.stepsLeft <= 0 : this.reduction === undefined;
  }

  /**
   * What the run's test repeats, if it is no random run on a cluster. A machine in another program has a Raft of its
   * own, so `Host` would say nothing about it. Unless a trial has failed, its test makes no call.
   */
  get trial(): LoneTrial | undefined {
    return this.isWholeRun ? { calls: [], seed: this.seed, hasSession: false } : this.failure;
  }

  /** The hash of a run whose test makes no call, from all commands and answers. */
  get hash(): string | undefined {
    if (!this.isWholeRun) return undefined;
    const hash = new RollingHash();
    for (const { command, outcome, value } of this.answers)
      for (const text of [command, outcome, value]) hash.addText(text);
    return hash.toString();
  }

  private get isWholeRun(): boolean {
    return this.failure === undefined && this.subject.service.program !== undefined;
  }

  /** Makes one more trial, or one more step to shorten the one that has failed. */
  advance(): void {
    if (this.reduction === undefined) this.makeTrial();
    else if (this.reduction.next().done === true) this.reduction = undefined;
  }

  /** The tally of the whole run. `later` is that of its cluster, which after a failure only repeats commands. */
  tally(later: ServiceTally | undefined): ServiceTally {
    const { answers, reached, damaged } = this;
    const own = {
      ...tallyOf(answers, reached),
      alone: { commands: answers.length, damaged },
      ...(oldCodeMax(this.subject) > 0 && { deploy: { commands: this.compared, upgrades: 0 } }),
    };
    const sum = sumServiceTallies(own, this.failure === undefined ? later : undefined) ?? own;
    const sometimes = Object.entries(sum.sometimes).map(
      ([name, runs]) => [name, Math.min(runs, 1)] as const,
    );
    return { ...sum, sometimes: Object.fromEntries(sometimes) };
  }

  private makeTrial(): void {
    const { service: factory, workload, sometimes = [], deployed } = this.subject;
    const seed = `${this.seed}-${this.trials}`;
    const first = this.isOpening ? FIRST_TRIALS.at(this.trials) : undefined;
    const steps = first ?? streamsOf(seed, 'alone')('steps').pick(TRIAL_STEPS);
    this.trials += 1;
    const checks = {
      ...serviceOptionsOf(this.subject),
      sometimes: sometimes.filter(({ name }) => this.reached.get(name) !== true),
    };
    const oldCode = drawOldCode(seed, oldCodeMax(checks));
    const deploy = oldCode > 0 ? { oldCode, workload: deployed?.workload ?? workload } : undefined;
    let trial: Trial | undefined;
    let node: LoneNode | undefined;
    try {
      node = new LoneNode(new Service(factory, checks, seed));
      trial = new Trial(node, workload, seed, deploy);
      trial.run(steps);
    } catch (error) {
      this.failure = { error, calls: node?.calls ?? [], seed, hasSession: false };
      // Later runs mostly repeat a bug, of which only one run is shrunk.
      if (this.isOpening && node !== undefined)
        this.reduction = this.reduce(this.failure, node.service);
    }
    this.stepsLeft -= Math.max(1, trial?.steps ?? 0);
    this.compared += node?.service.old?.compared ?? 0;
    this.answers.push(...(trial?.answers ?? []));
    this.damaged += node?.calls.filter(({ kind }) => kind === 'damaged').length ?? 0;
    for (const [name, is] of node?.service.reached ?? []) this.reached.set(name, is);
  }

  /** Drops the calls that the failure does not need, which a cluster would otherwise make three times. */
  private *reduce(failure: LoneFailure, service: Service): Generator<null, void> {
    const [whole, finding] = [conversationIn(service), findingOfError(failure.error)];
    if (whole === undefined || finding === undefined) return;
    const steps = reducedAlone(whole, service, finding);
    let step = steps.next(false);
    for (; step.done !== true; step = steps.next(false)) yield null;
    const { exchanges: calls, hasSession } = step.value ?? { ...failure, exchanges: failure.calls };
    this.failure = { ...failure, calls, hasSession };
  }
}
