// One `Host`, from its start to its crash. It differs from a real one in two ways:
//
// - Each input has two halves. The first ends when the core has returned, so that the checks see its output as
//   they do for the built-in Raft. `finish` is the second, in which the host carries that output out.
// - It is full of callbacks, and cannot be copied. So everything that it is given is recorded, and a copy is a
//   new host that is given the same.
//
// This is the only file that uses private members of `Host`. Brackets mark them, as in `host['node']`.

import type { Answer, Applied } from '../../../core/client/index.ts';
import {
  Host,
  type HostSettings,
  type PreviousVersion,
  type StateMachine,
  type StoredRecord,
} from '../../../core/host/index.ts';
import type {
  CoreEvent,
  Entry,
  Message,
  MessageId,
  Node,
  OnResponse,
  Output,
  RequestId,
} from '../../../core/index.ts';
import type { ClientRequest, SentRequest } from '../../common/packet.ts';
import type { Position } from '../../service/instance.ts';

/** What a host asks of its surroundings, or tells them. A copy that catches up does neither. */
export interface Surroundings {
  random(): number;
  clock(): number;
  /** Sends a request, and returns its id. */
  send(message: Message): MessageId;
  respond(request: Message, response: Message): void;
  reply(request: ClientRequest, answer: Answer | null): void;
  write(record: StoredRecord): void;
  note(event: CoreEvent): void;
  /** Before each call of the state machine: the version that the host calls. */
  calling(version: number): void;
  apply(entry: Entry): Applied;
  read(query: string): string;
  rejects(command: string): string | undefined;
  snapshot(): string;
  /** `conversions` is the number of times that the host has passed `data` through `convert`. */
  restore(data: string, position: Position, conversions: number): void;
  /** Around each entry, also one that the state machine does not get. */
  applying(entry: Entry): void;
  applied(entry: Entry, result: unknown): void;
  installed(): void;
}

export interface HostStart {
  readonly settings: Omit<HostSettings, 'machine' | 'previous' | 'store' | 'bus' | 'random'>;
  /** The oldest version of the state machine that the node has. The newest is in `settings`. */
  readonly oldestVersion: number;
  readonly records: readonly StoredRecord[];
  /** Only for a durable state machine. */
  readonly applied: Position | undefined;
  /** Stands for an edit of the state machine's `apply`. */
  readonly edit?: (apply: () => Applied) => Applied;
}

/** It must depend only on its arguments, and on values that never change. */
type Input<Result = unknown> = (self: RecordedHost) => Result;

/** Each `convert` only puts this before a snapshot. The user's function runs when that is restored. */
const CONVERTED = '>';

const NOTHING = (): void => undefined;

export class RecordedHost {
  readonly node: Node;
  private readonly start: HostStart;
  private readonly host: Host;
  private readonly carryOut: () => void;
  /** Null while a copy catches up. */
  private outside: Surroundings | null;
  private readonly inputs: Input[];
  /** What the surroundings have answered. `position` is the next one for a copy that catches up. */
  private readonly answers: unknown[];
  private position = 0;
  private readonly unanswered = new Map<MessageId, OnResponse>();
  private onWritten: (error?: unknown) => void = NOTHING;
  private isInFirstHalf = true;
  private errors: unknown[] = [];

  /** Errors: this and all inputs throw what the host throws or reports. */
  constructor(start: HostStart, outside: Surroundings, out: Output, original?: RecordedHost) {
    this.start = start;
    this.outside = original === undefined ? outside : null;
    this.inputs = original?.inputs.slice() ?? [];
    this.answers = original?.answers.slice() ?? [];
    const host = (this.host = new Host(this.settings()));
    this.node = host['node'];
    this.carryOut = this.splitCalls();
    this.watchApplier();
    this.recordWrites();
    for (const input of this.inputs) input(this);
    this.outside = outside;
    Object.assign(host, { out });
  }

  get isStopped(): boolean {
    return this.host.status.role === 'stopped';
  }

  get lastApplied(): number {
    return this.host['applier'].position.index;
  }

  get hasReplayed(): boolean {
    return this.host['hasReplayed'];
  }

  get version(): number {
    return this.host['applier'].versions.current;
  }

  get requestTicks(): number {
    return this.host['settings'].requestTicks;
  }

  get sessions() {
    return this.host['applier'].sessions.stored();
  }

  /** The id under which the core knows the newest read. */
  get lastRead(): RequestId {
    const { reads } = this.host['requests'];
    return { client: reads['reader'], sequence: reads['lastRead'] };
  }

  copy(outside: Surroundings, out: Output): RecordedHost {
    return new RecordedHost(this.start, outside, out, this);
  }

  tick(): void {
    this.give(RecordedHost.tick);
  }

  /** `packet` is how the network has carried the message. */
  receive(message: Message, packet: Message): void {
    try {
      this.deliver(message, packet);
    } catch (error) {
      // A host may stop by its own decision before the core gets the message. `finish` throws that again.
      if (!this.isStopped || (error as Error).constructor !== Error) throw error;
    }
  }

  private deliver(message: Message, packet: Message): void {
    this.give((self) => {
      const onResponse = message.kind.endsWith('-response') && self.unanswered.get(message.id);
      if (!onResponse)
        return self.host.receive(message, (response) => self.outside?.respond(packet, response));
      self.unanswered.delete(message.id);
      onResponse(null, message);
    });
  }

