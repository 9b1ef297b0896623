// One node's copy of the user's state machine. Every call is compared with that of other copies.

import type { Applied, StateMachine } from '../../core/client/index.ts';
import type { Entry } from '../../core/index.ts';
import { checkReadAfterSwitch } from './conversion.ts';
import { diagnose, repeatedResult } from './diagnose.ts';
import { changeLines } from './difference.ts';
import type { Instance } from './instance.ts';
import { CRAWLING, eraOf, LEAPING, ORDINARY } from './luck.ts';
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

/** A query, or a command that `rejects` has turned down, with its answer. The newest comes first. */
export interface Look {
  readonly earlier: Look | null;
  /** The state in which it was made. */
  readonly step: Step;
  readonly method: 'read' | 'rejects';
  readonly text: string;
  readonly value: string;
}

/** Between the name of its step and the user's text, a snapshot of the old code has this instead of a space. */
const OF_OLD_CODE = '<';

/** Errors: all methods throw a `ServiceMistake` if the state machine breaks its contract. */
export class Replica {
  step: Step;
  /** The snapshot of the present state. */
  text: string;
  /** The calls that have left no step, for the shrinker. */
  looks: Look | null = null;
  /**
   * The node's setting `oldCode`. Above 0, the node's commands also go to the old code, and its snapshots come from
   * there. This copy is of the new code in any case, so that each difference shows at its command.
   */
  oldCode = 0;
  private readonly service: Service;
  private readonly era: number;
  /** The snapshot before the last command. Undefined if this copy has not applied that command. */
  private textBefore: string | undefined;
  private life: Life | null = null;
  /** Null until it is needed, because most copies of a world never touch most nodes. */
  private made: Instance | null = null;
  /** By command that `rejects` has turned down: the state in which it first did. */
  private rejected = new Map<string, Step>();

  constructor(service: Service, era = eraOf(ORDINARY, service.replicas++)) {
    this.era = era;
    this.service = service;
    this.step = service.root;
    this.text = service.emptyText;
  }

  /** The user's object. */
  get machine(): StateMachine {
    return this.instance.machine;
  }

  /** Calls `look` while another object, which is in the state `earlier`, stands for this copy's. */
  showing<Result>(other: Instance, earlier: Step, look: () => Result): Result {
    const { made, step, text, textBefore, looks, service } = this;
    const { lastCall } = service;
    Object.assign(this, {
      made: other,
      step: earlier,
      text: other.snapshot(),
      textBefore: undefined,
    });
    try {
      return look();
    } finally {
      Object.assign(this, { made, step, text, textBefore, looks });
      service.lastCall = lastCall;
    }
  }

  apply(entry: Entry): Applied {
    this.noteCall('apply', entry.command, entry);
    const step = this.service.next(this.step, this.text, entry);
    const probe = applyProbe(entry);
    const seen = observe(probe, this.instance);
    if (!isSame(brief(seen), step.seen)) throw this.diagnosis(probe, seen, step.seen);
    if (this.oldCode > 0) this.service.old?.snapshotAt(step);
    if (step.version !== this.step.version) this.rejected = new Map();
    else if (seen.kind === 'done') this.mustNotBeRejected(entry.command);
    this.step = step;
    this.textBefore = entry.kind === 'command' ? this.text : undefined;
    this.text = seen.text;
    this.life = { earlier: this.life, step, restored: null };
    return { outcome: seen.kind === 'done' ? 'done' : 'mismatch', value: seen.value };
  }

  read(query: string): string {
    this.noteCall('read', query);
    const probe = readProbe(query);
    const seen = this.look('read', probe);
    this.readAcrossRestore(probe, seen);
    checkReadAfterSwitch(this.service, this.step, probe, seen);
    this.noteLook('read', query, seen.value);
    return seen.value;
  }

  rejects(command: string): string | undefined {
    if (!this.service.canReject) return undefined;
    this.noteCall('rejects', command);
    const { kind, value } = this.look('rejects', rejectsProbe(command));
    if (kind === 'accepts') return undefined;
    // During a deploy, a leader with either code may put the command into the log.
    if (this.oldCode > 0 && this.service.old?.accepts(this.step, command) === true)
      return undefined;
    if (this.step.version < this.service.code.newest) this.service.rejectedEarlier.add(command);
    if (!this.rejected.has(command)) this.rejected.set(command, this.step);
    this.noteLook('rejects', command, value);
    return value;
  }

