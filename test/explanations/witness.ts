// The state of a cluster at the end of a trace, from the events alone. It imports only types, so it
// shares no code with the explanations that it judges.

import type { Configuration } from '../../core/index.ts';
import type { Packet, TraceChange, TraceEvent } from '../../sim/index.ts';

export interface Witnessed {
  isUp: boolean;
  isPaused: boolean;
  role: string;
  term: number;
  vote: number;
  commit: number;
  applied: number;
  last: number;
  /** By index: the terms of its entries. */
  terms: number[];
  /** Undefined after a restart or a snapshot, whose events do not name the members. */
  members: Configuration | undefined;
  writes: number;
  /** The events in which it last started, and took its role or term. */
  startedAt: number;
  roleAt: number;
}

type Change<Kind> = TraceChange & { kind: Kind };
type Place = Pick<TraceEvent, 'i' | 'tick' | 'node' | 'request' | 'text'>;

/** Clients are numbered from here. */
export const CLIENTS = 4096;

export class Witness {
  readonly events: readonly TraceEvent[];
  readonly nodes = new Map<number, Witnessed>();
  /** All members that any node has used. */
  readonly memberships: Configuration[];
  /** Whether nodes show their timers and flows. */
  readonly showsInside: boolean;

  /** The tick in which the run ended, which need not have an event. */
  readonly now: number;

  constructor(
    events: readonly TraceEvent[],
    members: Configuration,
    showsInside: boolean,
    now = events.at(-1)?.tick ?? 0,
  ) {
    this.now = now;
    this.events = events;
    this.showsInside = showsInside;
    this.memberships = [members];
    for (const id of [...members.voters, ...members.learners])
      Object.assign(this.node(id), { isUp: true, members });
    const survivors = this.faults(/^recover$/);
    for (const { tick } of survivors) {
      const voters = survivors.filter((each) => each.tick === tick).map(({ node }) => node);
      this.memberships.push({ ...members, voters: voters.sort((a, b) => a - b), learners: [] });
    }
    for (const { node, change, i } of events) {
      if (change !== undefined && node >= 0 && node < CLIENTS)
        this.take(this.node(node), change, i);
    }
  }

  node(id: number): Witnessed {
    const node = this.nodes.get(id) ?? blank();
    this.nodes.set(id, node);
    return node;
  }

  private take(node: Witnessed, change: TraceChange, i: number): void {
    const set = (update: Partial<Witnessed>): void => void Object.assign(node, update);
    switch (change.kind) {
      case 'term':
        return set({ term: change.to, vote: change.keepsVote ? node.vote : -1, roleAt: i });
      case 'vote':
        return set({ vote: change.candidate });
      case 'role':
        return set({ role: change.to, roleAt: i });
      case 'append':
        node.terms[change.index] = change.term;
        return set({ last: change.index });
      case 'truncate':
        return set({ last: change.from - 1 });
      case 'commit':
        return set({ commit: change.to });
      case 'apply':
        return set({ applied: change.index });
      case 'write':
        return set({ writes: node.writes + 1 });
      case 'sync':
        return set({ writes: Math.max(0, node.writes - 1) });
      case 'install':
        node.terms[change.index] = change.term;
        return set({
          last: change.end.index,
          commit: Math.max(node.commit, change.index),
          applied: change.index,
          members: undefined,
        });
      case 'start':
        return set({ ...started(change), startedAt: i, roleAt: i });
      case 'stop':
        return set({ isUp: false });
      case 'core': {
        const { event } = change;
        if (!('configuration' in event)) return;
        this.memberships.push(event.configuration);
        return event.kind === 'configuration-changed'
          ? undefined
          : set({ members: event.configuration });
      }
      case 'fault':
        if (change.code === 'crash') set({ isUp: false, isPaused: false });
        if (change.code === 'start') set({ isUp: true });
        if (change.code === 'wipe') set(blank());
        if (/^(pause|resume)/.test(change.code)) set({ isPaused: change.code === 'pause' });
        return;
      case 'goroutine':
      case 'ended':
    }
  }

  /** The changes of one kind, at one node or at all. */
  changes<Kind extends TraceChange['kind']>(kind: Kind, node?: number): (Place & Change<Kind>)[] {
    return this.events
      .filter((event) => event.change?.kind === kind && event.node === (node ?? event.node))
      .map((event) => ({ ...event, ...(event.change as Change<Kind>) }));
  }

