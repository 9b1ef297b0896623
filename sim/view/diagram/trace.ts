// A diagram of a running test: it shows every event as soon as it is complete, and keeps nothing.

import type { TraceEvent } from '../../index.ts';
import { LaneStates } from './lane-states.ts';
import { DiagramReader } from './reader.ts';
import { TextDiagram, type TextDiagramOptions } from './text.ts';

const SHOW_EVERYTHING = {
  window: { from: 0, to: Infinity },
  heartbeats: true,
  storage: true,
  latecomers: [],
};

/** Draws the events of a trace as they come. */
export class TraceDiagram {
  private readonly reader: DiagramReader;
  private lines: string[] = [];
  private tick = 0;

  /**
   * `nodes` is the initial number of nodes, of which the last `learners` are learners. Later nodes and clients
   * get a lane when they appear.
   */
  constructor(nodes: number, look: TextDiagramOptions, learners = 0) {
    const lanes = Array.from({ length: nodes }, (_, id) => id);
    const diagram = new TextDiagram(
      lanes,
      new LaneStates({ voters: nodes - learners, learners }),
      look,
    );
    this.reader = new DiagramReader(SHOW_EVERYTHING, (item) =>
      this.lines.push(...diagram.row(item)),
    );
  }

  /** Takes the next events. Returns the lines that are complete. */
  take(events: readonly TraceEvent[]): string[] {
    for (const event of events) {
      this.reader.add(event);
      this.tick = event.tick;
    }
    return this.complete();
  }

  /** Returns the remaining lines at the end of the trace. */
  flush(): string[] {
    this.reader.finish(this.tick);
    return this.complete();
  }

  private complete(): string[] {
    const { lines } = this;
    this.lines = [];
    return lines;
  }
}
