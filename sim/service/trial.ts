// One trial of the state machine alone: several clients send the workload's requests to a lone node.
// Some commands arrive late or never, and their clients may not learn the outcome. A trial only
// makes calls, so a test that makes the same calls on `cluster of 1` fails in the same way.

import { foldText } from '../common/determinism/hash.ts';
import { draw } from '../common/determinism/random.ts';
import type { WorkloadAnswer, WorkloadRead } from './answers.ts';
import { damaged } from './damage.ts';
import type { LoneCall, LoneNode } from './lone-node.ts';
import { drawKnowing, type Workload } from './workload.ts';

interface Client {
  readonly number: number;
  readonly answers: WorkloadAnswer[];
  readonly reads: WorkloadRead[];
  /** The tick of its next request. Infinite while it waits for an answer. */
  actsAt: number;
}

/** A command on its way to the node. */
interface Pending {
  readonly client: Client;
  readonly text: string;
  readonly arrivesAt: number;
  /** Whether the client still waits for it. */
  readonly isAwaited: boolean;
}

/** A trial that begins with the old code. */
export interface TrialDeploy {
  /** The node's first setting `oldCode`. */
  readonly oldCode: number;
  /** That of the clients until the node has the new code. */
  readonly workload: Workload;
}

/** A call costs one step, and one more for so many characters of the state. */
const CHARACTERS_PER_STEP = 1_000;
const NEW_TERM_PERCENT = 10;
const LONG_PAUSE_PERCENT = 3;
const QUERIES_AFTER_SWITCH = 4;

export class Trial {
  /** The work so far. */
  steps = 0;
  private readonly node: LoneNode;
  private readonly workload: Workload;
  private readonly deploy: TrialDeploy | undefined;
  private readonly seed: string;
  private readonly salt: number;
  private readonly clients: readonly Client[];
  /** Each trial has its own habits, so that some go deep in one direction. */
  private readonly habits: Readonly<
    Record<'pause' | 'queryPercent' | 'troublePercent' | 'damagePercent', number>
  >;
  private readonly pending = new Set<Pending>();
  private readonly sent = new Set<string>();
  private now = 0;
  private term = 1;
  private draws = 0;

  constructor(node: LoneNode, workload: Workload, seed: string, deploy?: TrialDeploy) {
    this.deploy = deploy;
    this.node = node;
    this.workload = workload;
    this.seed = seed;
    this.salt = foldText(8, seed);
    this.clients = Array.from({ length: this.pick([1, 2, 2, 3, 3, 5]) }, (_, at) => ({
      number: at + 1,
      answers: [],
      reads: [],
      actsAt: this.below(20),
    }));
    this.habits = {
      pause: this.pick([1, 4, 12, 40]),
      queryPercent: workload.query === undefined ? 0 : this.pick([5, 20, 40]),
      troublePercent: this.pick([0, 5, 25]),
      // The server of a raft.FSM builds each command, so its machine may panic at a bad one on purpose.
      damagePercent: node.service.program === undefined ? this.pick([0, 40, 100]) : 0,
    };
  }

  /** The commands of the workload that have ended for their clients. */
  get answers(): readonly WorkloadAnswer[] {
    return this.clients.flatMap(({ answers }) => answers);
  }

  /** Errors: throws an `OwnCodeFailure` if a check fails, or if the workload breaks its contract. */
  run(steps: number): void {
    const { node, deploy, clients } = this;
    if (deploy !== undefined) this.call('code', clients[0], `${deploy.oldCode}`);
    // Some trials stay with the old code, so that it gets damaged commands too.
    const stepsPerCode =
      deploy === undefined ? Infinity : (steps * this.pick([0.2, 0.5, 0.9, 2, 2])) / deploy.oldCode;
    for (let upgrades = 1; this.steps < steps;) {
      if (node.oldCode > 0 && this.steps >= upgrades * stepsPerCode) {
        upgrades += 1;
        this.upgrade();
      }
      const client = this.clients.reduce((one, other) => (other.actsAt < one.actsAt ? other : one));
      const due = [...this.pending].sort((one, other) => one.arrivesAt - other.arrivesAt).at(0);
      this.now = Math.min(client.actsAt, due?.arrivesAt ?? Infinity);
      // Damage can end the invariants, so it waits for the last third.
      if (due?.arrivesAt === this.now) this.deliver(due, 3 * this.steps >= 2 * steps);
      else if (!this.request(client)) return;
    }
  }

