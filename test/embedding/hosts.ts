// Hosts in one process, driven only through their public calls. Records and messages pass through JSON.

import seedrandom from 'seedrandom';
import {
  type Answer,
  type Ask,
  type Outcome,
  type SessionAsk,
  SessionClient,
  type SessionOutbox,
} from '../../core/client/index.ts';
import {
  FIRST_RECORD,
  Host,
  type HostSettings,
  type StateMachine,
  type StoredRecord,
} from '../../core/host/index.ts';
import { type CoreEvent, type Entry, type Message, NO_REQUEST } from '../../core/index.ts';

export const copyOf = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value)) as Value;
export const command = (text: string): Ask => ({ kind: 'command', command: text });
export const READ: Ask = { kind: 'read', query: '', manner: 'index' };

/** Appends each command to a list, and answers with its place there, from 1. `large9` pads that to 9 characters. */
export class List implements StateMachine {
  items: string[] = [];
  applied?: { index: number; term: number };

  constructor(isDurable = false) {
    if (isDurable) this.applied = { index: 0, term: 0 };
  }

  apply({ command: text, index, term }: Entry) {
    if (this.applied) this.applied = { index, term };
    const size = Number(/^large(\d+)/.exec(text)?.[1] ?? 0);
    return { outcome: 'done', value: `${this.items.push(text)}`.padEnd(size) } as const;
  }

  read = (): string => this.items.join(' ');
  snapshot = (): string => JSON.stringify(this.items, null, 1);

  restore(data: string, position: { index: number; term: number }): void {
    if (this.applied) this.applied = position;
    this.items = JSON.parse(data) as string[];
  }
}

export class Hosts {
  readonly hosts: Host[] = [];
  readonly disks: StoredRecord[][] = [];
  readonly machines: List[] = [];
  /** By node: completes the write in progress. */
  readonly writes: ((() => void) | undefined)[] = [];
  readonly cancelled: number[] = [];
  readonly random: () => number;
  wire: { message: Message; deliver: () => void }[] = [];
  sent = 0;
  now = 0;
  /** Other messages are lost, and other disks stall. */
  passes: (message: Message) => boolean = () => true;
  syncs: (id: number) => boolean = () => true;
  /** How much longer than usual a write takes. */
  writeTicks: (record: StoredRecord, id: number) => number = () => 0;
  readonly events: (CoreEvent & { id: number; at: number })[] = [];
  /** By node: the code of its next start, if that is not today's. */
  readonly releases: (typeof Host | undefined)[] = [];
  private readonly settings: Partial<HostSettings>;

  constructor(settings: Partial<HostSettings> = {}, durable: number[] = [], seed = 1) {
    this.settings = settings;
    this.random = seedrandom(`${seed}`);
    for (const id of durable) this.machines[id] = new List(true);
    for (const id of settings.founders ?? [0, 1, 2]) this.start(id);
  }

  get leader(): number {
    const leaders = this.hosts.map(({ status }) => status).filter(({ role }) => role === 'leader');
    return leaders.sort((a, b) => b.term - a.term).at(0)?.id ?? -1;
  }

  /** Starts a node, after a crash if it is running. */
  start(id: number, more: Partial<HostSettings> = {}): void {
    this.hosts.at(id)?.stop();
    this.writes[id] = undefined;
    const disk = (this.disks[id] ??= [FIRST_RECORD]);
    if (this.machines.at(id)?.applied === undefined) this.machines[id] = new List();
    this.hosts[id] = new (this.releases[id] ?? Host)({
      id,
      founders: [0, 1, 2],
      random: this.random,
      onEvent: (event) => this.events.push({ ...event, id, at: this.now }),
      machine: this.machines[id],
      store: {
        read: () => copyOf(disk),
        write: (record, done) => {
          const due = this.now + this.writeTicks(record, id);
          this.writes[id] = () => {
            if (this.now < due) return;
            this.writes[id] = undefined;
            if (record.kind === 'checkpoint') disk.length = 0;
            disk.push(copyOf(record));
            done();
          };
        },
      },
      bus: {
        send: (_from, to, message, onResponse) => {
          const sender = this.hosts[id];
          const respond = (response: Message): void =>
            this.post(response, (copy) => {
              if (this.hosts[id] === sender) onResponse(null, copy);
              else this.hosts[id].receive(copy, () => undefined);
            });
          this.post(message, (copy) => this.hosts.at(to)?.receive(copy, respond));
          return ++this.sent;
        },
        cancel: (sent) => this.cancelled.push(sent),
      },
      ...this.settings,
      ...more,
    });
  }

