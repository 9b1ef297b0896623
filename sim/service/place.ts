// Where in the user's code something has happened.

export interface Place {
  /** Such as `Locks.apply (/work/locks.mjs:12:5)`. */
  readonly text: string;
  /** The function, or else the name of its file. */
  readonly site: string;
  readonly line: number;
}

const FRAME = /^\s+at (?:(.+?) \()?(?:file:\/\/)?((?!node:).+?)(?:\?[\w=-]+)?:(\d+):(\d+)\)?$/;

/** The innermost frame of an error's stack, after `skipped` frames, that is not of Node or of a package. */
export function placeOf(error: unknown, skipped = 0): Place | undefined {
  const lines = error instanceof Error ? (error.stack ?? '').split('\n') : [];
  const frames = lines
    .filter((line) => /^\s+at /.test(line))
    .slice(skipped)
    .filter((line) => !/[( ]node:/.test(line))
    .flatMap((line) => [FRAME.exec(line)].filter((frame) => frame !== null));
  const frame = frames.find(([, , file]) => !file.includes('node_modules')) ?? frames.at(0);
  if (frame === undefined) return undefined;
  const [, , file, line, column] = frame;
  const name = frame.at(1);
  const at = `${file}:${line}:${column}`;
  return {
    text: name === undefined ? at : `${name} (${at})`,
    site: name ?? file.replace(/.*[\\/]/, ''),
    line: Number(line),
  };
}
