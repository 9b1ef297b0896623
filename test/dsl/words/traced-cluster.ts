// A cluster as its trace shows it. Nothing here looks at the simulator's nodes or at the checks.

import { NOBODY, type Options } from '../../../core/index.ts';
import type { TraceEvent } from '../../../sim/index.ts';

/** Stands for a value that the trace does not determine at some moment. */
export const UNTOLD = Symbol('untold');
export type Told<T> = T | typeof UNTOLD;

export interface Members {
  readonly voters: readonly number[];
  readonly outgoing: readonly number[];
  readonly learners: readonly number[];
}

export interface TracedEntry {
  readonly index: number;
  readonly term: number;
  readonly members?: Members;
  readonly content?: string;
}

export interface TracedNode {
  readonly id: number;
  /** Its role, or why it is down. */
  readonly state: string;
  readonly isUp: boolean;
  readonly isPaused: boolean;
  /** How many recoveries there were before it joined. */
  readonly generation: number;
  readonly term: number;
  readonly vote: number;
  /** From index 1, so with the entries that a snapshot has replaced. */
  readonly entries: readonly TracedEntry[];
  readonly compacted: number;
  readonly snapshot: Told<number>;
  readonly commit: number;
  readonly applied: Told<number>;
  /** Writes that have begun, and are not durable. */
  readonly writes: number;
  /** The configuration before its first entry. That of a new member depends on the design. */
  readonly firstMembers: Told<Members>;
  readonly options: Options;
}

/** One event at a node. */
export interface TracedStep {
  readonly event: TraceEvent;
  readonly before: TracedNode;
  readonly after: TracedNode;
}

const EMPTY = {
  term: 0,
  vote: NOBODY,
  entries: [],
  compacted: 0,
  snapshot: 0,
  commit: 0,
  applied: 0,
};
const STARTED = { ...EMPTY, state: 'follower', isUp: true };

export class TracedCluster {
  /** Of the whole run, so it includes events that are yet to be replayed. */
  readonly trace: readonly TraceEvent[];
  readonly isBuiltIn: boolean;
  readonly nodes: TracedNode[];
  /** By node, all of its steps so far. */
  readonly steps: TracedStep[][];
  /** The command of each entry that changed a state machine when it was applied. */
  readonly commands = new Map<TracedEntry, string>();
  /** The configuration that the cluster began with, or that the last recovery imposed. */
  founding: TracedEntry & { readonly members: Members };
  generation = 0;
  /** By generation: the node with the highest commit index so far, as it was then. */
  readonly furthest = new Map<number, TracedNode>();
  /** How many events are replayed. */
  count = 0;
  /** Every log that a node has had, by generation and last position, which determines it (paper 5.3). */
  private readonly logs = new Map<string, readonly TracedEntry[]>();

  constructor(
    trace: readonly TraceEvent[],
    members: Members,
    options: readonly Options[],
    isBuiltIn: boolean,
  ) {
    this.isBuiltIn = isBuiltIn;
    this.trace = trace;
    this.founding = { index: 0, term: 0, members };
    this.steps = options.map(() => []);
    this.nodes = options.map((options, id) => ({
      id,
      options,
      isPaused: false,
      generation: 0,
      writes: 0,
      firstMembers: members,
      ...STARTED,
      ...(id >= members.voters.length + members.learners.length && {
        state: 'absent',
        isUp: false,
      }),
    }));
  }

  replayTo(count: number): void {
    for (; this.count < count; this.count++) {
      const event = this.trace[this.count];
      const before = this.nodes[event.node] as TracedNode | undefined;
      if (before === undefined) continue;
      const after = event.change ? { ...before, ...this.changeOf(event, before) } : before;
      this.nodes[before.id] = after;
      if (after.isUp && after.commit > (this.furthest.get(after.generation)?.commit ?? 0))
        this.furthest.set(after.generation, after);
      this.steps[before.id].push({ event, before, after });
    }
  }

  private changeOf(event: TraceEvent, node: TracedNode): Partial<TracedNode> {
    const { change } = event;
    switch (change?.kind) {
      case 'term':
        return { term: change.to, vote: change.keepsVote ? node.vote : NOBODY };
      case 'vote':
        return { vote: change.candidate };
      case 'role':
        return { state: change.to };
      case 'append': {
        const { index, term, entry, content = '' } = change;
        const members = entry === 'configuration' && { members: membersIn(content) };
        const known = this.logs.get(`${node.generation} ${index}@${term}`)?.at(-1);
        return {
          entries: this.extend(
            node,
            node.entries,
            known && !change.proposed ? known : { index, term, content, ...members },
          ),
        };
      }
      case 'truncate':
        return { entries: node.entries.slice(0, change.from - 1) };
      case 'commit':
        return { commit: change.to };
      case 'apply': {
        const command = /^applies \S+ (?!no-op$|configuration |read )(.*)/.exec(event.text)?.[1];
        if (change.outcome === 'done' && command !== undefined)
          this.commands.set(node.entries[change.index - 1], command);
        return { applied: change.index };
      }
      case 'write':
        return { writes: node.writes + 1 };
      case 'sync':
        return { writes: Math.max(0, node.writes - 1) };
      case 'install': {
        const { index, end } = change;
        const commit = Math.max(node.commit, index);
        return {
          entries: this.logTo(node, end),
          compacted: index,
          snapshot: index,
          applied: index,
          commit,
        };
      }
      case 'core':
        if (change.event.kind === 'snapshot-taken') return { snapshot: change.event.index };
        return change.event.kind === 'log-compacted' ? { compacted: change.event.index } : {};
      case 'start':
        return this.start(node, change);
      case 'stop':
        return { state: change.condition };
      case 'fault':
        return this.fault(node, change.code, event);
      default:
        return {};
    }
  }

