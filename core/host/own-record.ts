// A node stores the sum of its answers, and a small state too. After a restart, it must arrive at both again.

import { dataChecksumOf, type LogIndex, type NodeId } from '../index.ts';
import type { Applier } from './applier.ts';
import type { Facts } from './records.ts';

/** The most characters of a state that is recorded. */
const STATE_SIZE_MAX = 100_000;

export class OwnRecord {
  /** The node may neither serve nor lead before it has applied this much, all of which is committed. */
  readonly dueIndex: LogIndex;
  private readonly id: NodeId;
  private readonly applier: Applier;
  private readonly stored: Facts;
  private stateSize = 0;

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
    if (position.index === state?.index && !this.hasState(state.text))
      throw this.contradiction('reaches another state');
  }

  /** What to store, now that a quorum agrees up to `agreed`. With `isQuiet`, the state may be looked at. */
  update(facts: Facts, agreed: LogIndex, isQuiet: boolean): Facts {
    const { position, answers, versions } = this.applier;
    const sum = agreed > (facts.answers?.[1] ?? 0) ? answers.at(agreed) : undefined;
    if (sum !== undefined) return { ...facts, answers: [answers.since, agreed, sum] };
    const { index } = position;
    const isDue = isQuiet && index === facts.answers?.[1] && index !== facts.state?.index;
    if (!isDue || versions.isDurable || this.stateSize > STATE_SIZE_MAX) return facts;
    const text = versions.snapshot();
    this.stateSize = text.length;
    return text.length > STATE_SIZE_MAX ? facts : { ...facts, state: { index, text } };
  }

  /**
   * New code may have a new format, so both states are compared in that. A machine whose snapshot changes by a mere
   * round trip, as with a timestamp, is not comparable.
   */
  private hasState(recorded: string): boolean {
    const { versions, position } = this.applier;
    const own = versions.snapshot();
    if (own === recorded) return true;
    const roundTrip = (text: string): number => {
      versions.restore(text, position);
      return wordsOf(versions.snapshot());
    };
    return roundTrip(recorded) === wordsOf(own) || roundTrip(own) !== wordsOf(own);
  }

  private contradiction(what: string): Error {
    const { id, applier } = this;
    return new Error(
      `n${id} ${what} than before its restart, up to entry ${applier.position.index}, so its state machine has changed or is not deterministic. Its data is unchanged. Start it with the code that it had before. To change the machine on purpose, give it a new \`version\``,
    );
  }
}

/** A checksum of the words and numbers in a text, in any order. */
function wordsOf(text: string): number {
  const words = text.match(/-?[\p{L}\p{N}]+/gu) ?? [];
  return words.reduce((sum, word) => (sum + dataChecksumOf(word)) | 0, 0);
}
