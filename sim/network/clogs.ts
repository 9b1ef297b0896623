// Clogged links: their packets wait, and all arrive in order when the clog ends. Source: the clogging of
// FoundationDB's simulated network (sim2).

import type { Packet, Travelling } from '../common/packet.ts';

interface Clog {
  /** Tick in which the link is free again. */
  until: number;
  /** The packets that the clog holds, in order of arrival. */
  waiting: Travelling[];
}

/** The clogged links, by `linkKey`. Plain data; copied with the network. */
export class Clogs {
  private clogs = new Map<number, Clog>();
  /** The size of `clogs`, kept in a field because every delivery reads it. */
  count = 0;

  /** Clogs a link until tick `until`. An existing clog is never shortened. */
  add(link: number, until: number): void {
    const clog = this.clogs.get(link);
    if (clog === undefined) this.clogs.set(link, { until, waiting: [] });
    else if (clog.until < until) clog.until = until;
    this.count = this.clogs.size;
  }

  /**
   * @internal For each clogged link, also clogs the links that `further` returns, until the same
   * tick.
   */
  spread(further: (link: number) => readonly number[]): void {
    for (const [link, { until }] of [...this.clogs])
      for (const other of further(link)) this.add(other, until);
  }

  /** Tick in which a link is free again; undefined when it is free. */
  untilOf(link: number): number | undefined {
    return this.clogs.get(link)?.until;
  }

  /** Holds an arriving packet if its link is clogged. Returns whether the packet is held. */
  catch(link: number, packet: Packet, cause: number): boolean {
    const clog = this.clogs.get(link);
    clog?.waiting.push({ packet, cause });
    return clog !== undefined;
  }

  /** Ends the clogs that have expired by tick `now`. Returns their packets, link by link. */
  open(now: number): readonly Travelling[] {
    const freed: Travelling[] = [];
    for (const [link, { until, waiting }] of this.clogs) {
      if (until > now) continue;
      this.clogs.delete(link);
      freed.push(...waiting);
    }
    this.count = this.clogs.size;
    return freed;
  }

  /** All packets on clogged links, each with the tick in which its clog ends. */
  list(): readonly { readonly until: number; readonly travelling: Travelling }[] {
    return [...this.clogs.values()].flatMap(({ until, waiting }) =>
      waiting.map((travelling) => ({ until, travelling })),
    );
  }

  /** How many packets wait on a link. */
  waitingOn(link: number): number {
    return this.clogs.get(link)?.waiting.length ?? 0;
  }

  /** Removes and returns the first waiting packet that satisfies `accepts`, if there is one. */
  takeFirst(accepts: (packet: Packet) => boolean): Travelling | undefined {
    for (const { waiting } of this.clogs.values()) {
      const offset = waiting.findIndex(({ packet }) => accepts(packet));
      if (offset >= 0) return waiting.splice(offset, 1)[0];
    }
    return undefined;
  }

  copy(): Clogs {
    const copy = new Clogs();
    for (const [link, { until, waiting }] of this.clogs) {
      copy.clogs.set(link, { until, waiting: waiting.slice() });
    }
    copy.count = this.count;
    return copy;
  }
}
