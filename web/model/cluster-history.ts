// Follows the state of nodes and links through a trace. It reads only events, so it works for any
// implementation and for trace files.

import type { Configuration, CoreEvent } from '../../core/index.ts';
import { isClient, type Packet, type TraceChange, type TraceEvent } from '../../sim/index.ts';
import { printable } from '../../view/index.ts';
import { LANES_MAX, linkKey, type LogEntry, type NodeState } from './timeline.ts';

type Change<Kind> = Extract<TraceChange, { kind: Kind }>;
type Update = Partial<NodeState> | undefined;

const ABSENT: NodeState = {
  row: -1,
  state: 'absent',
  isPaused: false,
  term: 0,
  vote: -1,
  ballots: [],
  commit: 0,
  base: 0,
  head: -1,
  members: null,
  view: '',
};

/** The most entries that are drawn of those that a node starts with. */
const RESTORED_MAX = 100_000;

export class ClusterHistory {
  readonly lanes: { states: NodeState[]; lost: Map<number, { row: number; term: number }[]> }[] =
    [];
  readonly entries: LogEntry[] = [];
  readonly cuts = [{ row: -1, links: new Set<number>() }];
  /** The number of nodes so far, with or without a lane. */
  nodes = 0;
  private row = -1;

  constructor(nodes: number, members: Configuration | null) {
    this.grow(nodes, { ...ABSENT, state: 'follower', members });
  }

  /** Applies the next event. With row -1, the state before it is forgotten. */
  take({ node: id, kind, change, message, text, said }: TraceEvent, row: number): void {
    this.row = row;
    if (change?.kind === 'fault') this.changeLinks(id, change);
    if (id < 0 || isClient(id)) return;
    this.grow(id + 1, ABSENT);
    if (id >= LANES_MAX) return;
    const node = this.current(id);
    let update: Update;
    if (change !== undefined) update = this.changed(id, change);
    else if (said === 'view') update = { view: printable(text.slice(0, 1_000)) };
    else if (message !== null && kind === 'deliver') update = counted(node, message);
    else if (message?.kind === 'pre-vote-request' && kind === 'send' && node.ballots.length > 1) {
      // Only the requests show that a library begins another round.
      update = { ballots: node.ballots.filter((voter) => voter !== message.to) };
    }
    if (update !== undefined) supersede(this.lanes[id].states, { ...node, ...update, row });
  }

  /** A node after the last event. */
  current(id: number): NodeState {
    return this.lanes[id]?.states.at(-1) ?? ABSENT;
  }

  private grow(nodes: number, state: NodeState): void {
    this.nodes = Math.max(this.nodes, nodes);
    while (this.lanes.length < Math.min(nodes, LANES_MAX))
      this.lanes.push({ states: [state], lost: new Map() });
  }

  private changed(id: number, change: TraceChange): Update {
    const node = this.current(id);
    switch (change.kind) {
      case 'term':
        return { term: change.to, vote: change.keepsVote === true ? node.vote : -1, ballots: [id] };
      case 'vote':
        return { vote: change.candidate };
      case 'role':
        return { state: change.to, term: change.term, ballots: [id] };
      case 'commit':
        return { commit: change.to };
      case 'append': {
        const previous = this.upTo(node.head, change.index - 1);
        return {
          head: this.append(previous, change),
        };
      }
      case 'truncate':
        return { head: this.loseAfter(id, change.from - 1) };
      case 'install':
        return {
          base: change.index,
          commit: Math.max(node.commit, change.index),
          head: change.end.index > change.index ? node.head : -1,
        };
      case 'start':
        return this.started(id, change);
      case 'stop':
        return { state: change.condition, isPaused: false, view: '' };
      case 'fault':
        return faulted(change.code);
      case 'core':
        return reported(id, change.event);
      default:
        return undefined;
    }
  }

