// Collects the items of a whole diagram, for formats that cannot be drawn row by row, up to a
// limit.

import type { Endpoint, TraceEvent } from '../../index.ts';
import type { Diagram, DiagramItem } from './model.ts';
import { DiagramReader, type ReaderOptions } from './reader.ts';

/** Returned instead of a diagram that has too many rows. */
export interface DiagramTooLong {
  readonly rows: number;
  /** A window that ends at this tick would fit. */
  readonly fitsTo: number;
}

/** Collects a diagram, event by event. */
export class DiagramCollector {
  private readonly options: ReaderOptions;
  private readonly itemsMax: number;
  private readonly reader: DiagramReader;
  private items: DiagramItem[] = [];
  private rows = 0;
  private fitsTo = 0;

  constructor(options: ReaderOptions, itemsMax: number) {
    this.options = options;
    this.itemsMax = itemsMax;
    this.reader = new DiagramReader(options, (item) => this.keep(item));
  }

  add(event: TraceEvent): void {
    this.reader.add(event);
  }

  /** Returns the diagram of a trace that ends in this tick. */
  finish(title: string, lanes: readonly Endpoint[], tick: number): Diagram | DiagramTooLong {
    const leftOut = this.reader.finish(tick);
    if (this.rows > this.itemsMax) return { rows: this.rows, fitsTo: this.fitsTo };
    const { window } = this.options;
    return { title, lanes, window, start: this.reader.start, items: this.items, leftOut };
  }

  private keep(item: DiagramItem): void {
    this.rows += 1;
    // Suggest only 90% of the limit, since messages that are in flight when the window closes need extra rows.
    if (this.rows * 10 < this.itemsMax * 9) this.fitsTo = Math.max(0, item.tick - 1);
    if (this.rows <= this.itemsMax) this.items.push(item);
    else this.items = [];
  }
}
