// Hosts in one process, driven only through their public calls. Records and messages pass through JSON.

import seedrandom from 'seedrandom';
import type { Answer, Ask } from '../../core/client/index.ts';
import {
  FIRST_RECORD,
  Host,
  type HostSettings,
  type StateMachine,
  type StoredRecord,
} from '../../core/host/index.ts';
import { type Entry, type Message, NO_REQUEST } from '../../core/index.ts';

export const copyOf = <Value>(value: Value): Value => JSON.parse(JSON.stringify(value)) as Value;
export const command = (text: string): Ask => ({ kind: 'command', command: text });
export const READ: Ask = { kind: 'read', query: '', manner: 'index' };

/** Appends each command to a list, and answers with its place there, from 1. */
export class List implements StateMachine {
  items: string[] = [];
  applied?: { index: number; term: number };

  constructor(isDurable = false) {
    if (isDurable) this.applied = { index: 0, term: 0 };
  }

  apply({ command: text, index, term }: Entry) {
    if (this.applied) this.applied = { index, term };
    return { outcome: 'done', value: `${this.items.push(text)}` } as const;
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
  /** Other messages are lost, and other disks stall. */
  passes: (message: Message) => boolean = () => true;
  syncs: (id: number) => boolean = () => true;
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
    this.hosts[id] = new Host({
      id,
      founders: [0, 1, 2],
      random: this.random,
      machine: this.machines[id],
      store: {
        read: () => copyOf(disk),
        write: (record, done) => {
          this.writes[id] = () => {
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
      for (const { message, deliver } of this.wire.splice(0)) if (this.passes(message)) deliver();
      this.writes.forEach((write, id) => this.syncs(id) && write?.());
      this.hosts.forEach((host) => host.tick());
    }
    return this;
  }

  isolate(id: number): void {
    this.passes = ({ from, to }) => from !== id && to !== id;
  }

  /** The list that gets the answers. */
  send(ask: Ask, request = NO_REQUEST, to = this.leader): (Answer | null)[] {
    const answers: (Answer | null)[] = [];
    this.hosts[to].serve(request, ask, (answer) => answers.push(answer));
    return answers;
  }

  ask(...parameters: Parameters<Hosts['send']>): Answer | null {
    const answers = this.send(...parameters);
    while (answers.length === 0) this.tick();
    return answers[0];
  }

  private post(message: Message, take: (copy: Message) => void): void {
    this.wire.push({ message, deliver: () => take(copyOf(message)) });
  }
}
