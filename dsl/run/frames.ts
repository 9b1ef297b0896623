// The place of a test in its text: the blocks that are being executed, one inside the other. Plain data and references to the
// immutable tree, so that a running test can be copied.

import type { Operand, Statement } from '../syntax/ast.ts';
import type { Variables } from '../syntax/test-case.ts';
import type { RandomStream } from './random/random-port.ts';

/** A statement with its file and the values of its variables: all that a report or a later check needs. */
export interface Place {
  readonly statement: Statement;
  readonly file: string;
  readonly variables: Variables;
  /** For a statement that acts later: the line of the test's file that its effects are traced with. */
  readonly line?: number;
  /** Whether a random run generated it. Such a statement is skipped if it cannot be carried out. */
  readonly isGenerated?: boolean;
  /** Whether it is carried out between two events. */
  readonly isInside?: boolean;
  /** Errors that its requests may end with. */
  readonly allowed?: readonly string[];
}

/** A block that is being executed. */
export interface Frame {
  readonly statements: readonly Statement[];
  readonly file: string;
  variables: Variables;
  /** Offset of the next statement. */
  next: number;
  /** Rounds left after this one. */
  rounds: number;
  /** For a random run, the source of its statements, and its own line. */
  readonly random: { readonly stream: RandomStream; readonly place: Place } | null;
}

/** A frame for a block. */
export function frameOf(
  statements: readonly Statement[],
  file: string,
  variables: Variables,
  rounds = 0,
): Frame {
  return { statements, file, variables, next: 0, rounds, random: null };
}

/** A frame for a random run. */
export function randomFrame(stream: RandomStream, place: Place): Frame {
  return { ...frameOf([], place.file, place.variables), random: { stream, place } };
}

/** The variables inside a definition that is called with `values`. */
export function bound(
  parameters: readonly { readonly name: string }[],
  values: readonly Operand[],
): Variables {
  const variables = new Map<string, Operand>();
  for (const [offset, { name }] of parameters.entries()) {
    const value = values[offset];
    if (value !== undefined) variables.set(name, value);
  }
  return variables;
}

/** The frames of a test, the innermost last. Empty after the last statement. */
export class FrameStack {
  private readonly frames: Frame[];

  constructor(frames: readonly Frame[] = []) {
    this.frames = [...frames];
  }

  /** The number of frames. */
  get depth(): number {
    return this.frames.length;
  }

  /** The innermost frame. */
  get top(): Frame | undefined {
    return this.frames.at(-1);
  }

  /** Whether no statement is left. */
  get isDone(): boolean {
    const [frame] = this.frames;
    if (frame === undefined) return true;
    return this.frames.length === 1 && frame.next >= frame.statements.length;
  }

  push(frame: Frame): void {
    this.frames.push(frame);
  }

  pop(): void {
    this.frames.pop();
  }

  /** Gives a variable a value for all statements that have not begun. */
  bind(name: string, value: Operand): void {
    for (const frame of this.frames) frame.variables = new Map(frame.variables).set(name, value);
  }

  /** Takes the next statement of a frame; null at its end. */
  next(frame: Frame): Place | null {
    const statement = frame.statements[frame.next];
    if (statement === undefined) return null;
    frame.next += 1;
    return { statement, file: frame.file, variables: frame.variables };
  }

  /** The statement that began last. */
  current(): Place | null {
    const frame = this.frames.findLast(({ statements }) => statements.length > 0);
    const statement = frame === undefined ? undefined : begunIn(frame);
    if (frame === undefined || statement === undefined) return null;
    return { statement, file: frame.file, variables: frame.variables };
  }

  /** The line of `file` that is running. Inside a definition of another file, it is the line of the call. */
  lineIn(file: string, place: Place): number {
    if (place.line !== undefined) return place.line;
    if (place.file === file) return place.statement.span.line;
    const caller = this.frames.findLast((frame) => frame.file === file);
    return caller === undefined ? 0 : (begunIn(caller)?.span.line ?? 0);
  }

  /** A place that keeps its line in `file` after the call of its definition has returned. */
  pin(file: string, place: Place): Place {
    // In V8, a spread with a new field gets a new shape each time, which slows every reader down.
    return Object.assign({}, place, { line: this.lineIn(file, place) });
  }

  copy(): FrameStack {
    return new FrameStack(
      this.frames.map((frame) => {
        const { random } = frame;
        if (random === null) return { ...frame };
        return { ...frame, random: { ...random, stream: random.stream.copy() } };
      }),
    );
  }
}

/** The statement of a frame that began last. */
function begunIn({ statements, next }: Frame): Statement | undefined {
  return statements[Math.max(0, next - 1)];
}
