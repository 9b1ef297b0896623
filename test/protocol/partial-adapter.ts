// The built-in Raft behind an adapter that reports less. Without `writes`, its disk is one opaque text, and it
// takes snapshots by itself, which hold the list of the commands that it has applied.

import * as cleanCore from '../../core/index.ts';
import { type AdapterReport, reportRequiredFor } from '../../sim/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import type {
  AdapterEntry,
  AdapterMessage,
  AdapterOutput,
  AdapterSnapshot,
  Call,
  HelloAnswer,
  TickAnswer,
} from '../../sim/protocol/messages.ts';
import { answerer } from './core-adapter.ts';

/** Entries between two snapshots. */
const SNAPSHOT_EVERY = 6;

type Answerer = (call: Call) => unknown;

interface Disk {
  term: number;
  vote: number;
  entries: AdapterEntry[];
  snapshot?: AdapterSnapshot;
  state?: string;
}

interface Choices {
  readonly core?: typeof cleanCore;
  /** Without it, reads go through the log. */
  readonly hasReads?: boolean;
}

export function partialAdapter(reports: readonly AdapterReport[], choices: Choices = {}): Adapter {
  return new Adapter(() => connectionTo(() => partialAnswerer(reports, choices)));
}

export function partialAnswerer(
  reports: readonly AdapterReport[],
  { core = cleanCore, hasReads = false }: Choices = {},
): Answerer {
  const whole = answerer(core, undefined, reports.includes('writes'));
  const boxes = new Map<number, Box>();
  const reduce = (node: number, output: AdapterOutput): AdapterOutput =>
    reduced(boxes.get(node)?.take(output) ?? output, reports);
  return (call) => {
    if (call.call === 'hello') return helloOf(whole(call) as HelloAnswer, reports, hasReads);
    if (call.call === 'tick') {
      const { ticks, outputs = [] } = whole(call) as TickAnswer;
      return {
        ticks,
        outputs: outputs.map(({ node, ...rest }) => ({ node, ...reduce(node, rest) })),
      };
    }
    if (call.call === 'stop') boxes.delete(call.node);
    if (call.call !== 'start' || reports.includes('writes'))
      return reduce(call.node, whole(call) as AdapterOutput);
    const box = new Box(whole, call);
    boxes.set(call.node, box);
    return reduced(box.start(), reports);
  };
}

function helloOf(
  hello: HelloAnswer,
  reports: readonly AdapterReport[],
  hasReads: boolean,
): HelloAnswer {
  const hasLog = reports.includes('writes');
  const can = hello.can.filter((name) => {
    const needed = reportRequiredFor(name);
    return (
      name !== 'reported-configuration' &&
      (needed === undefined || reports.includes(needed)) &&
      (hasLog || hasReads || !name.endsWith('reads'))
    );
  });
  const options = hello.options.filter(
    (name) => can.includes('reads') || !name.startsWith('lease'),
  );
  const contract = hasLog ? hello.contract! : { applies: 'during-write' as const };
  return {
    ...hello,
    reports: [...reports],
    failOn: 'convention',
    can,
    options,
    contract,
  };
}

function reduced(output: AdapterOutput, reports: readonly AdapterReport[]): AdapterOutput {
  if (output.status !== undefined) {
    const { members: _members, ...status } = output.status;
    output.status = status;
  }
  const { status, transferAborted, ...rest } = output;
  const all: AdapterOutput =
    reports.includes('status') || (status ?? transferAborted) === undefined ? output : rest;
  const opaque = ({ to, body }: AdapterMessage): AdapterMessage => ({
    kind: 'other',
    term: 0,
    to,
    body,
  });
  if (reports.includes('messages')) return all;
  if (all.messages !== undefined) all.messages = all.messages.map(opaque);
  if (all.messagesAfterWrite !== undefined)
    all.messagesAfterWrite = all.messagesAfterWrite.map(opaque);
  return all;
}

/** The storage and the state machine of one node. */
class Box {
  private readonly whole: Answerer;
  private readonly call: Call<'start'>;
  private readonly disk: Disk;
  private commands: string[] = [];
  /** Confirmed reads whose index is not applied yet. */
  private reads: NonNullable<AdapterOutput['reads']> = [];
  private last = { index: 0, term: 0 };

