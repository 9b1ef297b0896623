// Lists the faults that can hit one step of a node, each as statements and the points at which to insert them.
// A point between two ticks is preferred to one inside a tick: it is easier to read, and stays valid when the
// shrinker deletes earlier lines.

import { excludedFaultOf, whyGeneratedUnsupported } from '../../dsl/index.ts';
import {
  isClient,
  asOfEdition,
  excludesFault,
  type Packet,
  type TraceEvent,
  type World,
} from '../../sim/index.ts';
import type { Dice } from '../generate/dice.ts';
import { statementOf } from '../generate/statements.ts';
import { type NodeReaction, writesIn } from './steps.ts';
import {
  isNodeAction,
  isBetweenTicks,
  type InsertionPoint,
  type TraceSegment,
} from './timeline.ts';

/** The statements of one added fault. There are two if a disk is first slowed down, to get between its writes. */
export type AddedFault = readonly {
  readonly point: InsertionPoint;
  readonly statement: string;
  /** Whether reports only count this statement. */
  readonly isDetail?: boolean;
}[];

type FaultPlacement = readonly (readonly [InsertionPoint | null, string])[];

/** Whether these events would be hit by a fault that is aimed at another step, or would escape it. */
type InterferenceTest = (events: readonly TraceEvent[]) => boolean;

/** Faults are aimed at no more than this many disk writes of one step. */
const TARGETED_WRITES_MAX = 4;

export class FaultFinder {
  private readonly stretches: readonly TraceSegment[];
  private readonly world: Pick<World, 'raft' | 'edition'>;
  private readonly dice: Dice;

  constructor(stretches: readonly TraceSegment[], world: FaultFinder['world'], dice: Dice) {
    this.stretches = stretches;
    this.world = world;
    this.dice = dice;
  }

  /** The faults that the implementation supports, and that its model allows. */
  faultsAt(step: NodeReaction): AddedFault[] {
    this.dice.at(step.at);
    const { about } = this.world.raft;
    const hasErrors =
      !excludesFault(about, 'disk-faults') ||
      asOfEdition(about, this.world.edition).server?.takesOnlyWriteErrors === true;
    const all = [
      ...(hasErrors ? this.storageErrors(step) : []),
      ...(excludesFault(about, 'crashes') ? [] : this.crashes(step)),
      this.cut(step),
      ...this.messageFaults(step),
    ];
    return all.flatMap((placed) => {
      const parts = placed.flatMap(([point, statement]) =>
        point !== null && this.isPossible(statement) ? { point, statement } : [],
      );
      return parts.length === placed.length ? [parts] : [];
    });
  }

  private storageErrors(step: NodeReaction): FaultPlacement[] {
    const { node, events, at } = step;
    const fails = `disk ${node} fails next`;
    const has = (kind: string): boolean =>
      events.some(({ change }) => (change?.kind === 'core' ? change.event : change)?.kind === kind);
    const starts = events.some(isNodeStart);
    if (starts && !this.world.raft.about.can.has('start-errors')) return [];
    const beforeStep = this.before(at, (some) => some.some(isActionOfNode(node)));
    const writes = [`${fails} write`, `${fails} write after storing it`];
    return [
      ...(writesIn(events) > 0 ? writes : []).map((line): FaultPlacement => [
        [this.atWrite(step), line],
      ]),
      ...writes.flatMap((line) => this.atLaterWrites(step, 0, line)),
      // The trace does not show storage reads, so try a read error at every step.
      [[beforeStep, `${fails} read`]],
      ...(has('snapshot-taken') ? [[[beforeStep, `${fails} snapshot save`]] as const] : []),
      ...(has('install') || starts ? [[[beforeStep, `${fails} snapshot load`]] as const] : []),
    ];
  }

  private crashes(step: NodeReaction): FaultPlacement[] {
    const { node, events, at } = step;
    const time = `for ${this.dice.pick(['1', '3', '2 timeouts'])}`;
    const crash = `crash ${node} ${time}`;
    const isWriting = writesIn(events) > 0 && !events.some(isNodeStart);
    return [
      [[this.after(at, (some) => some.some(isActionOfNode(node))), crash]],
      ...(isWriting
        ? [[[this.atWrite(step), `crash ${node} before next sync ${time}`]] as const]
        : []),
      ...(excludesFault(this.world.raft.about, 'disk-faults')
        ? []
        : this.atLaterWrites(step, 1, crash)),
    ];
  }

  /** Isolates the node right after the step, so that the messages it has just sent are lost too. */
  private cut({ node, at }: NodeReaction): FaultPlacement {
    const isInvolved = ({ kind, message }: TraceEvent): boolean =>
      kind === 'deliver' && (message?.from === node || message?.to === node);
    const point = this.after(at, (some) => some.some(isInvolved));
    return [[point, `isolate ${node} for ${this.dice.pick([1, 3])} timeouts`]];
  }

  /** Drops, delays or duplicates the first message of each kind that the step sends to each node. */
  private messageFaults({ events, at }: NodeReaction): FaultPlacement[] {
    const sent = events.flatMap(({ kind, message }) =>
      kind === 'send' && message !== null && !isClient(message.to) ? message : [],
    );
    const filters = sent.map(filterOf);
    return sent
      .filter((_, place) => filters.indexOf(filters[place]) === place)
      .flatMap((packet) => this.faultsOf(packet, at));
  }