  serve(packet: ClientRequest, { request, ask }: SentRequest): void {
    this.give((self) => {
      const reply = (answer: Answer | null): void => self.outside?.reply(packet, answer);
      try {
        self.host.serve(request, ask, reply);
      } catch (error) {
        // `Host` leaves it to the transport to refuse a malformed request.
        if (!(error instanceof TypeError) || self.errors.includes(error)) throw error;
        reply({ ok: false, reason: 'refused', why: error.message, isFinal: true });
      }
    });
  }

  written(error?: unknown): void {
    this.give((self) => self.onWritten(error));
  }

  replay(): void {
    this.give(({ host }) => host['replay']());
  }

  stepDown(): void {
    this.give((self) => self.host.stepDown());
  }

  /** Calls the core for a test, which can also order what no user of `Host` can, such as an election. */
  steer<Result>(call: (node: Node, out: Output) => Result): Result {
    return this.give((self) => call(self.node, self.host['out']));
  }

  /** The data of a snapshot that a test orders. It postpones the host's own. */
  snapshotData(): string {
    return this.give(({ host }) => {
      host['snapshots'].restart();
      return host['applier'].snapshot();
    });
  }

  finish(): void {
    this.give(RecordedHost.finish);
  }

  private static tick(this: void, self: RecordedHost): void {
    self.host.tick();
  }

  private static finish(this: void, self: RecordedHost): void {
    self.isInFirstHalf = false;
    self.host['jobs'].add(self.carryOut);
    self.isInFirstHalf = true;
  }

  private give<Result>(input: Input<Result>): Result {
    this.inputs.push(input);
    const result = input(this);
    if (this.errors.length > 0) throw this.errors[0];
    return result;
  }

  private ask<Answered>(question: (outside: Surroundings) => Answered): Answered {
    if (this.outside === null) return this.answers[this.position++] as Answered;
    const answer = question(this.outside);
    this.answers.push(answer);
    return answer;
  }

  private settings(): HostSettings {
    const { settings, records } = this.start;
    const { version = 1 } = settings;
    return {
      ...settings,
      random: () => this.ask((outside) => outside.random()),
      clock: () => this.ask((outside) => outside.clock()),
      onEvent: (event) => this.outside?.note(event),
      onError: (error) => this.errors.push(error),
      ...this.machinesUpTo(version),
      store: {
        read: () => records,
        write: (record, done) => {
          this.onWritten = done;
          this.outside?.write(record);
        },
      },
      bus: {
        send: (_from, _to, message, onResponse) => {
          const id = this.ask((outside) => outside.send(message));
          this.unanswered.set(id, onResponse);
          return id;
        },
        cancel: (id) => this.unanswered.delete(id),
      },
    };
  }

  private machinesUpTo(version: number): Pick<PreviousVersion, 'machine' | 'previous'> {
    const { applied, oldestVersion, edit = (apply) => apply() } = this.start;
    const call = <Result>(method: (outside: Surroundings) => Result): Result =>
      this.ask((outside) => {
        outside.calling(version);
        return method(outside);
      });
    const machine: StateMachine = {
      apply: (entry) => call((outside) => edit(() => outside.apply(entry))),
      read: (query) => call((outside) => outside.read(query)),
      rejects: (command) => call((outside) => outside.rejects(command)),
      snapshot: () => call((outside) => outside.snapshot()),
      restore: (data, position) => {
        let conversions = 0;
        while (data[conversions] === CONVERTED) conversions += 1;
        this.outside?.restore(data.slice(conversions), position, conversions);
        this.outside?.calling(version);
      },
      ...(applied && { applied }),
    };
    if (version === oldestVersion) return { machine };
    const convert = (data: string): string => `${CONVERTED}${data}`;
    return { machine, previous: { ...this.machinesUpTo(version - 1), convert } };
  }

  /** Makes each call of the host end after its first half. Returns the second. */
  private splitCalls(): () => void {
    const { host } = this;
    const [run, takeOutput] = [host['run'].bind(host), host['takeOutput'].bind(host)];
    host['run'] = (input) => {
      try {
        if (!host['isStopped']) input(this.node, host['out']);
      } catch (error) {
        run(() => {
          throw error;
        });
      }
    };
    host['takeOutput'] = () => (this.isInFirstHalf ? undefined : takeOutput());
    return () => run(NOTHING);
  }

  /** Their checksums would be a third of a copy's time. */
  private recordWrites(): void {
    const writer = this.host['writer'];
    const recordFor = writer['recordFor'].bind(writer);
    writer['recordFor'] = (batch) => this.ask(() => recordFor(batch));
  }

  private watchApplier(): void {
    const applier = this.host['applier'];
    const [apply, install] = [applier.apply.bind(applier), applier.install.bind(applier)];
    applier.apply = (entry) => {
      this.outside?.applying(entry);
      const result = apply(entry);
      this.outside?.applied(entry, result);
      return result;
    };
    // A host's first call also replays its log. Here both are one step, in which a snapshot may overtake that replay.
    const add = applier.add.bind(applier);
    applier.add = (item) => {
      const { install: snapshot } = this.host['out'];
      if (snapshot === null || item === snapshot || item.index > snapshot.index) add(item);
    };
    applier.install = (snapshot) => {
      install(snapshot);
      this.outside?.installed();
    };
  }
}
