// What a row of the table is, and a program that implements rows. The README has the convention.

/** Node 0 runs the steps, and node 1 is its peer. */
export type Fault =
  | 'crash peer'
  | 'restart peer'
  | 'pause peer'
  | 'resume peer'
  /** Natively the peer is paused, because loopback has no partitions. */
  | 'cut off peer'
  /** Copies of the next step's messages arrive a second late. Natively, TCP hides such copies. */
  | 'duplicate'
  /** Node 0 crashes and restarts. */
  | 'reboot';

export type RowStep =
  /** The name of a function of the program. */
  | string
  | { readonly fault: Fault }
  /** Node 0 crashes at any point of this function, and restarts. Natively it is killed at the end. */
  | { readonly rebootDuring: string };

export interface Row {
  readonly id: string;
  /** For the manual. */
  readonly does: string;
  /** All that the last step may return. A kit must produce each of them with some seed. */
  readonly outcomes: readonly string[];
  /** By default, the one function that is named like the row. */
  readonly steps?: readonly RowStep[];
  /** A crash is a power cut, for which POSIX decides. Natively it is still `kill -9`. */
  readonly powerCuts?: true;
}

export interface Commands {
  /** Gets the further arguments `ID PEER PORT`. */
  readonly native: readonly string[];
  readonly adapter: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

export interface Program {
  /** The heading of its column. */
  readonly title: string;
  /** The common rows that it implements. */
  readonly common: readonly Row[];
  /** Rows that only this program has. */
  readonly own: readonly Row[];
  /** The ids of the rows that the kit refuses, with its limit and the line. */
  readonly refused: readonly string[];
  /** Known faults of the kit: by row, exactly what it produces instead. The manual shows them. */
  readonly differs?: Readonly<Record<string, readonly string[]>>;
  /** Builds or installs what it needs, in a folder that is kept between runs. Paths are absolute. */
  readonly prepare: (folder: string) => Commands;
}

export const row = (id: string, does: string, outcomes: string[], ...steps: RowStep[]): Row => ({
  id,
  does,
  outcomes,
  ...(steps.length > 0 && { steps }),
});

export const stepsOf = ({ id, steps = [id] }: Row): readonly RowStep[] => steps;

export const rowsOf = ({ common, own }: Program): readonly Row[] => [...common, ...own];

/** The result in a line that a program has printed. */
export const resultIn = (line: string): string | undefined => /RESULT (.*);/.exec(line)?.[1];
