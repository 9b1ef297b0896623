// Places in an implementation's code at which a test can pause goroutines.

export interface Place {
  /** Its function and its ordinal there, such as `Start/2`. An added line does not change it. */
  readonly name: string;
  /** Such as `raft.go:76`. */
  readonly where: string;
}

/** Which goroutines wait at a place. */
export const GOROUTINES = ['next', 'all', 'none'] as const;
export type Goroutines = (typeof GOROUTINES)[number];

/** A goroutine that begins to wait at a place, or goes on. */
export interface PausedGoroutine {
  readonly place: string;
  /** Its line and function, and their callers. */
  readonly where: string;
  readonly waits: boolean;
}

/** `Start` for `Start/2`. */
export function functionOf(place: string): string {
  return place.replace(/\/\d*$/, '');
}
