// What the language and the generator know about a kind of fault or operation in random runs.

import type {
  EditionName,
  ExcludableFault,
  Implementation,
  Requirement,
} from '../../../sim/index.ts';

/** Faults and operations of one family are chosen together. */
export type FaultFamily = 'network' | 'nodes' | 'disks' | 'clocks' | 'operators' | 'clients';

export interface FaultRecord {
  readonly help: string;
  readonly family: FaultFamily;
  /** How many runs use this kind, in percent. */
  readonly likelihood: number;
  /** How often this kind is drawn in a run that uses it, relative to the other kinds. */
  readonly weight: number;
  /** Whether this kind is several faults in a row. */
  readonly isSequence?: boolean;
  /** What an implementation must be able to do for this kind to have its effect. */
  readonly needs?: readonly Requirement[] | ((about: Implementation) => boolean);
  /** The fewest nodes on which this kind has its effect. Default: 2 in the family `network`, and otherwise 1. */
  readonly nodesMin?: number;
  /** What else the cluster must have for this kind to occur. A test that names it, and never has it, says so. */
  readonly requires?: string;
  /**
   * The classes of faults that this kind causes. If a library's fault model excludes one of them, the kind is
   * drawn only when a test names it.
   */
  readonly causes?: readonly ExcludableFault[];
  /** The first edition that draws this kind. A test of any edition can name the kind. */
  readonly since?: EditionName;
  /**
   * If true, this kind is never drawn for an implementation that lacks its `needs`, so it does not
   * affect that implementation's runs. Other kinds are drawn even if they cannot be carried out.
   */
  readonly isDrawnOnlyIfPossible?: boolean;
}
