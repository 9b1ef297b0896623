import type { Switches } from '../raft/switches.ts';

/** Cases that some correct Rafts reach, but that no scenario can bring about in some designs. */
export interface Unreachable {
  /** A pattern for `matchesCase`. */
  readonly cases: string;
  /** Without it, the reason holds for every design. */
  readonly in?: (on: Switches) => boolean;
  readonly because: string;
  /** A run may still reach these cases by chance, which does not disprove the reason. */
  readonly isRare?: true;
}
