// The lines of JSON between Whitewater and a program that holds copies of a state machine, and no checks.
// adapters/go/onraft/wire.go has the other side. Only that kit speaks this, so it may change in any release.

import type { Applied } from '../../../core/client/index.ts';

export const WIRE_VERSION = 1;

/** What a copy sees during a call: its random numbers, the first slot of each map, and milliseconds since 1970. */
export interface Surroundings {
  readonly seed?: number;
  readonly order?: number;
  readonly now?: number;
}

export interface WireEntry {
  readonly index: number;
  readonly term: number;
  readonly command: string;
}

export interface WireResult {
  readonly command: string;
  readonly outcome: string;
  readonly value: string;
}

/** `hello`, `new`, `draw`, `invariants` and `sometimes` replace the copy in their slot. `data` is in base64. */
export type WireCall = Surroundings &
  (
    | { readonly call: 'hello' | 'new' | 'state' | 'snapshot' | 'hold' | 'persist' }
    | { readonly call: 'apply'; readonly entries: readonly WireEntry[] }
    | { readonly call: 'restore'; readonly data: string }
    | { readonly call: 'draw'; readonly client: number; readonly draws: readonly number[] }
    | {
        readonly call: 'invariants' | 'sometimes';
        readonly names: readonly string[];
        readonly data: string;
        readonly entries: readonly WireEntry[];
      }
  ) & {
    /** Earlier commands by their numbers, and those of them that the program has not got yet. */
    readonly history?: readonly number[];
    readonly news?: Readonly<Record<number, WireResult>>;
  };

export interface ProgramAbout {
  readonly wire: number;
  /** The name of the machine's type. */
  readonly name: string;
  /** Whether the user gives a function for the state. Otherwise `state` is the snapshot as text. */
  readonly hasState: boolean;
  readonly isBatching: boolean;
  readonly invariants: readonly string[];
  readonly sometimes: readonly string[];
  /** By method: its file and line. */
  readonly places: Readonly<Record<string, string | undefined>>;
}

export interface WireFailure {
  /** The user's function, such as `Restore`, or the name of an invariant. */
  readonly method: string;
  /** `fails` is for a returned error, and `setup` for a mistake outside the machine. */
  readonly kind:
    'panics' | 'fails' | 'exits' | 'blocks' | 'loops' | 'allocates' | 'crashes' | 'setup';
  readonly message: string;
  readonly place?: { readonly text: string; readonly site: string; readonly line: number };
}

/** One reply has the results of all calls of a request. */
export interface WireReply {
  readonly about?: ProgramAbout;
  readonly results?: readonly Applied[];
  readonly state?: string;
  readonly data?: string;
  readonly command?: string;
  /** By name: the complaint of an invariant, or any text for a `sometimes` that is reached. */
  readonly findings?: Readonly<Record<string, string | undefined>>;
  /** Where the last `apply` has used its `clock`, a `random` number or the order of a `map`. */
  readonly sources?: Readonly<Record<string, string>>;
  /** The call must be repeated with its `history`, and all of that as `news`. */
  readonly needsHistory?: true;
  readonly failure?: WireFailure;
}

export interface ProgramPipe {
  /** Sends one request, and returns the reply. Undefined if the request must be repeated in a new process. */
  ask(line: string): WireReply | undefined;
  /** Ends the process. The next request starts a new one, whose slots are empty. */
  end(): void;
}
