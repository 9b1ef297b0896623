// The known bugs that a run has met, and has continued after.

import type { Tolerated } from '../common/findings/finding.ts';

/** Each list is replaced, never changed, so copies share it. */
export class KnownBugs {
  /** The violations that the list of known bugs has accepted. */
  tolerated: readonly Tolerated[] = [];
  /** Those that were accepted in copies of the world, which checks run. They cannot cause later findings here. */
  toleratedInCopies: readonly Tolerated[] = [];

  add(bug: Tolerated): void {
    this.tolerated = [...this.tolerated, bug];
  }

  addFromCopy(bug: Tolerated): void {
    this.toleratedInCopies = [...this.toleratedInCopies, bug];
  }

  /** Takes the bugs that preceded a crash, which may have happened in a copy, as the run's own. */
  adopt(tolerated: readonly Tolerated[]): void {
    this.tolerated = tolerated;
  }

  copy(): KnownBugs {
    return Object.assign(new KnownBugs(), this);
  }
}
