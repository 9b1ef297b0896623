// Passes a run's events to the probes that check whether each statement had its intended effect. It listens
// only while a probe is open, so other runs pay nothing.

import type { Listener, World } from '../../sim/index.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import type { Statement } from '../syntax/ast.ts';
import type { StatementRemark } from '../results/note.ts';
import type { Probe, ProbeEvents } from '../probes/probe.ts';

interface OpenProbe {
  readonly place: StatementContext;
  readonly probe: Probe;
}

/** The most probes that are open at once. Further faults are assumed to take effect. */
const OPEN_PROBES_MAX = 300;
/** Listening to these events turns off the simulator's fast path. */
const SLOW_PATH_EVENTS = ['sent', 'delivered', 'advanced'] as const;

export class FaultWatch {
  private readonly world: World;
  private open: readonly OpenProbe[] = [];
  /** The statements that have taken effect at least once. */
  private effective = new Set<Statement>();
  private missed = new Map<Statement, StatementRemark>();
  private remarks = new Map<Statement, StatementRemark>();
  /**
   * When the last timed fault ends. Until then, a fault that looks ended may only be overridden, and come
   * back.
   */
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

  /** Opens the probes of a statement that has just run. `ticks` is the duration of its `for`, or 0. */
  add(place: StatementContext, probes: readonly Probe[], ticks: number): void {
    const { statement } = place;
    if (ticks > 0) this.timedUntil = Math.max(this.timedUntil, this.world.now + ticks);
    const needed = probes.filter(
      ({ otherwise }) => !(otherwise ? this.effective : this.remarks).has(statement),
    );
    if (this.open.length >= OPEN_PROBES_MAX) this.effective.add(statement);
    else this.open = [...this.open, ...needed.map((probe) => ({ place, probe }))];
    this.closeEndedProbes();
  }

  /** Call it before every written statement. */
  begin(place: StatementContext): void {
    if (this.listening === null) return;
    this.closeEndedProbes();
    this.dispatch('statement', place);
    if (place.statement.action.kind !== 'explore') return;
    // The faults take effect in the copies that `explore` searches, so they all count as effective.
    for (const watch of this.open) this.effective.add(watch.place.statement);
    this.open = [];
  }

  /** The faults that have not taken effect so far. */
  idle(): readonly StatementRemark[] {
    this.dispatch('state', null);
    const all = new Map(this.missed);
    for (const watch of this.open) this.noteMiss(watch, all);
    return [...all.values()].filter(({ place }) => !this.effective.has(place.statement));
  }

  /** The statements that did something else than they appear to. */
  caveats(): readonly StatementRemark[] {
    this.dispatch('state', null);
    const all = new Map(this.remarks);
    for (const watch of this.open) this.noteSummary(watch, all);
    return [...all.values()];
  }

  private noteSummary({ place, probe }: OpenProbe, into: Map<Statement, StatementRemark>): void {
    const remark = into.has(place.statement) ? undefined : probe.summary?.(this.world);
    if (remark !== undefined) into.set(place.statement, { place, remark });
  }

  private noteMiss({ place, probe }: OpenProbe, into: Map<Statement, StatementRemark>): void {
    if (probe.otherwise) into.set(place.statement, { place, remark: probe.otherwise(this.world) });
  }

  private dispatch<K extends keyof ProbeEvents>(kind: K, sign: ProbeEvents[K]): void {
    for (const watch of this.open) {
      const { place, probe } = watch;
      const answer = probe.on[kind]?.(this.world, sign) ?? false;
      if (answer === false) continue;
      if (answer !== true && 'on' in answer) {
        this.open = this.open.map((other) => (other === watch ? { place, probe: answer } : other));
        continue;
      }
      this.close(watch);
      if (probe.otherwise) {
        if (answer === true) this.effective.add(place.statement);
        else this.missed.set(place.statement, { place, remark: answer });
      }
      if (answer !== true && !this.remarks.has(place.statement))
        this.remarks.set(place.statement, { place, remark: answer });
    }
  }

  private close(watch: OpenProbe): void {
    this.open = this.open.filter((other) => other !== watch);
  }

  /** Closes the probes of faults that have ended, so that a later fault does not count for them. */
  private closeEndedProbes(): void {
    this.dispatch('state', null);
    for (const watch of this.world.now > this.timedUntil ? this.open : []) {
      if (watch.probe.lasts?.(this.world) !== false) continue;
      this.close(watch);
      this.noteMiss(watch, this.missed);
      this.noteSummary(watch, this.remarks);
    }
    this.listen();
  }

  private listen(): void {
    const { world, open, listening } = this;
    const isCostly = open.some(
      ({ probe }) =>
        SLOW_PATH_EVENTS.some((kind) => kind in probe.on) && probe.sleeps?.(world) !== true,
    );
    if (open.length > 0 && listening?.isCostly === isCostly) return;
    if (listening !== null) world.stopListening(listening.listener);
    this.listening = open.length === 0 ? null : { listener: this.listener(isCostly), isCostly };
    if (this.listening !== null) world.listen(this.listening.listener);
  }

  private listener(isCostly: boolean): Listener {
    return {
      diverted: (packet, how) => this.dispatch('diverted', { packet, how }),
      lost: (packet, how) => {
        if (how === 'cut') this.dispatch('diverted', { packet, how });
      },
      held: (packet, how) => {
        if (how !== 'rule') this.dispatch('diverted', { packet, how });
      },
      writing: (host) => this.dispatch('writing', host),
      crashing: (host) => this.dispatch('crashing', host),
      started: (host) => this.dispatch('started', host),
      readAllowed: (host, read) => this.dispatch('readAllowed', { host, read }),
      requestEnded: (ended) => this.dispatch('ended', ended),
      tickEnded: () => {
        this.dispatch('tick', null);
        this.closeEndedProbes();
      },
      ...(isCostly && {
        sent: (packet) => this.dispatch('sent', packet),
        delivered: (packet) => this.dispatch('delivered', packet),
        advanced: (host) => this.dispatch('advanced', host),
      }),
      copy: () => null,
    };
  }
}
