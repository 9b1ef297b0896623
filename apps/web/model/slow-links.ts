// Follows the delays and clogs of links through a trace.

import type { TraceEvent } from '../../../sim/index.ts';
import { LANES_MAX, linkKey, type Slowness, type SlowLinks } from './timeline.ts';

/** A `delay` statement, as it applies to one link or to all. */
interface Delay extends Slowness {
  readonly line: number;
  readonly tick: number;
}

const ALL_LINKS = -1;
/** The most overlapping delays that are remembered for a link. */
const DEPTH_MAX = 32;

export class SlowLinkHistory {
  readonly states: SlowLinks[] = [{ row: -1, links: new Map(), others: undefined }];
  /** By link: its delays, oldest first. The last one applies, and its end uncovers the previous. */
  private readonly delays = new Map<number, readonly Delay[]>();
  /** By link: the tick in which its clog ends. */
  private readonly clogs = new Map<number, number>();
  /** The longest latency without a fault. A delay within it is not slow. */
  private usual = 1;

  /** Applies the next event. With row -1, the state before it is forgotten. */
  take(event: TraceEvent, row: number): void {
    const hasUnclogged = this.unclog(event.tick);
    const hasChanged = event.change?.kind === 'fault' && this.apply(event.change.code, event);
    if (!hasUnclogged && !hasChanged) return;
    if (this.states.at(-1)?.row === row) this.states.pop();
    this.states.push({ row, ...this.current() });
  }

  private current(): Omit<SlowLinks, 'row'> {
    const delayOf = (key: number): Slowness | undefined => {
      const delay = this.delays.get(key)?.at(-1);
      return delay && delay.max > this.usual ? { min: delay.min, max: delay.max } : undefined;
    };
    const links = new Map<number, Slowness | 'clogged' | undefined>();
    for (const [key, stack] of this.delays)
      if (key !== ALL_LINKS && stack.length > 0) links.set(key, delayOf(key));
    for (const key of this.clogs.keys()) links.set(key, 'clogged');
    return { links, others: delayOf(ALL_LINKS) };
  }

  private unclog(now: number): boolean {
    const { size } = this.clogs;
    if (size === 0) return false;
    for (const [key, until] of this.clogs) if (until <= now) this.clogs.delete(key);
    return this.clogs.size < size;
  }

  /** Returns false for a fault that does not concern the speed of links. */
  private apply(code: string, event: TraceEvent): boolean {
    const { line, tick } = event;
    const [verb, ...words] = code.trim().split(' ');
    const [min, max = NaN] = (words.at(0) ?? '').split('..').map(Number);
    if (verb === 'latency' && max >= 0) this.usual = max;
    else if (verb === 'delay' && max >= 0) {
      // Only the text tells `<->` from `->`.
      const link = event.text.split(' ').slice(-3);
      for (const key of words.includes('->') ? keysOf(link) : [ALL_LINKS]) {
        const earlier = this.delays.get(key)?.slice(-DEPTH_MAX) ?? [];
        this.delays.set(key, [...earlier, { min, max, line, tick }]);
      }
    } else if (verb === 'clog') {
      for (const key of keysOf(words))
        this.clogs.set(key, Math.max(this.clogs.get(key) ?? 0, tick + Number(words.at(3))));
    } else if (verb === 'calm') {
      this.delays.clear();
      this.clogs.clear();
    } else return verb === 'end-fault' && this.endDelay(event);
    return true;
  }

  /**
   * The code of `end-fault` names no fault, but its event has the statement's line and quotes it.
   * A line can inject several delays, as `run random` does, so the duration tells which one ends.
   */
  private endDelay({ line, tick, text }: TraceEvent): boolean {
    if (!text.startsWith('`delay ')) return false;
    const began = tick - Number(/ for (\d+)`/.exec(text)?.[1]);
    const ticks = [...this.delays.values()]
      .flat()
      .flatMap((delay) => (delay.line === line ? delay.tick : []));
    const since = ticks.includes(began) ? began : Math.min(...ticks);
    for (const [key, stack] of this.delays)
      this.delays.set(
        key,
        stack.filter((delay) => delay.line !== line || delay.tick !== since),
      );
    return true;
  }
}

/** The directions of `n0 -> n1` or `n0 <-> n1`. None unless both ends are nodes that are drawn. */
function keysOf([one = '', arrow, other = '']: readonly string[]): number[] {
  const [from, to] = [one, other].map((name) => Number(/^n(\d+)$/.exec(name)?.[1]));
  if (!(Math.max(from, to) < LANES_MAX)) return [];
  return arrow === '<->' ? [linkKey(from, to), linkKey(to, from)] : [linkKey(from, to)];
}

/**
 * `6 ticks`, `1–20 ticks` or `clogged`; empty for a fast link. It names no direction, because a
 * trace from before 2.0 has the same event for `delay 6 on 0 -> 1` and for `delay 6 on 0 <-> 1`.
 */
export function slownessText({ links, others }: SlowLinks, one: number, other: number): string {
  const texts = [linkKey(one, other), linkKey(other, one)].flatMap((key) => {
    const slowness = links.has(key) ? links.get(key) : others;
    if (slowness === undefined || slowness === 'clogged') return slowness ?? [];
    const { min, max } = slowness;
    return min === max ? `${max} ticks` : `${min}–${max} ticks`;
  });
  return [...new Set(texts)].join(', ');
}