  /** A message and a write each take one tick. */
  tick(count = 1): this {
    for (let ticks = 0; ticks < count; ticks++) {
      this.now += 1;
      for (const { message, deliver } of this.wire.splice(0)) if (this.passes(message)) deliver();
      this.writes.forEach((write, id) => this.syncs(id) && write?.());
      this.hosts.forEach((host) => host.tick());
    }
    return this;
  }

  count(kind: CoreEvent['kind'], id?: number): number {
    return this.events.filter((event) => event.kind === kind && event.id === (id ?? event.id))
      .length;
  }

  /** Transfers the leadership. */
  elect(id: number): this {
    for (let tries = 0; this.leader !== id; tries++) {
      if (tries === 20) throw new Error(`n${id} is not elected`);
      if (this.leader >= 0) this.send({ kind: 'transfer', target: id });
      this.tick(8);
    }
    return this;
  }

  isolate(id: number): void {
    this.passes = ({ from, to }) => from !== id && to !== id;
  }

  /** The list that gets the answers. */
  send(ask: Ask | SessionAsk, request = NO_REQUEST, to = this.leader): (Answer | null)[] {
    const answers: (Answer | null)[] = [];
    this.hosts[to].serve(request, ask, (answer) => answers.push(answer));
    return answers;
  }

  ask(...parameters: Parameters<Hosts['send']>): Answer | null {
    const answers = this.send(...parameters);
    while (answers.length === 0) this.tick();
    return answers[0];
  }

  /** A client with an issued session. `run` carries out one operation. */
  client(patience = { timeout: 300, retry: 20, pause: 2 }, client = new SessionClient()) {
    const inbox: ((out: SessionOutbox) => void)[] = [];
    const outcomes: Outcome[] = [];
    const nodes = [0, 1, 2].filter((id) => id in this.hosts);
    const driver = {
      client,
      outcomes,
      /** The delivery of each request so far, to repeat it. */
      sent: [] as (() => void)[],
      hears: true,
      /** The cluster that gets its requests. */
      cluster: this as Hosts,
      submit: (ask: Ask) => client.submit({ ask, to: null, redirects: true }, this.now),
      step: (): void => {
        const out: SessionOutbox = { requests: [], ended: [] };
        for (const take of inbox.splice(0)) if (driver.hears) take(out);
        client.advance(this.now, nodes, patience, out);
        outcomes.push(...out.ended.map(({ outcome }) => outcome));
        for (const { to, request, ask } of copyOf(out.requests)) {
          const deliver = (): void =>
            driver.cluster.hosts[to].serve(request, ask, (answer) => {
              if (answer === null) return;
              inbox.push((own) =>
                client.receive(to, request, answer, this.now, nodes, patience, own),
              );
            });
          driver.sent.push(deliver);
          deliver();
        }
      },
      finish: (): Outcome => {
        const { length } = outcomes;
        for (driver.step(); outcomes.length === length; driver.step()) {
          this.tick();
          if (driver.cluster !== this) driver.cluster.tick();
        }
        return outcomes[length];
      },
      run: (ask: Ask): Outcome => (driver.submit(ask), driver.finish()),
    };
    return driver;
  }

  private post(message: Message, take: (copy: Message) => void): void {
    this.wire.push({ message, deliver: () => take(copyOf(message)) });
  }
}
