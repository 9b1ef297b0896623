// The checks make several copies of the machine for each command, and never say when one is no longer needed. So the
// program keeps only the copies that were used last, and any other is made again from its calls.

import { present } from '../luck.ts';
import type { ProgramPipe, WireCall, WireReply } from './wire.ts';

/** All calls that one copy has got, beginning with `new`. */
export type Biography = WireCall[];

const SLOTS = 16;
/** The slot for calls that leave no copy. */
const SCRATCH_SLOT = SLOTS;
/** These end the process. */
const FATAL_KINDS = ['loops', 'allocates', 'crashes'];

export class Slots {
  /** By call, state and command: the reply to an endless loop. It takes seconds, and the shrinker repeats it often. */
  readonly loops = new Map<string, WireReply>();
  private readonly pipe: ProgramPipe;
  /** The copies that the program has, the one that was used last at the end. */
  private readonly occupied = new Map<Biography, number>();
  private readonly free = Array.from({ length: SLOTS }, (_, slot) => slot);

  constructor(pipe: ProgramPipe) {
    this.pipe = pipe;
  }

  /** Makes calls that begin with a new copy, which is then dropped. */
  once(calls: readonly WireCall[]): WireReply {
    return this.ask(SCRATCH_SLOT, calls) ?? this.once(calls);
  }

  /** Makes further calls on a copy, and adds them to its biography unless one fails. */
  extend(biography: Biography, calls: readonly WireCall[]): WireReply {
    const own = this.occupied.get(biography);
    const slot = own ?? this.vacate();
    this.occupied.delete(biography);
    this.occupied.set(biography, slot);
    const reply = this.ask(slot, own === undefined ? [...biography, ...calls] : calls);
    if (reply === undefined) return this.extend(biography, calls);
    if (reply.failure === undefined) biography.push(...calls);
    else this.drop(biography);
    return reply;
  }

  endProcess(): void {
    this.pipe.end();
    for (const biography of this.occupied.keys()) this.drop(biography);
  }

  private ask(slot: number, calls: readonly WireCall[]): WireReply | undefined {
    // The pipe needs the real clock for its timeout.
    const { luck } = present;
    present.luck = undefined;
    const reply = this.pipe.ask(JSON.stringify({ slot, calls }));
    present.luck = luck;
    if (reply === undefined || FATAL_KINDS.includes(reply.failure?.kind ?? '')) this.endProcess();
    return reply;
  }

  private vacate(): number {
    if (this.free.length === 0) {
      const [oldest] = this.occupied.keys();
      this.drop(oldest);
    }
    return this.free.splice(-1)[0];
  }

  private drop(biography: Biography): void {
    const slot = this.occupied.get(biography);
    if (slot !== undefined) this.free.push(slot);
    this.occupied.delete(biography);
  }
}
