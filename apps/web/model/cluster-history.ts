// Follows the state of nodes and links through a trace. It reads only events, so it works for any
// implementation and for trace files.

import type { Configuration, CoreEvent } from '../../../core/index.ts';
import { isClient, type Packet, type TraceChange, type TraceEvent } from '../../../sim/index.ts';
import { printable } from '../../../sim/view/index.ts';
import { changesLinks, groupsOf, linksAfter } from './link-history.ts';
import { PendingWrites } from './pending-writes.ts';
import { SlowLinkHistory } from './slow-links.ts';
import { type Cuts, LANES_MAX, type LogEntry, type LostEntry, type NodeState } from './timeline.ts';

type Change<Kind> = Extract<TraceChange, { kind: Kind }>;
type Update = Partial<NodeState> | undefined;

/** What a node that does not run says of itself. */
const SILENT = { view: '', own: new Map<string, string>() };
/** The most own values of a node. A trace file may claim any number. */
const OWN_MAX = 32;

const ABSENT: NodeState = {
  row: -1,
  state: 'absent',
  isPaused: false,
  isApplyPaused: false,
  pausedGoroutines: 0,
  pending: 0,
  pendingFrom: Infinity,
  term: 0,
  vote: -1,
  ballots: [],
  commit: 0,
  base: 0,
  head: -1,
  members: null,
  isAddedAsLearner: false,
  membersIndex: 0,
  ...SILENT,
};

/** The most entries that are drawn of those that a node starts with. */
const RESTORED_MAX = 100_000;

export class ClusterHistory {
  readonly lanes: { states: NodeState[]; lost: Map<number, LostEntry[]> }[] = [];
  readonly entries: LogEntry[] = [];
  readonly cuts: Cuts[] = [{ row: -1, links: new Set(), groups: [] }];
  readonly slowLinks = new SlowLinkHistory();
  /** The number of nodes so far, with or without a lane. */
  nodes = 0;
  private row = -1;
  private readonly writes: PendingWrites[] = [];
  /** By node: each configuration that it has used, also during the events that a recording leaves out. */
  private readonly adopted: NodeState[][] = [];

  constructor(nodes: number, members: Configuration | null) {
    this.grow(nodes, { ...ABSENT, state: 'follower', members });
  }

  /** Applies the next event. With row -1, the state before it is forgotten. */
  take(event: TraceEvent, row: number): void {
    this.row = row;
    this.changeNode(event);
    this.slowLinks.take(event, row);
    if (event.change?.kind === 'fault') this.changeLinks(event.node, event.change);
    if (event.change?.kind === 'core') this.changeNewcomers(event.change.event);
  }

  /** A node after the last event. */
  current(id: number): NodeState {
    return this.lanes[id]?.states.at(-1) ?? ABSENT;
  }

  private changeNode({ node: id, kind, change, message, text, said, service }: TraceEvent): void {
    const { row } = this;
    if (id < 0 || isClient(id)) return;
    this.grow(id + 1, ABSENT);
    if (id >= LANES_MAX) return;
    const node = this.current(id);
    let update: Update;
    if (change !== undefined) update = this.changed(id, change);
    else if (said === 'view') update = { view: printable(text.slice(0, 1_000)) };
    else if (said === 'own') update = withOwnValue(node, printable(text.slice(0, 1_000)));
    else if (message !== null && kind === 'deliver') update = counted(node, message);
    else if (message?.kind === 'pre-vote-request' && kind === 'send' && node.ballots.length > 1) {
      // Only the requests show that a library begins another round.
      update = { ballots: node.ballots.filter((voter) => voter !== message.to) };
    }
    // Of the events that a recording leaves out, it keeps the entries but not their writes.
    const isCounted = change !== undefined && (row >= 0 || change.kind !== 'append');
    if (isCounted && this.writes[id].take(change)) update = { ...update, ...this.writes[id].state };
    if (service !== undefined)
      update = { ...update, service: { text: service, row, before: node.service?.text } };
    if (update === undefined) return;
    const state = withRole({ ...node, ...update, row }, id);
    if (state.members !== node.members) this.adopted[id].push(state);
    supersede(this.lanes[id].states, state);
  }

  /** A new node has the role that the others give it, until it has their configuration. */
  private changeNewcomers(event: CoreEvent): void {
    if (event.kind !== 'configuration-adopted') return;
    for (const [id, { states }] of this.lanes.entries()) {
      const node = this.current(id);
      const isNews = event.index > node.membersIndex && !isListed(node.members, id);
      const isAddedAsLearner = isNews && event.configuration.learners.includes(id);
      if (isAddedAsLearner !== node.isAddedAsLearner && (isNews || isListed(node.members, id)))
        supersede(states, withRole({ ...node, isAddedAsLearner, row: this.row }, id));
    }
  }

