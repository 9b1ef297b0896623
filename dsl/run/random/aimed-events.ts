// Lets a random run answer an event in the middle of one of its statements, such as a wait. The answer is a `when` statement,
// which is recorded before the statement that was running. There it fires at the same moment, because a random run hears only
// of the first event of each kind on each node since that statement began.

import type { NodeEvent } from '../../../sim/index.ts';
import type { Statement } from '../../syntax/ast.ts';
import type { Place } from '../frames.ts';
import type { RunState } from '../run.ts';

/** The events during one statement of a random run. */
export class AimedEvents {
  private events: NodeEvent[] = [];
  /** How many of them the random run has heard of. */
  private told = 0;

  get hasNews(): boolean {
    return this.told < this.events.length;
  }

  /** Another statement begins. */
  clear(): void {
    if (this.events.length > 0) this.events = [];
    this.told = 0;
  }

  note(event: NodeEvent): void {
    if (!this.events.some(({ kind, node }) => kind === event.kind && node === event.node))
      this.events.push(event);
  }

  /**
   * The `when` statements that react to the oldest event that the generator has not seen. Each gets
   * the source position of the statement that began the random run.
   */
  answerNext({ frames, world, test }: RunState): readonly Place[] {
    const event = this.events[this.told];
    this.told += 1;
    const random = frames.top?.random;
    if (!random) return [];
    const place = { ...frames.pin(test.file, random.place), isGenerated: true };
    const answers: readonly Statement[] = random.stream.aimAt?.(event, world) ?? [];
    return answers.map((statement) => ({ ...place, statement }));
  }

  copy(): AimedEvents {
    const copy = new AimedEvents();
    copy.events = this.events.slice();
    copy.told = this.told;
    return copy;
  }
}
