// Passes the events of a run to the probes that watch for faults or for substitutes. It listens
// only while a probe is open, so other runs pay nothing.

import type { Listener, World } from '../../../sim/index.ts';
import type { Place } from '../../run/frames.ts';
import type { Statement } from '../../syntax/ast.ts';
import type { Remark } from '../warning.ts';
import type { Probe, Signs } from './probe.ts';

interface Watch {
  readonly place: Place;
  readonly probe: Probe;
}

export interface Noted {
  readonly place: Place;
  readonly remark: Remark;
}

/** Faults beyond so many open probes get no note. */
const OPEN_MAX = 300;
/** Listening to these turns the fast path off. */
const COSTLY = ['sent', 'delivered', 'advanced'] as const;

export class FaultWatch {
  private readonly world: World;
  private open: readonly Watch[] = [];
  /** The statements that have taken effect at least once. */
  private effective = new Set<Statement>();
  private missed = new Map<Statement, Noted>();
  private remarks = new Map<Statement, Noted>();
  /** Until this tick, a timed fault may hide another, which then comes back. */
  private timedUntil = -1;
  private listening: { readonly listener: Listener; readonly isCostly: boolean } | null = null;

  constructor(world: World) {
    this.world = world;
  }

  copyFor(world: World): FaultWatch {
    const copy = new FaultWatch(world);
    copy.open = this.open;
    copy.effective = new Set(this.effective);
    copy.missed = new Map(this.missed);
    copy.remarks = new Map(this.remarks);
    copy.timedUntil = this.timedUntil;
    copy.listen();
    return copy;
  }

  /** Call it after a fault, with the ticks of its `for`. */
  add(place: Place, probes: readonly Probe[], ticks: number): void {
    const { statement } = place;
    if (ticks > 0) this.timedUntil = Math.max(this.timedUntil, this.world.now + ticks);
    const needed = probes.filter(
      ({ otherwise }) => !(otherwise ? this.effective : this.remarks).has(statement),
    );
    if (this.open.length >= OPEN_MAX) this.effective.add(statement);
    else this.open = [...this.open, ...needed.map((probe) => ({ place, probe }))];
    this.review();
  }

  /** Call it before every written statement. */
  begin(place: Place): void {
    if (this.listening === null) return;
    this.review();
    this.show('statement', place);
    if (place.statement.action.kind !== 'explore') return;
    // The faults take effect in the copies that `explore` searches, so they all count as effective.
    for (const watch of this.open) this.effective.add(watch.place.statement);
    this.open = [];
  }

  /** The faults that have not taken effect so far. */
  idle(): readonly Noted[] {
    this.show('state', null);
    const all = new Map(this.missed);
    for (const watch of this.open) this.noteMiss(watch, all);
    return [...all.values()].filter(({ place }) => !this.effective.has(place.statement));
  }

  /** The statements that did something else than they appear to. */
  caveats(): readonly Noted[] {
    this.show('state', null);
    return [...this.remarks.values()];
  }

  private noteMiss({ place, probe }: Watch, into: Map<Statement, Noted>): void {
    if (probe.otherwise) into.set(place.statement, { place, remark: probe.otherwise(this.world) });
  }

  private show<K extends keyof Signs>(kind: K, sign: Signs[K]): void {
    for (const watch of this.open) {
      const { place, probe } = watch;
      const answer = probe.on[kind]?.(this.world, sign) ?? false;
      if (answer === false) continue;
      this.close(watch);
      if (probe.otherwise) {
        if (answer === true) this.effective.add(place.statement);
        else this.missed.set(place.statement, { place, remark: answer });
      }
      if (answer !== true && !this.remarks.has(place.statement))
        this.remarks.set(place.statement, { place, remark: answer });
    }
  }

  private close(watch: Watch): void {
    this.open = this.open.filter((other) => other !== watch);
  }

  /** Closes the probes of faults that have ended, so that a later fault does not count for them. */
  private review(): void {
    this.show('state', null);
    for (const watch of this.world.now > this.timedUntil ? this.open : []) {
      if (watch.probe.lasts?.(this.world) !== false) continue;
      this.close(watch);
      this.noteMiss(watch, this.missed);
    }
    this.listen();
  }

  private listen(): void {
    const { world, open, listening } = this;
    const isCostly = open.some(
      ({ probe }) => COSTLY.some((kind) => kind in probe.on) && probe.sleeps?.(world) !== true,
    );
    if (open.length > 0 && listening?.isCostly === isCostly) return;
    if (listening !== null) world.stopListening(listening.listener);
    this.listening = open.length === 0 ? null : { listener: this.listener(isCostly), isCostly };
    if (this.listening !== null) world.listen(this.listening.listener);
  }

  private listener(isCostly: boolean): Listener {
    return {
      diverted: (packet, how) => this.show('diverted', { packet, how }),
      lost: (packet, how) => {
        if (how === 'cut') this.show('diverted', { packet, how });
      },
      held: (packet, how) => {
        if (how !== 'rule') this.show('diverted', { packet, how });
      },
      writing: (server) => this.show('writing', server),
      crashing: (server) => this.show('crashing', server),
      started: (server) => this.show('started', server),
      readAllowed: (server, read) => this.show('readAllowed', { server, read }),
      requestEnded: (ended) => this.show('ended', ended),
      tickEnded: () => {
        this.show('tick', null);
        this.review();
      },
      ...(isCostly && {
        sent: (packet) => this.show('sent', packet),
        delivered: (packet) => this.show('delivered', packet),
        advanced: (server) => this.show('advanced', server),
      }),
      copy: () => null,
    };
  }
}