  /** Whether any node has turned a command down with a version before the newest. */
  wasRejectedEarlier(command: string): boolean {
    return this.service.rejectedEarlier.has(command);
  }

  /** The state as text for `restore`: the user's snapshot, and the name of its step. */
  toText(): string {
    const old = this.oldCode > 0 ? this.service.old?.snapshotAt(this.step) : undefined;
    return old === undefined
      ? `${this.step.id} ${this.text}`
      : `${this.step.id}${OF_OLD_CODE}${old}`;
  }

  /**
   * Restores a snapshot into the running machine, as `Host` does. The position is that of the last
   * command, so that a machine may keep its position in its snapshot.
   */
  restore(data: string): void {
    const { service, instance } = this;
    const end = data.search(/\W/);
    const step = service.stepOf(data.slice(0, end));
    const restored = data.slice(end + 1);
    const old = data[end] === OF_OLD_CODE ? service.old : undefined;
    if (old === undefined) instance.restore(restored, step);
    const text = old?.restoreInto(instance, step, restored) ?? restored;
    if (step.version !== this.step.version) this.rejected = new Map();
    this.step = step;
    this.textBefore = undefined;
    this.text = text;
    this.life = { earlier: this.life, step, restored };
    const seen = observe(SNAPSHOT_PROBE, this.instance);
    if (seen.text !== text) throw this.diagnosis(SNAPSHOT_PROBE, seen);
  }

  /** The copy repeats this one's life, because a snapshot might not carry all of its state. */
  copy(): Replica {
    const copy = new Replica(this.service, this.era);
    copy.oldCode = this.oldCode;
    copy.looks = this.looks;
    copy.textBefore = this.textBefore;
    copy.step = this.step;
    copy.text = this.text;
    copy.life = this.life;
    copy.rejected = new Map(this.rejected);
    return copy;
  }

  private get instance(): Instance {
    return (this.made ??= relived(this.service, eventsOf(this.life), this.era));
  }

  private noteCall(method: ServiceCall['method'], text: string, entry?: Entry): void {
    this.service.lastCall = { replica: this, after: this.step, method, text, entry };
    if (entry?.kind !== 'no-op') this.service.requests.add(text);
  }

  private noteLook(method: Look['method'], text: string, value: string): void {
    // An invariant with `check` may repeat its query after every event.
    for (let look = this.looks; look?.step === this.step; look = look.earlier)
      if (look.method === method && look.text === text) return;
    this.looks = { earlier: this.looks, step: this.step, method, text, value };
  }

  /** A follower answers a query, misses a command, gets a snapshot, and is asked again. */
  private readAcrossRestore(probe: Probe, right: Observation): void {
    const { service, step, text, textBefore } = this;
    const { parent } = step;
    if (parent === null || textBefore === undefined || textBefore === text) return;
    const readBefore = (era: number): Instance => {
      const follower = service.restored(parent, textBefore, era);
      // The query may make no sense yet in the earlier state.
      observe(probe, follower);
      follower.restore(text, step);
      return follower;
    };
    const seen = observe(probe, readBefore(eraOf(LEAPING, step.count)));
    if (!isSame(seen, right)) throw diagnose(service, { step, text, probe, seen, readBefore });
  }

  /** Makes a call that must change nothing. */
  private look(method: string, probe: Probe): Observation {
    const { service, step, text } = this;
    const seen = probe.run(this.instance);
    const restored = observe(probe, service.restored(step, text, eraOf(CRAWLING, step.count)));
    if (seen.text === text && isSame(seen, restored)) return seen;
    const clean = repeatedResult(service, { step, probe });
    if (clean.text === text) throw this.diagnosis(probe, isSame(seen, clean) ? restored : seen);
    const before = { ...clean, text };
    throw new ServiceMistake(`the state machine's ${method} changes the state`, {
      rule: 'changes-state',
      facts: [method],
      expected: `${probe.name()} ${contrast(before, clean)}`,
      observed: `it ${contrast(clean, before)}`,
      why: [
        ...changeLines(text, clean.text),
        `only one node calls ${method}, so the others miss the change; make it in apply`,
      ],
    });
  }

  /** Clients see this mistake only at a leader whose state is stale, which few runs reach. */
  private mustNotBeRejected(command: string): void {
    const step = this.rejected.get(command);
    if (step === undefined) return;
    throw new ServiceMistake(
      "the state machine's rejects turns down a command that takes effect in a later state",
      {
        rule: 'rejects-too-much',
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
