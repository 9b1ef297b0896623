// Correct libraries with habits that the small Raft of tools/designs lacks. Each changes the calls and
// answers of one node on their way.

import type { AdapterOutput, Call, HelloAnswer, TickAnswer } from '../../sim/protocol/index.ts';
import type { AdapterEntry, AdapterMessage, Members } from '../../sim/protocol/messages.ts';
import { type Answerer, createAdapter, type Switch } from '../../tools/designs/raft/index.ts';
import { withoutConfiguration } from '../protocol/mistakes.ts';

type NodeAnswerer = (call: Call) => AdapterOutput;
type Write = NonNullable<AdapterOutput['write']>;

/** Wraps the calls to one node, again at each start. Ticks come one at a time. */
export type Habit = (inner: NodeAnswerer, start: Call<'start'>) => NodeAnswerer;

export function libraryWith(
  habits: readonly Habit[],
  switches: readonly Switch[] = [],
  hello: Partial<HelloAnswer> = {},
): Answerer {
  // A habit changes the entries that a node reports, and not the configuration that it uses.
  const answer = withoutConfiguration(createAdapter(switches, '1')) as Answerer;
  const nodes = new Map<number, NodeAnswerer>();
  const plain: NodeAnswerer = (call) => {
    const answered = answer(call);
    if (call.call !== 'tick') return answered as AdapterOutput;
    const { node: _, ...output } = (answered as TickAnswer).outputs?.at(0) ?? { node: 0 };
    return output;
  };
  return (call) => {
    if (call.call === 'hello') return { ...(answer(call) as HelloAnswer), failOn: 'act', ...hello };
    if (call.call === 'stop') return answer(call);
    if (call.call === 'start') {
      const node = habits.reduce((inner, habit) => habit(inner, call), plain);
      nodes.set(call.node, node);
    }
    if (call.call !== 'tick') return nodes.get(call.node)!(call);
    for (let ticks = 1; ; ticks++) {
      const outputs = call.nodes
        .map((node) => ({ node, ...nodes.get(node)!({ call: 'tick', nodes: [node], count: 1 }) }))
        .filter((output) => Object.keys(output).length > 1);
      if (outputs.length > 0 || ticks === call.count) return { ticks, outputs };
    }
  };
}

/** Changes each output. */
export function changing(change: (output: AdapterOutput, call: Call) => void): Habit {
  return (inner) => (call) => {
    const output = inner(call);
    change(output, call);
    return output;
  };
}

function send(output: AdapterOutput, messages: readonly AdapterMessage[]): void {
  if (messages.length > 0) output.messages = [...(output.messages ?? []), ...messages];
}

/** A new leader appends the configuration again, in place of a no-op. */
export const repeatsMembers: Habit = (inner, start) => {
  let known: Pick<AdapterEntry, 'index' | 'members'>[] = [{ index: 0, members: start.members }];
  const shown = (entry: AdapterEntry): AdapterEntry => {
    if (entry.kind !== 'no-op') return entry;
    const members = known.findLast((one) => one.members && one.index < entry.index)!.members!;
    return { ...entry, kind: 'configuration', data: 'again', members };
  };
  const own = (entry: AdapterEntry): AdapterEntry =>
    entry.data === 'again' ? { index: entry.index, term: entry.term, kind: 'no-op' } : entry;
  known.push(...start.entries);
  return (call) => {
    const output = inner(
      call.call === 'start' ? { ...call, entries: call.entries.map(own) } : call,
    );
    const { write, committed } = output;
    if (write?.snapshot) known = [write.snapshot];
    if (write?.entries?.length) {
      const [{ index: from }] = write.entries;
      known = [...known.filter(({ index }) => index < from), ...write.entries];
      write.entries = write.entries.map(shown);
    }
    if (committed) output.committed = committed.map(shown);
    return output;
  };
};

/**
 * The log changes in memory first, and a thread writes one change at a time. It stores a received
 * snapshot, and resets the log in a second write.
 */
export const hasDiskThread: Habit = (inner, { snapshot: first, entries, term, vote }) => {
  const queue: { write: Write; waiting: AdapterMessage[]; isAwaited: boolean }[] = [];
  let stored = { term, vote };
  let isWriting = false;
  const enqueue = (write: Write, isAwaited = false): void =>
    void queue.push({ write: { ...stored, ...write, diskOnly: true }, waiting: [], isAwaited });
  const reset = (index: number): void => enqueue({ truncate: index + 1, compact: index });
  const isStale = first !== undefined && entries.some(({ index }) => index <= first.index);
  if (first !== undefined && (isStale || entries.length === 0)) reset(first.index);
  return (call) => {
    const done = call.call === 'written' && isWriting ? queue.shift() : undefined;
    const passed = call.call === 'start' && isStale ? { ...call, entries: [] } : call;
    const {
      write,
      messagesAfterWrite = [],
      ...rest
    } = done?.isAwaited === false ? {} : inner(passed);
    const output: AdapterOutput = rest;
    if (done !== undefined) isWriting = false;
    send(output, done?.waiting ?? []);
    if (output.status) stored = { term: output.status.term, vote: output.status.vote };
    if (write !== undefined) {
      const { snapshot, keepsLog, ...others } = write;
      const { term: _term, vote: _vote, state: _state, ...change } = write;
      output.memory = [change];
      if (snapshot) enqueue({ snapshot, keepsLog: true });
      if (snapshot && !keepsLog) reset(snapshot.index);
      enqueue(others, true);
    }
    if (queue.length === 0) send(output, messagesAfterWrite);
    else queue.at(-1)!.waiting.push(...messagesAfterWrite);
    if (!isWriting && queue.length > 0) [output.write, isWriting] = [queue[0].write, true];
    return output;
  };
};

