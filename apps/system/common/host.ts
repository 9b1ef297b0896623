// A command's environment as one object: current folder, outputs, clock and signals. Tests supply
// their own. It is unrelated to the simulated host around a Raft library.

/** Standard output or standard error. */
export interface CommandOutput {
  /** Writes text, after defusing anything that a CI system would obey as a command: see `inert`. */
  write(text: string): void;
  /** Writes a text unchanged: our own commands to a CI system, or the content of a file. */
  readonly writeCommand?: (text: string) => void;
  /** Resolves when the output's buffer has room for more, or when the command is interrupted. */
  ready(): Promise<void>;
  /** Whether the output is a terminal. */
  readonly terminal: boolean;
  /** The width in characters, or 80 if it is unknown. */
  readonly columns: number;
  /** The colour support: 0 for none, 1 for sixteen colours, 2 and 3 for more. */
  readonly colours: ColourLevel;
}

/** Writes an object, or several, one per line. */
export function writeJson(out: CommandOutput, objects: object | readonly object[]): void {
  const lines = [objects].flat();
  if (lines.length > 0) out.write(lines.map((object) => `${JSON.stringify(object)}\n`).join(''));
}

/** The longest line that fits an output: the terminal's width, or no limit in a pipe or a file. */
export function maxLineWidth({ terminal, columns }: CommandOutput): number {
  return terminal ? columns : Infinity;
}

/** The column at which prose is wrapped. Pipes and files are wrapped too, to stay readable. */
export function proseWrapWidth({ terminal, columns }: CommandOutput): number {
  return terminal ? columns : 100;
}

export type ColourLevel = 0 | 1 | 2 | 3;

/** A command's environment: its current folder, outputs, clock and signals. */
export interface CommandHost {
  /** Absolute path of the current folder. */
  readonly folder: string;
  /**
   * Absolute path by which the command was started. If it is absent, reports call the command
   * `whitewater`.
   */
  readonly script?: string;
  /** Whether plain `npm start` started the command, whose report must then fit one screen. */
  readonly isNpmStart?: boolean;
  /** In a job of GitHub Actions, the absolute path of its repository. */
  readonly workspace?: string | undefined;
  /** In a job of GitHub Actions, the current size of the step's summary in bytes. */
  readonly summaryBytes?: () => number;
  /**
   * When the command was started, by `Date.now()`. If another command has begun to build the
   * adapter since then, this command uses that build instead of making its own.
   */
  readonly startedMs?: number | undefined;
  /**
   * The files of the code under test that have changed since the command began. Undefined if none
   * has.
   */
  readonly codeChanged?: (() => readonly SourceFileChange[] | undefined) | undefined;
  readonly out: CommandOutput;
  readonly err: CommandOutput;
  /**
   * Aborted when the user wants the command to end, or when its output can no longer be written.
   */
  readonly interrupted: AbortSignal;
  /** A clock in milliseconds, only for reporting speed and progress. It never affects a run. */
  now(): number;
  /**
   * Asks a question, and resolves to whether the answer is yes. Without a terminal, it resolves to
   * false.
   */
  readonly confirm?: (question: string) => Promise<boolean>;
  /** Reads all of standard input, up to a limit of `bytesMax`. */
  readInput(bytesMax: number, decode?: FileDecoder): Promise<FileReadResult>;
}

/**
 * Yields to the event loop, so that signals are handled. Long work calls it every few milliseconds.
 */
export function yieldToEventLoop(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

export interface SourceFileChange {
  readonly file: string;
  readonly how: 'has changed' | 'was added' | 'was removed';
}

/** A file's text, or why it cannot be read. */
export type FileReadResult =
  | { readonly ok: true; readonly text: string }
  | { readonly ok: false; readonly problem: string; readonly isTooLarge?: true };

/** Turns the bytes of a file into its text. `shown` is the file's name for error messages. */
export type FileDecoder = (bytes: Buffer, shown: string) => FileReadResult;
