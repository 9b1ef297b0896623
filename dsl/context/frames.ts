// The interpreter's call stack: the nested blocks that a test is executing. It holds only plain data and
// references to the immutable syntax tree, so that a running test can be copied.

import type { Operand, Statement } from '../syntax/ast.ts';
import type { Variables } from '../syntax/test-case.ts';
import type { RandomStream } from './random-port.ts';
import type { StatementContext } from '../syntax/statement-context.ts';

/** A block that is being executed. */
export interface Frame {
  readonly statements: readonly Statement[];
  readonly file: string;
  variables: Variables;
  /** Offset of the next statement. */
  next: number;
  /** How many iterations of a `repeat` remain after the current one. */
  rounds: number;
  /** For `run random`: the generator of its statements, and the `run random` line itself. Otherwise null. */
  readonly random: { readonly stream: RandomStream; readonly place: StatementContext } | null;
}

export function frameOf(
  statements: readonly Statement[],
  file: string,
  variables: Variables,
  rounds = 0,
): Frame {
  return { statements, file, variables, next: 0, rounds, random: null };
}

export function randomFrame(stream: RandomStream, place: StatementContext): Frame {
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

  get depth(): number {
    return this.frames.length;
  }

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
  next(frame: Frame): StatementContext | null {
    const statement = frame.statements[frame.next];
    if (statement === undefined) return null;
    frame.next += 1;
    return { statement, file: frame.file, variables: frame.variables };
  }

  /** The statement that began last. */
  current(): StatementContext | null {
    const frame = this.frames.findLast(({ statements }) => statements.length > 0);
    const statement = frame === undefined ? undefined : currentStatementOf(frame);
    if (frame === undefined || statement === undefined) return null;
    return { statement, file: frame.file, variables: frame.variables };
  }

  /** The line of `file` that is running. Inside a definition of another file, it is the line of the call. */
  lineIn(file: string, place: StatementContext): number {
    if (place.line !== undefined) return place.line;
    if (place.file === file) return place.statement.span.line;
    const caller = this.frames.findLast((frame) => frame.file === file);
    return caller === undefined ? 0 : (currentStatementOf(caller)?.span.line ?? 0);
  }

  /**
   * Stores the current line of `file` in the place, for a statement that acts after its definition has
   * returned.
   */
  pin(file: string, place: StatementContext): StatementContext {
    // Not a spread: V8 would give each result a new hidden class, which slows down all code that reads a
    // `StatementContext`.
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

function currentStatementOf({ statements, next }: Frame): Statement | undefined {
  return statements[Math.max(0, next - 1)];
}
