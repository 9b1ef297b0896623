// What test/setup/record-blocks.ts writes about one test file.

export interface Recording {
  /** The test file, as a guard names it. */
  readonly guard: string;
  readonly seconds: number;
  /**
   * For each source file, V8's ranges of characters in its compiled code. A range overrides the
   * earlier ones that contain it.
   */
  readonly ranges: Record<string, readonly (readonly [from: number, to: number, count: number])[]>;
}