  /** Keeps the entries that the disk agrees with, and adds those that only the disk has. */
  private started(
    id: number,
    { role, term, votedFor, commitIndex, end, log }: Change<'start'>,
  ): Update {
    const { base = this.current(id).base, terms = [] } = log ?? {};
    const termAt = (index: number): number | undefined =>
      terms.find((last) => last.index >= index)?.term;
    const differs = (entry: LogEntry): boolean =>
      entry.index > base && (termAt(entry.index) ?? entry.term) !== entry.term;
    let head = this.upTo(this.current(id).head, end.index);
    while (head >= 0 && differs(this.entries[head])) head = this.entries[head].previous;
    const kept = head < 0 ? 0 : this.entries[head].index;
    this.loseAfter(id, kept);
    for (
      let index = Math.max(kept, base, end.index - RESTORED_MAX) + 1;
      index <= end.index;
      index++
    ) {
      head = this.append(head, {
        index,
        term: termAt(index) ?? (index === end.index ? end.term : 0),
      });
    }
    return { state: role, term, vote: votedFor, commit: commitIndex, base, head };
  }

  private append(
    previous: number,
    { index, term, entry, content = '' }: Omit<Change<'append'>, 'kind' | 'proposed'>,
  ): number {
    return (
      this.entries.push({
        index,
        term,
        text: printable(content.slice(0, 200)),
        isConfiguration: entry === 'configuration',
        previous,
        row: this.row,
      }) - 1
    );
  }

  private upTo(head: number, index: number): number {
    let at = head;
    while (at >= 0 && this.entries[at].index > index) at = this.entries[at].previous;
    return at;
  }

  /** Notes the loss of a node's entries after an index. Returns the new head of its log. */
  private loseAfter(id: number, last: number): number {
    const { lost } = this.lanes[id];
    const { head } = this.current(id);
    const kept = this.upTo(head, last);
    for (let at = head; at !== kept; at = this.entries[at].previous) {
      const { index, term } = this.entries[at];
      lost.set(index, [...(lost.get(index) ?? []), { row: this.row, term }]);
    }
    return kept;
  }

  private changeLinks(id: number, { code, cuts = [] }: Change<'fault'>): void {
    const [verb, one, arrow, other] = code.split(' ');
    if (!['partition', 'isolate', 'cut', 'heal', 'heal-to', 'calm'].includes(verb)) return;
    const groups = code.split('|').map((group) => group.split(' '));
    const groupOf = (node: number): number =>
      groups.findIndex((group) => group.includes(`n${node}`));
    const isNamed = (from: number, to: number): boolean => one === `n${from}` && other === `n${to}`;
    const isCut = (from: number, to: number): boolean => {
      if (verb === 'partition') return groupOf(from) !== groupOf(to);
      if (verb === 'isolate') return from === id || to === id;
      return verb === 'cut' && (isNamed(from, to) || (arrow === '<->' && isNamed(to, from)));
    };
    const remaining = cuts
      .filter((link) => Math.max(...link) < LANES_MAX)
      .map((link) => linkKey(...link));
    const links = new Set(
      verb === 'cut' || verb === 'isolate' ? this.cuts.at(-1)?.links : remaining,
    );
    for (const [, named] of code.matchAll(/\bn(\d{1,4})\b/g)) this.grow(Number(named) + 1, ABSENT);
    for (const from of this.lanes.keys()) {
      for (const to of this.lanes.keys())
        if (from !== to && isCut(from, to)) links.add(linkKey(from, to));
    }
    supersede(this.cuts, { row: this.row, links });
  }
}

function supersede<Item extends { readonly row: number }>(list: Item[], item: Item): void {
  if (list.at(-1)?.row === item.row) list.pop();
  list.push(item);
}

function faulted(code: string): Update {
  if (code === 'crash') return { state: 'down', isPaused: false, view: '' };
  if (code === 'wipe') return { ...ABSENT, state: 'wiped' };
  if (code === 'start') return { state: 'follower' };
  if (code === 'pause') return { isPaused: true };
  return code.startsWith('resume') ? { isPaused: false } : undefined;
}

function reported(id: number, event: CoreEvent): Update {
  switch (event.kind) {
    case 'campaign-started':
      return { ballots: [id] };
    case 'log-compacted':
      return { base: event.index };
    case 'configuration-adopted':
    case 'configuration-rolled-back':
      return { members: event.configuration };
    default:
      return undefined;
  }
}

/** Counts a vote that arrives. */
function counted({ state, term, ballots }: NodeState, message: Packet): Update {
  if (!('granted' in message) || !message.granted || ballots.includes(message.from))
    return undefined;
  const isCurrent =
    message.kind === 'vote-response'
      ? state === 'candidate' && message.term === term
      : state === 'pre-candidate' && message.term > term;
  return isCurrent ? { ballots: [...ballots, message.from] } : undefined;
}