  private faultsOf(packet: Packet, sentAt: number): FaultPlacement[] {
    const arrivesAt = this.arrivalOf(packet, sentAt);
    if (arrivesAt === undefined) return [];
    const filter = filterOf(packet);
    const pointFor = (at: number, wanted: TraceEvent['kind']): InsertionPoint | null =>
      this.before(at, (some) =>
        some.some(
          ({ kind, message }) => kind === wanted && message && filterOf(message) === filter,
        ),
      );
    const sending = pointFor(sentAt, 'send');
    const arriving = pointFor(arrivesAt, 'deliver');
    const { about } = this.world.raft;
    const keepsOrder = excludesFault(about, 'reordering');
    const time = (): string => this.dice.pick(['3', '1 timeout', '3 timeouts']);
    const late: FaultPlacement = keepsOrder
      ? [[arriving, `clog ${packet.from} -> ${packet.to} for ${this.dice.pick([3, 20, 60])}`]]
      : [[sending, `delay next ${filter} by ${time()}`]];
    const gap = keepsOrder || this.dice.chance(25) ? '' : ` after ${time()}`;
    const again: FaultPlacement = [[sending, `duplicate next ${filter}${gap}`]];
    const lost: FaultPlacement = [[arriving, `drop next ${filter}`]];
    return excludesFault(about, 'duplication') ? [lost, late] : [lost, late, again];
  }

  /**
   * The index of the trace segment in which a packet arrives. Undefined if it is lost, or still in flight at
   * the end.
   */
  private arrivalOf(packet: Packet, from: number): number | undefined {
    for (let at = from; at < this.stretches.length; at += 1) {
      const ending = this.stretches[at].events.find(
        ({ kind, message }) => message === packet && (kind === 'deliver' || kind === 'lose'),
      );
      if (ending !== undefined) return ending.kind === 'deliver' ? at : undefined;
    }
    return undefined;
  }

  private atWrite({ node, at }: NodeReaction): InsertionPoint | null {
    return this.before(at, (some) => writesIn(some.filter(isActionOfNode(node))) > 0);
  }

  /**
   * Aims `statement` at each of a step's disk writes but the first. Instant writes have no gap between them,
   * so the disk is slowed to one write per tick. With `lag` 0, the statement runs before the write, and with
   * 1, during it.
   */
  private atLaterWrites(step: NodeReaction, lag: number, statement: string): FaultPlacement[] {
    const { node, events } = step;
    const slowing = this.atWrite(step);
    const count = Math.min(writesIn(events), TARGETED_WRITES_MAX);
    if (slowing === null || events.some((event) => event.kind === 'write' || isNodeStart(event)))
      return [];
    const { tick } = events[0];
    const pause = this.after(step.at, () => false);
    // Slowing the disk does not help inside a `settle`, which completes writes without letting time pass.
    const isSettling =
      this.stretches[step.at].point?.event !== undefined &&
      tick === slowing.tick &&
      isBetweenTicks(slowing);
    if (pause === null || isSettling) return [];
    return Array.from({ length: Math.max(0, count - 1) }, (_, earlier) => [
      [slowing, `disk ${node} slow 1 for ${count + 1}`],
      [{ line: pause.line, tick: tick + earlier + lag }, statement],
    ]);
  }

  /**
   * Where to inject a fault before a trace segment: at the last boundary between ticks or statements. If an
   * event in between would be hit instead, directly before the segment.
   */
  private before(stretch: number, interferes: InterferenceTest): InsertionPoint | null {
    for (let at = stretch; at >= 0; at -= 1) {
      const { point, events } = this.stretches[at];
      if (at < stretch && interferes(events)) break;
      if (isBetweenTicks(point)) return point;
    }
    return this.stretches[stretch].point;
  }

  /**
   * Where to inject a fault after a trace segment: at the next boundary between ticks or statements. If an
   * event in between would escape the fault, directly before that event.
   */
  private after(stretch: number, interferes: InterferenceTest): InsertionPoint | null {
    for (let at = stretch + 1; at < this.stretches.length; at += 1) {
      const { point, events } = this.stretches[at];
      const next = this.stretches.at(at + 1)?.point ?? null;
      // The end of a wait and the start of the next line are the same moment. Prefer the latter.
      const isLikeNext = events.length === 0 && isBetweenTicks(next) && next.tick === point?.tick;
      if (isBetweenTicks(point) ? !isLikeNext : interferes(events)) return point;
    }
    return null;
  }

  private isPossible(line: string): boolean {
    const { raft } = this.world;
    const { action } = statementOf(line);
    return (
      (whyGeneratedUnsupported(action, raft.about) ?? excludedFaultOf(action, raft.about)) ===
      undefined
    );
  }
}

function isActionOfNode(node: number): (event: TraceEvent) => boolean {
  return (event) => event.node === node && isNodeAction(event);
}

function isNodeStart({ change }: TraceEvent): boolean {
  return change?.kind === 'start';
}

function filterOf({ kind, from, to }: Packet): string {
  return `${kind === 'other' ? '' : `${kind} `}from ${from} to ${to}`;
}
