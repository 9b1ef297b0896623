// One node's copy of the user's state machine. Every call is compared with that of other copies.

import type { Applied, StateMachine } from '../../core/client/index.ts';
import type { Entry } from '../../core/index.ts';
import { diagnose, repeatedResult } from './diagnose.ts';
import type { Instance } from './instance.ts';
import { afterCommands, REJECTS_ADVICE, ServiceMistake, shown } from './mistake.ts';
import {
  applyProbe,
  brief,
  contrast,
  isSame,
  type Observation,
  observe,
  type Probe,
  readProbe,
  rejectsProbe,
  SNAPSHOT_PROBE,
} from './observation.ts';
import type { Service, ServiceCall } from './service.ts';
import { eventsOf, type Life, relived, type Step } from './step.ts';

/** Errors: all methods throw a `ServiceMistake` if the state machine breaks its contract. */
export class Replica {
  step: Step;
  /** The snapshot of the present state. */
  text: string;
  private readonly service: Service;
  private life: Life | null = null;
  /** Null until it is needed, because most copies of a world never touch most nodes. */
  private made: Instance | null = null;
  /** By command that `rejects` has turned down: the state in which it first did. */
  private rejected = new Map<string, Step>();

  constructor(service: Service) {
    this.service = service;
    this.step = service.root;
    this.text = service.emptyText;
  }

  /** The user's object. */
  get machine(): StateMachine {
    return this.instance.machine;
  }

  /** Calls `look` while another object stands for this copy's. */
  showing<Result>(other: Instance, look: () => Result): Result {
    const { made } = this;
    this.made = other;
    try {
      return look();
    } finally {
      this.made = made;
    }
  }

  apply(entry: Entry): Applied {
    this.noteCall('apply', entry.command);
    const step = this.service.next(this.step, this.text, entry);
    const probe = applyProbe(entry);
    const seen = observe(probe, this.instance);
    if (!isSame(brief(seen), step.seen)) throw this.diagnosis(probe, seen, step.seen);
    if (seen.kind === 'done') this.mustNotBeRejected(entry.command);
    this.step = step;
    this.text = seen.text;
    this.life = { earlier: this.life, step, restored: null };
    return { outcome: seen.kind === 'done' ? 'done' : 'mismatch', value: seen.value };
  }

  read(query: string): string {
    this.noteCall('read', query);
    return this.look('read', readProbe(query)).value;
  }

  rejects(command: string): string | undefined {
    if (!this.service.canReject) return undefined;
    this.noteCall('rejects', command);
    const { kind, value } = this.look('rejects', rejectsProbe(command));
    if (kind === 'accepts') return undefined;
    if (!this.rejected.has(command)) this.rejected.set(command, this.step);
    return value;
  }

  /** The state as text for `restore`: the user's snapshot, and the name of its step. */
  toText(): string {
    return `${this.step.id} ${this.text}`;
  }

  /**
   * Restores a snapshot into the running machine, as `Host` does. The position is that of the last
   * command, so that a machine may keep its position in its snapshot.
   */
  restore(data: string): void {
    const end = data.indexOf(' ');
    const step = this.service.stepOf(data.slice(0, end));
    const text = data.slice(end + 1);
    this.instance.restore(text, step.entry ?? { index: 0, term: 0 });
    this.step = step;
    this.text = text;
    this.life = { earlier: this.life, step, restored: text };
    const seen = observe(SNAPSHOT_PROBE, this.instance);
    if (seen.text !== text) throw this.diagnosis(SNAPSHOT_PROBE, seen);
  }

  /** The copy repeats this one's life, because a snapshot might not carry all of its state. */
  copy(): Replica {
    const copy = new Replica(this.service);
    copy.step = this.step;
    copy.text = this.text;
    copy.life = this.life;
    copy.rejected = new Map(this.rejected);
    return copy;
  }

  private get instance(): Instance {
    return (this.made ??= relived(this.service, eventsOf(this.life)));
  }

  private noteCall(method: ServiceCall['method'], text: string): void {
    this.service.lastCall = { replica: this, after: this.step, method, text };
    this.service.requests.add(text);
  }

  /** Makes a call that must change nothing. */
  private look(method: string, probe: Probe): Observation {
    const { service, step, text } = this;
    const seen = probe.run(this.instance);
    const restored = observe(probe, service.restored(step, text));
    if (seen.text === text && isSame(seen, restored)) return seen;
    const clean = repeatedResult(service, { step, probe });
    if (clean.text === text) throw this.diagnosis(probe, isSame(seen, clean) ? restored : seen);
    const before = { ...clean, text };
    throw new ServiceMistake(`the state machine's ${method} changes the state`, {
      expected: `${probe.name()} ${contrast(before, clean)}`,
      observed: `it ${contrast(clean, before)}`,
      why: [`only one node calls ${method}, so the others miss the change; make it in apply`],
    });
  }

  /** Clients see this mistake only at a leader whose state is stale, which few runs reach. */
  private mustNotBeRejected(command: string): void {
    const step = this.rejected.get(command);
    if (step === undefined) return;
    throw new ServiceMistake(
      "the state machine's rejects turns down a command that takes effect in a later state",
      {
        expected: `${shown(command)} never takes effect, because it was rejected ${afterCommands(step)}`,
        observed: `apply carries it out ${afterCommands(this.step)}`,
        why: [REJECTS_ADVICE],
      },
    );
  }

  private diagnosis(probe: Probe, seen: Observation, first?: Observation): ServiceMistake {
    const { service, step, text, life } = this;
    return diagnose(service, { step, text, probe, seen, life, ...(first && { first }) });
  }
}