  faults(code: RegExp, node?: number): (Place & Change<'fault'>)[] {
    return this.changes('fault', node).filter((fault) => code.test(fault.code));
  }

  /** The messages that were sent, delivered, lost or held. An undefined end stands for any. */
  messages<Kind extends Packet['kind']>(
    fate: TraceEvent['kind'],
    kinds: readonly Kind[],
    from?: number,
    to?: number,
  ): (Place & Packet & { kind: Kind })[] {
    return this.events.flatMap((event) => {
      const { kind, message } = event;
      if (kind !== fate || !kinds.includes(message?.kind as Kind)) return [];
      const found = { ...event, ...message } as unknown as Place & Packet & { kind: Kind };
      return found.from === (from ?? found.from) && found.to === (to ?? found.to) ? [found] : [];
    });
  }

  /** The members that a node may be using. */
  membersOf(id: number): readonly Configuration[] {
    const { members } = this.node(id);
    return members === undefined ? this.memberships : [members];
  }

  /** The highest index that a peer's responses have confirmed to a leader, or its own disk. */
  confirmed(leader: number, peer: number): number {
    const { term, startedAt, last, writes } = this.node(leader);
    if (peer === leader)
      return writes === 0 ? last : (this.changes('sync', leader).at(-1)?.lastIndex ?? 0);
    const since = Math.max(startedAt, this.faults(/^renew/, peer).at(-1)?.i ?? -1);
    return this.messages('deliver', ['append-response', 'snapshot-response'], peer, leader)
      .filter((each) => each.term === term && each.i > since)
      .reduce((most, { matchIndex }) => Math.max(most, matchIndex), 0);
  }

  firstCommit(index: number): Place | undefined {
    return this.changes('commit').find(({ to }) => to >= index);
  }

  /** The tick since which a direction has been cut; -1 if it is whole. */
  cutSince(from: number, to: number): number {
    let since = -1;
    for (const { code, node, tick, cuts } of this.faults(/^(partition|isolate|cut|heal|calm)/)) {
      const groupOf = (id: number): number =>
        code.split('|').findIndex((group) => group.split(' ').includes(`n${id}`));
      let isCut = cuts?.some((link) => link[0] === from && link[1] === to) ?? false;
      if (code.startsWith('partition'))
        isCut = groupOf(from) !== groupOf(to) && groupOf(from) >= 0 && groupOf(to) >= 0;
      if (code === 'isolate')
        isCut = since >= 0 || ((node === from || node === to) && !this.passes(from, to, tick));
      if (code.startsWith('cut'))
        isCut =
          since >= 0 || new RegExp(`^cut (n${from} <?-> n${to}|n${to} <-> n${from})$`).test(code);
      since = !isCut ? -1 : since < 0 ? tick : since;
    }
    return since;
  }

  /** `isolate` does not cut the links of nodes that appear later. */
  private passes(from: number, to: number, tick: number): boolean {
    const firstOf = (id: number): number =>
      this.faults(/^start$/).find(({ node }) => node >= id)?.tick ?? 0;
    const { voters, learners } = this.memberships[0];
    const newer = Math.max(from, to);
    return newer >= voters.length + learners.length && firstOf(newer) > tick;
  }

  /** When nodes began to campaign, or asked for votes. */
  get campaigns(): readonly (Place & { term: number; pre: boolean })[] {
    return [
      ...this.changes('core').flatMap((each) =>
        each.event.kind === 'campaign-started' ? { ...each, ...each.event } : [],
      ),
      ...this.messages('send', ['vote-request', 'pre-vote-request']).map((each) => ({
        ...each,
        pre: each.kind !== 'vote-request',
      })),
    ];
  }
}

function blank(): Witnessed {
  return {
    isUp: false,
    isPaused: false,
    role: 'follower',
    term: 0,
    vote: -1,
    commit: 0,
    applied: 0,
    last: 0,
    terms: [],
    members: undefined,
    writes: 0,
    startedAt: -1,
    roleAt: -1,
  };
}

function started({ role, term, votedFor, commitIndex, end, log }: Change<'start'>): Witnessed {
  const terms = Array.from(
    { length: end.index + 1 },
    (_, at) => log?.terms.find(({ index }) => index >= at)?.term ?? end.term,
  );
  return {
    ...blank(),
    isUp: true,
    role,
    term,
    vote: votedFor,
    commit: commitIndex,
    applied: -1,
    last: end.index,
    terms,
  };
}
