// A node stores the sum of its answers, and a small state too. After a restart, it must arrive at both again.

import type { LogIndex, NodeId } from '../index.ts';
import type { Applier } from './applier.ts';
import type { Facts } from './records.ts';
import type { Sample } from './samples.ts';
import { areDifferent, type State } from './states.ts';

/** The most characters of a state that is recorded. */
const STATE_SIZE_MAX = 100_000;

export class OwnRecord {
  /** The node may neither serve nor lead before it has applied this much, all of which is committed. */
  readonly dueIndex: LogIndex;
  private readonly id: NodeId;
  private readonly applier: Applier;
  private readonly stored: Facts;

  constructor(id: NodeId, applier: Applier, stored: Facts) {
    this.id = id;
    this.applier = applier;
    this.stored = stored;
    this.dueIndex = stored.answers?.[1] ?? 0;
  }

  /** Call it after each entry. Errors: throws if the node has contradicted its record. */
  check(): void {
    const { position, answers } = this.applier;
    if (position.index > this.dueIndex) return;
    const [since, index, sum] = this.stored.answers ?? [];
    if (position.index === index && answers.since === since && answers.at(index) !== sum)
      throw this.contradiction('gives other answers');
    const { state } = this.stored;
    if (position.index === state?.index && this.differsFrom(state))
      throw this.contradiction('reaches another state');
  }

  /** What to store, now that a quorum agrees up to `agreed`. No majority may contradict `sample`. */
  update(facts: Facts, agreed: LogIndex, sample?: Sample): Facts {
    const { answers } = this.applier;
    const sum = agreed > (facts.answers?.[1] ?? 0) ? answers.at(agreed) : undefined;
    if (sum !== undefined) return { ...facts, answers: [answers.since, agreed, sum] };
    if (sample === undefined) return facts;
    const { index, origin, text } = sample;
    const isDue = index === facts.answers?.[1] && index !== facts.state?.index;
    return isDue && text.length <= STATE_SIZE_MAX
      ? { ...facts, state: { index, origin, text } }
      : facts;
  }

  private differsFrom(recorded: State): boolean {
    const { applier } = this;
    const { origin } = applier.versions;
    if (origin === undefined) return false;
    const own = { origin, text: applier.versions.snapshot() };
    return areDifferent(applier, own, recorded, applier.position);
  }

  private contradiction(what: string): Error {
    const { id, applier } = this;
    return new Error(
      `n${id} ${what} than before its restart, up to entry ${applier.position.index}, so its state machine has changed or is not deterministic. Its data is unchanged. Start it with the code that last ran on this data. To change the machine on purpose, or to undo a change that a majority runs, give it a new \`version\``,
    );
  }
}
