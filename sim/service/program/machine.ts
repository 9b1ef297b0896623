// One copy of a state machine that lives in another program, in the form of the machines that `Host` takes.
// Its `snapshot` gives the text to compare, and its `restore` takes what `bytes` has given.

import type { Applied, StateMachine } from '../../../core/client/index.ts';
import { present } from '../luck.ts';
import { ServiceMistake } from '../mistake.ts';
import { mistakeOfFailure, needsStateFunction } from './failures.ts';
import type { Biography, Slots } from './slots.ts';
import type { ProgramAbout, Surroundings, WireCall, WireEntry, WireReply } from './wire.ts';

/** What a copy has shown that took a snapshot, applied some entries, and then persisted it. */
export interface LateSnapshot {
  readonly bytes: string;
  readonly results: readonly Applied[];
  /** The state after those entries. */
  readonly text: string;
}

/** Go counts nanoseconds in 64 bits, which end in the year 2262. */
const NOW_MAX = 9e12;

const SOURCE_TEXTS: Readonly<Record<string, string>> = {
  clock: 'reads the clock',
  random: 'draws a random number',
  map: 'ranges over a map',
};

/** Errors: all methods throw a `ServiceMistake` if the program reports a failure. */
export class ProgramMachine implements StateMachine {
  // With private fields, no report takes these for a part of the state.
  readonly #slots: Slots;
  readonly #about: ProgramAbout;
  readonly #biography: Biography = [];
  /** The calls that wait for one with a result, which saves their round trips. */
  #unsent: WireCall[] = [{ call: 'new', ...surroundings() }];
  #text: string | undefined;
  #command: string | undefined;
  #bytes: string | undefined;
  #expectsBytes = false;

  constructor(slots: Slots, about: ProgramAbout) {
    this.#slots = slots;
    this.#about = about;
  }

  apply({ index, term, command }: WireEntry): Applied {
    this.#command = command;
    const entries = [{ index, term, command }];
    const {
      results = [],
      sources = {},
      state,
      data,
    } = this.#ask(
      { call: 'apply', entries, ...surroundings() },
      { call: 'state', ...sameSurroundings() },
      ...(this.#expectsBytes ? [{ call: 'snapshot', ...sameSurroundings() } as const] : []),
    );
    this.#bytes = data;
    for (const [source, place] of Object.entries(sources))
      present.luck?.noteUse(SOURCE_TEXTS[source], place);
    this.#text = state ?? '';
    return results[0];
  }

  read(): never {
    const message = 'a raft.FSM has no queries, so a test on it cannot read';
    const headline = 'The test cannot run';
    throw new ServiceMistake(message, {
      headline,
      expected: '`sends`',
      observed: 'a read',
      isOfRequest: true,
    });
  }

  snapshot(): string {
    return (this.#text ??= this.#ask({ call: 'state', ...sameSurroundings() }).state ?? '');
  }

  restore(data: string): void {
    this.#unsent.push({ call: 'restore', data, ...surroundings() });
    this.#text = this.#bytes = undefined;
  }

  endProcess(): void {
    this.#slots.endProcess();
  }

  expectBytes(): void {
    this.#expectsBytes = this.#about.hasState;
  }

  /** The snapshot in base64. Without `State`, it must not change with the order of maps, the time or chance. */
  bytes(): string {
    const same = sameSurroundings();
    if (this.#about.hasState)
      return this.#bytes ?? this.#ask({ call: 'snapshot', ...same }).data ?? '';
    const text = this.snapshot();
    const other = { ...surroundings(), order: same.order + 1 };
    const { data = '', state = '' } = this.#ask(
      { call: 'snapshot', ...same },
      { call: 'state', ...other },
    );
    if (state === text) return data;
    throw needsStateFunction(
      'two snapshots of one state differ, as with the order of a map or a time',
    );
  }

  /** The entries are one batch, if the machine takes batches. */
  persistAfter(entries: readonly WireEntry[]): LateSnapshot {
    this.#command = entries.at(-1)?.command;
    const same = sameSurroundings();
    const {
      data = '',
      results = [],
      state = '',
    } = this.#ask(
      { call: 'hold', ...same },
      {
        call: 'apply',
        entries: entries.map(({ index, term, command }) => ({ index, term, command })),
        ...same,
      },
      { call: 'persist', ...same },
      ...(this.#about.isBatching ? [{ call: 'state', ...same } as const] : []),
    );
    this.#text = this.#bytes = undefined;
    return { bytes: data, results, text: state };
  }

  #ask(...calls: readonly WireCall[]): WireReply {
    const { loops } = this.#slots;
    const occasion = (): string => [calls[0].call, this.#text, this.#command].join('\n');
    const known = loops.size > 0 ? loops.get(occasion()) : undefined;
    const reply = known ?? this.#slots.extend(this.#biography, [...this.#unsent, ...calls]);
    if (reply.failure?.kind === 'loops' && this.#text !== undefined) loops.set(occasion(), reply);
    if (reply.failure !== undefined) throw mistakeOfFailure(reply.failure, this.#command);
    this.#unsent = [];
    return reply;
  }
}

/** Those of the copy whose call is in progress. Its clock moves on, so that its timers fire. */
function surroundings(): Surroundings {
  return { ...sameSurroundings(), now: Math.min(present.luck?.now() ?? 0, NOW_MAX) };
}

/** Without a time, the copy's clock stays where it is. */
function sameSurroundings(): Required<Omit<Surroundings, 'now'>> {
  const { luck } = present;
  return { seed: luck?.bits() ?? 0, order: luck?.firstSlot() ?? 0 };
}