  constructor(whole: Answerer, call: Call<'start'>) {
    this.whole = whole;
    this.call = call;
    this.disk =
      call.state === undefined
        ? { term: 0, vote: -1, entries: [] }
        : (JSON.parse(call.state) as Disk);
  }

  start(): AdapterOutput {
    const call: Call<'start'> = { ...this.call };
    delete call.state;
    const { snapshot } = this.disk;
    const restored = snapshot && { restored: this.load(snapshot) };
    return { ...restored, ...this.take(this.whole({ ...call, ...this.disk }) as AdapterOutput) };
  }

  take({ write, committed = [], reads = [], ...rest }: AdapterOutput): AdapterOutput {
    const output: AdapterOutput = rest;
    if (rest.status !== undefined)
      Object.assign(this.disk, { term: rest.status.term, vote: rest.status.vote });
    if (write !== undefined) output.write = { state: this.store(write) };
    if (write?.snapshot !== undefined) output.restored = this.load(write.snapshot);
    const applied = committed.flatMap(({ kind, data }) => (kind === undefined ? data! : []));
    if (applied.length > 0) output.applied = applied;
    this.commands.push(...applied);
    this.last = committed.at(-1) ?? this.last;
    if (reads.length + this.reads.length > 0) {
      const waiting = [...this.reads, ...reads];
      output.reads = waiting.filter(({ index }) => index <= this.last.index);
      this.reads = waiting.filter(({ index }) => index > this.last.index);
    }
    // An answer has room for one write.
    const chore = write === undefined && rest.stopped === undefined ? this.chore() : undefined;
    const done = chore === undefined ? {} : (this.whole(chore) as AdapterOutput);
    if (done.stopped !== undefined) return done;
    if (done.write !== undefined) output.write = { state: this.store(done.write) };
    if (done.messages !== undefined)
      output.messages = [...(output.messages ?? []), ...done.messages];
    return output;
  }

  /** The snapshot or the compaction that is due. */
  private chore(): Call | undefined {
    const { node, members } = this.call;
    const { index, term } = this.last;
    const covered = this.disk.snapshot?.index ?? 0;
    if ((this.disk.entries.at(0)?.index ?? Infinity) <= covered)
      return { call: 'compact', node, index: covered };
    if (index < covered + SNAPSHOT_EVERY) return undefined;
    return {
      call: 'snapshot',
      node,
      snapshot: { index, term, members, data: JSON.stringify(this.commands) },
    };
  }

  private store({
    snapshot,
    taken,
    keepsLog,
    truncate,
    entries = [],
    compact = 0,
    state,
  }: NonNullable<AdapterOutput['write']>): string {
    const { disk } = this;
    const newest = snapshot ?? taken;
    if (newest !== undefined) disk.snapshot = newest;
    if (snapshot !== undefined && keepsLog !== true) disk.entries = [];
    const kept = disk.entries.filter(({ index }) => index < (truncate ?? Infinity));
    disk.entries = [...kept, ...entries].filter(({ index }) => index > compact);
    if (state !== undefined) disk.state = state;
    // Most of a disk stays as it is, and writing all of it out again would take most of a run.
    const log = disk.entries.reduce((text, entry) => `${text}${text && ','}${textOf(entry)}`, '');
    const head = disk.snapshot === undefined ? '' : `"snapshot":${textOf(disk.snapshot)},`;
    const tail = JSON.stringify({ term: disk.term, vote: disk.vote, state: disk.state }).slice(1);
    return `{${head}"entries":[${log}],${tail}`;
  }

  private load({ index, term, data }: AdapterSnapshot): string[] {
    this.commands = JSON.parse(data) as string[];
    this.last = { index, term };
    return [...this.commands];
  }
}

const TEXTS = new WeakMap<object, string>();

function textOf(part: object): string {
  const text = TEXTS.get(part) ?? JSON.stringify(part);
  TEXTS.set(part, text);
  return text;
}