/** A node stores the snapshots that this leader sends, and never loads them. */
export function onlyStoresSnapshotsOf(leader: number): Habit {
  let offered: Write['snapshot'];
  return (inner, { id }) => {
    let isStoring = false;
    return (call) => {
      if (call.call === 'snapshot' && id === leader) offered = call.snapshot;
      if (call.call === 'written' && isStoring) return ((isStoring = false), {});
      const body = call.call === 'step' ? JSON.stringify(call.body) : '';
      if (!body.includes('snapshot-request') || !body.includes(`"from":${leader}`))
        return inner(call);
      isStoring = true;
      return { write: { snapshot: offered!, keepsLog: true, diskOnly: true } };
    };
  };
}

/** With `members-on-apply`: a node stores each configuration that it applies, and starts with that. */
export const storesMembers: Habit = (inner, start) => {
  const pack = (entry: AdapterEntry): AdapterEntry =>
    entry.members ? { ...entry, data: JSON.stringify(entry) } : entry;
  const unpack = (entry: AdapterEntry): AdapterEntry =>
    entry.kind === 'configuration' ? (JSON.parse(entry.data!) as AdapterEntry) : entry;
  // It has no stored commit index, so it applies nothing again until it learns of a new one.
  let held: AdapterEntry[] = [];
  return (call) => {
    const output = inner(
      call.call === 'start' ? { ...call, entries: call.entries.map(unpack) } : call,
    );
    const { write, status } = output;
    if (write?.entries) write.entries = write.entries.map(pack);
    held.push(...(output.committed ?? []).map(pack));
    delete output.committed;
    const last = held.findLast(({ members }) => members);
    if (call.call === 'start' && last)
      output.storedMembers = { index: last.index, members: last.members! };
    if (status && status.commit <= start.commit) status.commit = 0;
    if ((held.at(-1)?.index ?? 0) > start.commit) [output.committed, held] = [held, []];
    return output;
  };
};

/** A leader adds a node only once that has accepted an invitation, and gives up after a while. */
export const invitesFirst: Habit = (inner, { id, members: first, options }) => {
  const idsOf = ({ voters, learners = [] }: Members): number[] => [...voters, ...learners];
  const other = (to: number, name: string): AdapterMessage => {
    return { kind: 'other', term: 0, to, name, body: `${name} ${id}` };
  };
  let members = first;
  let leads = false;
  let open: { call: Call<'change'>; absent: number[]; ticks: number } | undefined;
  const end = (output: AdapterOutput, why: string | undefined): AdapterOutput => {
    const request = open?.call.request ?? '';
    open = undefined;
    return why === undefined ? output : { ...output, failed: [{ call: 'change', request, why }] };
  };
  const answer: NodeAnswerer = (call) => {
    const [name, from] =
      call.call === 'step' && typeof call.body === 'string' ? call.body.split(' ') : [];
    if (name === 'invite') return { messages: [other(Number(from), 'accept')] };
    if (name === 'accept') {
      if (open === undefined) return {};
      open.absent = open.absent.filter((one) => one !== Number(from));
      if (open.absent.length > 0) return {};
      const { refused, ...output } = inner(open.call);
      return end(output, refused);
    }
    if (call.call === 'change' && leads) {
      if (open !== undefined) return { refused: 'a node is being invited' };
      const absent = idsOf(call.members).filter((one) => !idsOf(members).includes(one));
      if (absent.length === 0) return inner(call);
      open = { call, absent, ticks: 3 * options.electionTimeoutTicksMin };
      return { messages: absent.map((to) => other(to, 'invite')) };
    }
    const output = inner(call);
    if (call.call !== 'tick' || open === undefined) return output;
    if (--open.ticks === 0) return end(output, 'a new node has not answered');
    send(
      output,
      open.absent.map((to) => other(to, 'invite')),
    );
    return output;
  };
  return (call) => {
    const output = answer(call);
    if (output.status) leads = output.status.role === 'leader';
    members = output.committed?.findLast((entry) => entry.members)?.members ?? members;
    return output;
  };
};
