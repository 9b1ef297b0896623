// Lets the generator react to an event in the middle of a statement, for example by crashing a node just as it
// is elected during `tick 20`. The reaction is recorded as a `when` statement above that `tick 20`.
//
// On replay, the `when` fires at the first matching event. That is the same moment, because the generator is
// shown only the first event of each kind on each node since the statement began.

import type { NodeEvent } from '../../sim/index.ts';
import type { Statement } from '../syntax/ast.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import type { RunState } from '../context/run.ts';

/** The events during one statement of a random run. */
export class AimedEvents {
  private events: NodeEvent[] = [];
  /** How many of `events` the generator has seen. */
  private seenCount = 0;

  get hasNews(): boolean {
    return this.seenCount < this.events.length;
  }

  /** Forgets all events. Called before each statement. */
  clear(): void {
    if (this.events.length > 0) this.events = [];
    this.seenCount = 0;
  }

  note(event: NodeEvent): void {
    if (!this.events.some(({ kind, node }) => kind === event.kind && node === event.node))
      this.events.push(event);
  }

  /**
   * The `when` statements that react to the oldest event that the generator has not seen. Each gets
   * the source position of the statement that began the random run.
   */
  answerNext({ frames, world, test }: RunState): readonly StatementContext[] {
    const event = this.events[this.seenCount];
    this.seenCount += 1;
    const random = frames.top?.random;
    // The generator aims only at reported events. A derived one would take a replay's `when`, so it
    // hides the later ones of its kind.
    if (!random || event.isDerived === true) return [];
    const place = { ...frames.pin(test.file, random.place), isGenerated: true };
    const reactions: readonly Statement[] = random.stream.aimAt?.(event, world) ?? [];
    return reactions.map((statement) => ({ ...place, statement }));
  }

  copy(): AimedEvents {
    const copy = new AimedEvents();
    copy.events = this.events.slice();
    copy.seenCount = this.seenCount;
    return copy;
  }
}