  private upgrade(): void {
    const { node, clients } = this;
    this.call('code', clients[0], `${node.oldCode - 1}`);
    for (let count = 0; node.hasJustSwitched && count < QUERIES_AFTER_SWITCH; count++) {
      const client = this.pick(clients);
      const text = this.workloadOf('query').query && this.drawn('query', client);
      if (text !== undefined) this.call('query', client, text);
    }
  }

  /** A query right after a switch is compared with the version before, so it must be one of that time. */
  private workloadOf(kind: keyof Workload): Workload {
    const { node, deploy } = this;
    const isOld = node.oldCode > 0 || (kind === 'query' && node.hasJustSwitched);
    return isOld && deploy !== undefined ? deploy.workload : this.workload;
  }

  /** Returns whether the trial can go on. */
  private request(client: Client): boolean {
    const isQuery =
      this.chance(this.habits.queryPercent) && this.workloadOf('query').query !== undefined;
    const text = this.drawn(isQuery ? 'query' : 'command', client);
    if (text === undefined) return false;
    if (isQuery) {
      const { value } = this.call('query', client, text);
      client.reads.push(Object.freeze({ query: text, value, at: this.now }));
      this.rest(client, 1);
    } else this.send(client, text);
    return true;
  }

  /** Undefined if the workload cannot deal with an answer that a damaged command has led to. */
  private drawn(kind: keyof Workload, { number, answers, reads }: Client): string | undefined {
    const key = { seed: this.seed, client: number, ordinal: ++this.draws };
    try {
      return drawKnowing(this.workloadOf(kind), kind, key, { now: this.now, answers, reads });
    } catch (error) {
      if (this.node.service.isSpoiled) return undefined;
      throw error;
    }
  }

  private send(client: Client, text: string): void {
    const fate = this.chance(this.habits.troublePercent)
      ? this.pick(['late', 'late', 'unanswered', 'unanswered', 'lost'])
      : 'prompt';
    const delay = 1 + this.below(fate === 'prompt' ? 3 : this.pick([10, 40, 160]));
    const isAwaited = fate === 'prompt' || fate === 'late';
    if (fate !== 'lost') this.pending.add({ client, text, arrivesAt: this.now + delay, isAwaited });
    if (fate !== 'prompt' && this.chance(NEW_TERM_PERCENT)) this.term += 1;
    client.actsAt = Infinity;
    if (!isAwaited) this.tell(client, text, { outcome: 'unknown', value: '' }, 1 + this.below(30));
  }

  private deliver(pending: Pending, mayDamage: boolean): void {
    const { client, text, isAwaited } = pending;
    this.pending.delete(pending);
    this.sent.add(text);
    const other = mayDamage && this.chance(this.habits.damagePercent) && damaged(text, this.below);
    // A test marks a command as damaged by its text.
    if (other !== false && !this.sent.has(other)) this.call('damaged', client, other);
    const result = this.call('command', client, text);
    if (isAwaited) this.tell(client, text, result, 1);
  }

  private call(kind: LoneCall['kind'], { number: client }: Client, text: string) {
    const { node } = this;
    this.steps += 1 + Math.floor((node.size + text.length) / CHARACTERS_PER_STEP);
    // Only a term with a call gets a number, so that a test needs one restart for each.
    this.term = Math.min(this.term, (node.calls.at(-1)?.term ?? 0) + 1);
    return node.make({ kind, client, text, term: this.term });
  }

  private tell(
    client: Client,
    command: string,
    result: Pick<WorkloadAnswer, 'outcome' | 'value'>,
    delay: number,
  ): void {
    if (!this.node.service.damaged.has(command))
      client.answers.push(Object.freeze({ command, ...result, at: this.now + delay }));
    this.rest(client, delay);
  }

  private rest(client: Client, delay: number): void {
    const most = this.chance(LONG_PAUSE_PERCENT) ? this.pick([100, 100, 1000]) : this.habits.pause;
    client.actsAt = this.now + delay + this.below(most);
  }

  private readonly below = (limit: number): number =>
    draw(this.salt, 0, ++this.draws) % Math.max(1, limit);

  private chance(percent: number): boolean {
    return this.below(100) < percent;
  }

  private pick<Item>(items: readonly Item[]): Item {
    return items[this.below(items.length)];
  }
}