  private grow(nodes: number, state: NodeState): void {
    this.nodes = Math.max(this.nodes, nodes);
    while (this.lanes.length < Math.min(nodes, LANES_MAX)) {
      this.lanes.push({ states: [withRole(state, this.lanes.length)], lost: new Map() });
      this.writes.push(new PendingWrites());
      this.adopted.push([state]);
    }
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
        return {
          ...this.started(id, change),
          ...(change.unreported && { unreported: change.unreported }),
          ...(change.unreported?.includes('status') === true && { state: 'running' }),
        };
      case 'stop':
        return { state: change.condition, isPaused: false, ...SILENT };
      case 'fault':
        return faulted(node, change.code);
      case 'goroutine':
        return { pausedGoroutines: node.pausedGoroutines + (change.waits ? 1 : -1) };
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
    // The entry with its newest members may be among the lost ones. Or only the disk has it, because the
    // snapshot that had replaced the log is lost.
    const isOnDisk = ({ membersIndex: index, head: last }: NodeState): boolean => {
      if (index <= Math.max(kept, base)) return true;
      const at = this.upTo(last, index);
      return at >= 0 && this.entries[at].index === index && this.entries[at].term === termAt(index);
    };
    const { members = null, membersIndex = 0 } = this.adopted[id].findLast(isOnDisk) ?? {};
    const commit = commitIndex;
    return { state: role, term, vote: votedFor, commit, base, head, members, membersIndex };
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
      const { index, term, isConfiguration } = this.entries[at];
      lost.set(index, [...(lost.get(index) ?? []), { row: this.row, term, isConfiguration }]);
    }
    return kept;
  }

  private changeLinks(id: number, fault: Change<'fault'>): void {
    let { links } = this.cuts[this.cuts.length - 1];
    if (changesLinks(fault)) {
      for (const [, named] of fault.code.matchAll(/\bn(\d{1,4})\b/g))
        this.grow(Number(named) + 1, ABSENT);
      links = linksAfter(links, id, fault, [...this.lanes.keys()]);
    } else if (fault.code !== 'start') return;
    const present = [...this.lanes.keys()].filter((each) => this.current(each).state !== 'absent');
    supersede(this.cuts, { row: this.row, links, groups: groupsOf(present, links) });
  }
}

/** Tells a learner from a follower, which only its members do. */
function withRole(node: NodeState, id: number): NodeState {
  if (node.state !== 'follower' && node.state !== 'learner') return node;
  const { learners = [], outgoing = [] } = node.members ?? {};
  const isLearner = learners.includes(id) && !outgoing.includes(id);
  const state = isLearner || node.isAddedAsLearner ? 'learner' : 'follower';
  return state === node.state ? node : { ...node, state };
}

function isListed(members: Configuration | null, id: number): boolean {
  return [members?.voters, members?.outgoing, members?.learners].some((ids) => ids?.includes(id));
}

function supersede<Item extends { readonly row: number }>(list: Item[], item: Item): void {
  if (list.at(-1)?.row === item.row) list.pop();
  list.push(item);
}

function withOwnValue({ own }: NodeState, text: string): Update {
  const [, name = text, value = ''] = /^(\w+) is (.*)/.exec(text) ?? [];
  return own.size < OWN_MAX || own.has(name) ? { own: new Map(own).set(name, value) } : undefined;
}

function faulted({ isApplyPaused }: NodeState, code: string): Update {
  if (code === 'crash') return { state: 'down', isPaused: false, pausedGoroutines: 0, ...SILENT };
  if (code === 'wipe') return { ...ABSENT, state: 'wiped', isApplyPaused };
  if (code === 'start') return { state: 'follower' };
  if (code === 'pause') return { isPaused: true };
  if (code === 'pause-apply' || code === 'resume-apply')
    return { isApplyPaused: code === 'pause-apply' };
  return code.split(' ')[0] === 'resume' ? { isPaused: false } : undefined;
}

function reported(id: number, event: CoreEvent): Update {
  switch (event.kind) {
    case 'campaign-started':
      return { ballots: [id] };
    case 'log-compacted':
      return { base: event.index };
    case 'configuration-adopted':
    case 'configuration-rolled-back':
      return { members: event.configuration, membersIndex: event.index };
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
