// Places in an implementation's code at which a test can pause goroutines.

export interface PausePoint {
  /** The enclosing function and the place's ordinal in it, such as `Start/2`. Stays the same when lines move. */
  readonly name: string;
  /** The file and line, such as `raft.go:76`. */
  readonly where: string;
}

/** Which of the goroutines that reach a pause point are paused there. */
export const GOROUTINE_PAUSE_MODES = ['next', 'all', 'none'] as const;
export type GoroutinePauseMode = (typeof GOROUTINE_PAUSE_MODES)[number];

/** Reports that a goroutine was paused at a place (`waits`), or has resumed. */
export interface PausedGoroutine {
  readonly place: string;
  /** The goroutine's line and function, followed by its callers. */
  readonly where: string;
  readonly waits: boolean;
}

/** The function name in the name of a pause point: `Start` for `Start/2`. */
export function functionOfPausePoint(place: string): string {
  return place.replace(/\/\d*$/, '');
}
