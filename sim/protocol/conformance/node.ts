// What the host of a conformance check keeps of one node: its disk, its state machine, and what it reported.

import type {
  AdapterEntry,
  AdapterMessage,
  AdapterOutput,
  AdapterSnapshot,
  Call,
  Members,
  Status,
} from '../messages.ts';

export type Write = NonNullable<AdapterOutput['write']>;

/** What a disk holds. */
export interface StoredState {
  readonly term: number;
  readonly vote: number;
  readonly commit: number;
  readonly snapshot: AdapterSnapshot | null;
  readonly entries: readonly AdapterEntry[];
  readonly state: string | null;
}

export const EMPTY_DISK: StoredState = {
  term: 0,
  vote: -1,
  commit: 0,
  snapshot: null,
  entries: [],
  state: null,
};

/** The prefix of commands that only serve to find the leader. The state machine ignores them. */
export const PROBE_COMMAND_PREFIX = '9.';

/** A write that is not durable yet, and what waits for it. */
interface PendingWrite {
  readonly write: Write;
  /** The node's status when the write began, which supplies the commit index and the default term and vote. */
  readonly stored: Status;
  readonly messages: AdapterMessage[];
  readonly outputs: AdapterOutput[];
  status?: Status;
}

export class ConformanceNode {
  readonly id: number;
  readonly number: number;
  status: Status = { role: 'follower', term: 0, vote: -1, leader: -1, commit: 0 };
  disk: StoredState;
  /** The pending writes, oldest first. */
  readonly writes: PendingWrite[] = [];
  /** All answers of the node, beginning with the answer to `start`. */
  readonly answers: AdapterOutput[] = [];
  /** The name of the call for each item of `answers`. */
  readonly calls: Call['call'][] = [];
  /** The durable term and vote after each write since the node started. */
  readonly votes: Pick<StoredState, 'term' | 'vote'>[] = [];
  /** The durable log right after the node started. */
  firstLog: readonly AdapterEntry[] = [];
  /** The leader-finding commands that the node has applied. */
  readonly probes = new Set<string>();
  /** The committed entries that the node has applied since it started. */
  readonly applied: AdapterEntry[] = [];
  /** The node's state machine: all commands, in order, up to the entry `last`. */
  commands: readonly string[] = [];
  last = { index: 0, term: 0 };
  /** The last configuration that the node has applied. */
  members: Members | undefined;
  /** The node's ticks since it last heard from a leader. */
  silence = 0;
  private readonly commandsIn: (snapshot: AdapterSnapshot) => readonly string[];

  constructor(
    id: number,
    number: number,
    disk: StoredState,
    commandsIn: (snapshot: AdapterSnapshot) => readonly string[],
  ) {
    this.commandsIn = commandsIn;
    this.id = id;
    this.number = number;
    this.disk = disk;
    if (disk.snapshot !== null) this.restore(disk.snapshot);
  }

  get reads(): NonNullable<AdapterOutput['reads']> {
    return this.answers.flatMap(({ reads = [] }) => reads);
  }

  /** The reason with which the node has listed a request in `failed`, if it has. */
  lateRefusalOf(name: string): string | undefined {
    return this.answers.flatMap(({ failed = [] }) => failed).find(({ request }) => request === name)
      ?.why;
  }

  /** Processes an answer of the node. Returns the messages that need not wait for a write. */
  take(output: AdapterOutput, call: Call['call']): readonly AdapterMessage[] {
    const { status, statusAfterWrite, write, messages = [], messagesAfterWrite = [] } = output;
    this.answers.push(output);
    this.calls.push(call);
    if (status !== undefined) this.status = status;
    const awaited = this.writes.findLast((pending) => pending.status !== undefined)?.status;
    if (write !== undefined) {
      const { term, vote } = statusAfterWrite ?? awaited ?? this.status;
      const stored = { ...this.status, term, vote };
      this.writes.push({ write, stored, messages: [], outputs: [] });
    }
    const changes = [...(output.memory ?? []), ...(write && !write.diskOnly ? [write] : [])];
    const loaded = changes.findLast(({ snapshot }) => snapshot !== undefined)?.snapshot;
    if (loaded !== undefined) this.restore(loaded);
    const covered = loaded?.index ?? 0;
    const committed = (output.committed ?? []).filter(({ index }) => index > covered);
    const applies = { ...output, committed };
    const pending = this.writes.at(-1);
    if (pending === undefined) {
      this.status = statusAfterWrite ?? this.status;
      this.apply(applies);
      return [...messages, ...messagesAfterWrite];
    }
    if (statusAfterWrite !== undefined) pending.status = statusAfterWrite;
    if ((statusAfterWrite ?? awaited) === undefined) this.apply(applies);
    else pending.outputs.push(applies);
    pending.messages.push(...messagesAfterWrite);
    return messages;
  }

  /** Makes the oldest write durable. Returns the messages that have waited for it. */
  finishWrite(): readonly AdapterMessage[] {
    const [{ write, stored, messages, outputs, status }] = this.writes.splice(0, 1);
    this.disk = diskAfter(this.disk, write, stored);
    this.votes.push(this.disk);
    this.status = status ?? this.status;
    for (const output of outputs) this.apply(output);
    return messages;
  }

  private apply({ restored, applied = [], committed = [] }: AdapterOutput): void {
    if (restored !== undefined) this.commands = [];
    for (const data of [...(restored ?? []), ...applied]) this.carryOut(data);
    for (const entry of committed) {
      const { index, term, kind, data = '', members } = entry;
      this.applied.push(entry);
      this.last = { index, term };
      this.members = members ?? this.members;
      if (kind === undefined) this.carryOut(data);
    }
  }

  private carryOut(data: string): void {
    if (data.startsWith(PROBE_COMMAND_PREFIX)) this.probes.add(data);
    else this.commands = [...this.commands, data];
  }

  private restore(snapshot: AdapterSnapshot): void {
    const { index, term, members } = snapshot;
    this.commands = this.commandsIn(snapshot);
    this.last = { index, term };
    this.members = members;
  }
}

/** What a disk holds once a write is durable. */
export function diskAfter(
  disk: StoredState,
  write: Write,
  status: Pick<Status, 'term' | 'vote' | 'commit'>,
): StoredState {
  const { entries = [], keepsLog = false, truncate = Infinity, compact = 0 } = write;
  const end = Math.min(truncate, entries.at(0)?.index ?? Infinity);
  const kept = write.snapshot === undefined || keepsLog ? disk.entries : [];
  const log = [...kept.filter(({ index }) => index < end), ...entries];
  const snapshot = write.taken ?? write.snapshot ?? disk.snapshot;
  return {
    term: write.term ?? status.term,
    vote: write.vote ?? status.vote,
    commit: Math.max(snapshot?.index ?? 0, Math.min(status.commit, log.at(-1)?.index ?? 0)),
    snapshot,
    entries: log.filter(({ index }) => index > compact),
    state: write.state ?? disk.state,
  };
}

/** Where the log on a disk ends. */
export function storedLogEnd({ entries, snapshot }: StoredState): { index: number; term: number } {
  return entries.at(-1) ?? snapshot ?? { index: 0, term: 0 };
}