  private start(node: TracedNode, start: Start): Partial<TracedNode> {
    const { role: state, term, votedFor: vote, commitIndex: commit, end, log } = start;
    const previous = this.trace[this.count - 1] as TraceEvent | undefined;
    const durable = /is durable, and has applied entry (\d+)/.exec(previous?.text ?? '');
    if (faultOf(this.steps[node.id].at(-1)?.event) === 'recover') {
      const last = { index: end.index - 1, term: log?.terms.at(-2)?.term ?? -1 };
      this.founding = { ...this.founding, ...end };
      const survivors = this.founding.members.voters.map((id) => this.nodes[id]);
      const source = survivors.find(
        ({ entries }) => entries.at(last.index - 1)?.term === last.term,
      );
      this.extend(node, (source ?? node).entries, this.founding);
    }
    if (this.steps[node.id].length === 0) {
      // The entries of `with logs` were never appended.
      let given: readonly TracedEntry[] = [];
      for (const [offset, term] of termsAt(start).entries())
        given =
          this.logs.get(`0 ${offset + 1}@${term}`) ??
          this.extend(node, given, { index: offset + 1, term });
    }
    // A snapshot replaces a durable state machine that is behind it.
    const kept = Number(durable?.[1]);
    const covered = typeof node.snapshot === 'number' ? node.snapshot : (log?.base ?? 0);
    const isBehind = this.isBuiltIn && kept < covered;
    const applied = durable === null || isBehind ? node.snapshot : kept;
    return {
      state,
      isUp: true,
      term,
      vote,
      commit,
      applied,
      entries: this.logTo(node, end),
      compacted: log?.base ?? 0,
    };
  }

  private fault(node: TracedNode, code: string, event: TraceEvent): Partial<TracedNode> {
    const [word, argument] = code.split(' ');
    switch (word) {
      case 'crash':
        return {
          state: 'down',
          isUp: false,
          isPaused: false,
          writes: 0,
          ...(node.writes > 0 && node.snapshot !== 0 && { snapshot: UNTOLD }),
        };
      case 'wipe':
        return { ...EMPTY, state: 'wiped' };
      case 'start':
      case 'renew':
        return { ...STARTED, generation: this.generation, firstMembers: UNTOLD };
      case 'pause':
      case 'resume':
        return { isPaused: word === 'pause' };
      case 'options':
        return { options: { ...node.options, ...(JSON.parse(argument) as Partial<Options>) } };
      case 'recover': {
        const all = this.trace.filter(
          (one) => one.tick === event.tick && one.line === event.line && faultOf(one) === code,
        );
        if (all[0] === event) this.generation += 1;
        const voters = all.map((one) => one.node).sort((a, b) => a - b);
        this.founding = { ...this.founding, members: { voters, outgoing: [], learners: [] } };
        return { generation: this.generation, snapshot: UNTOLD };
      }
      default:
        return {};
    }
  }

  private extend(
    { generation }: TracedNode,
    log: readonly TracedEntry[],
    entry: TracedEntry,
  ): readonly TracedEntry[] {
    const longer = [...log.slice(0, entry.index - 1), entry];
    this.logs.set(`${generation} ${entry.index}@${entry.term}`, longer);
    return longer;
  }

  private logTo(node: TracedNode, { index, term }: TracedEntry): readonly TracedEntry[] {
    for (let { generation } = node; generation >= 0; generation--) {
      const log = this.logs.get(`${generation} ${index}@${term}`);
      if (log !== undefined) return log;
    }
    return node.entries.slice(0, index);
  }
}

export type Start = Extract<NonNullable<TraceEvent['change']>, { kind: 'start' }>;

/** The terms of the entries that a node starts with. */
export function termsAt({ log }: Start): number[] {
  const terms: number[] = [];
  for (const { index, term } of log?.terms ?? []) while (terms.length < index) terms.push(term);
  return terms.slice(log?.base);
}

/** The first word of a fault's code; empty for other events. */
export function faultOf(event: TraceEvent | undefined): string {
  return event?.change?.kind === 'fault' ? event.change.code.split(' ')[0] : '';
}

/** Reads `configuration {0 1} to {0 2} with learners 3 4`. */
function membersIn(text: string): Members {
  const [, outgoing = '', voters = '', learners = ''] =
    /(?:\{(.*)\} to )?\{(.*)\}(.*)/.exec(text) ?? [];
  const ids = (list: string): number[] => (list.match(/\d+/g) ?? []).map(Number);
  return { voters: ids(voters), outgoing: ids(outgoing), learners: ids(learners) };
}
