// What the language and the generator know about a kind of fault or operation in random runs.

import type { ExcludableFault, Implementation, Requirement, World } from '../../../sim/index.ts';

/** Faults and operations of one family are chosen together. */
export type FaultFamily = 'network' | 'nodes' | 'disks' | 'clocks' | 'operators' | 'clients';

export interface FaultRecord {
  readonly help: string;
  readonly family: FaultFamily;
  /** How many runs use it, in percent. */
  readonly likelihood: number;
  /** How often it occurs in these runs, compared with other kinds. */
  readonly weight: number;
  /** Whether it is several faults in a row. */
  readonly isSequence?: boolean;
  /** What an implementation must be able to do for it to have its effect. */
  readonly needs?:
    readonly Requirement[] | ((about: Implementation, edition: World['edition']) => boolean);
  /** What it does that a library's model may exclude. It is not drawn then, unless a test names it. */
  readonly causes?: readonly ExcludableFault[];
  /** Only editions with this switch draw it, unless a test names it. */
  readonly drawnIf?: keyof World['edition'];
  /**
   * If true, this kind is never drawn for an implementation that lacks its `needs`, so it does not
   * affect that implementation's runs. Other kinds are drawn even if they cannot be carried out.
   */
  readonly isDrawnOnlyIfPossible?: boolean;
}
