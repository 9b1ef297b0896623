// Where in the user's code something has happened.

export interface Place {
  /** Such as `Locks.apply (/work/locks.mjs:12:5)`. */
  readonly text: string;
  /** The function, or else the name of its file. */
  readonly site: string;
  readonly line: number;
}

/** A frame of a stack, or the line above a syntax error's excerpt, which has no column. */
const FRAME =
  /^(?:\s+at (?:(.+?) \(|async )?|(?=file:|\/|[A-Z]:\\))(.+?)(?:\?[\w=-]+)?:(\d+)(?::(\d+))?\)?$/gm;

/** The places in an error's stack, the innermost first. `file` is a path or a URL. */
export function framesOf(error: unknown) {
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  return Array.from(stack.matchAll(FRAME), (frame) => ({
    name: frame.at(1),
    file: frame[2],
    line: Number(frame[3]),
    column: frame.at(4),
  }));
}

/** The innermost frame of an error's stack, after `skipped` frames, that is not of Node or of a package. */
export function placeOf(error: unknown, skipped = 0): Place | undefined {
  const frames = framesOf(error)
    .slice(skipped)
    .filter(({ file, column }) => column !== undefined && !file.startsWith('node:'));
  const frame = frames.find(({ file }) => !file.includes('node_modules')) ?? frames.at(0);
  if (frame === undefined) return undefined;
  const { name, file, line, column = '' } = frame;
  const at = `${file.replace(/^file:\/\//, '')}:${line}:${column}`;
  return {
    text: name === undefined ? at : `${name} (${at})`,
    site: name ?? file.replace(/.*[\\/]/, ''),
    line,
  };
}
