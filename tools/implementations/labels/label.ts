// What an AI model has judged about an entry of `adapters/known/`. A list has no fields for it.

/**
 * Why an entry is not counted. A defect breaks a rule of Raft or a promise of the library's manual (or else it is
 * `by design`), can be reached through the public API by a host that the manual allows (or else it is `out of reach`),
 * and has a cause of its own (or else it is `counted elsewhere`).
 */
export const EXEMPTIONS = ['by design', 'out of reach', 'counted elsewhere'] as const;

export type Exempt = readonly [(typeof EXEMPTIONS)[number], because: string];

/** What a user sees, the worst first. */
export const IMPACTS = ['lost write or divergence', 'stale read', 'crash', 'stall'] as const;

export type Impact = (typeof IMPACTS)[number];

/** How an entry was first found, and how a page says that. */
export const FINDERS = {
  suite: 'the suite',
  fuzz: 'random runs',
  'suite or fuzz': 'the suite or random runs',
  reading: 'reading the source or a public report',
  'not recorded': 'not recorded',
} as const;

export interface Label {
  readonly found: keyof typeof FINDERS;
  /** Whether others have reported or fixed the same cause. The entry's `upstream` says where. */
  readonly status: 'fixed' | 'reported' | 'unreported';
  readonly exempt?: Exempt | undefined;
  /** The folder of its report, in `adapters/NAME/reports/`. */
  readonly report?: string;
  /**
   * A scenario in `adapters/NAME/findings/` and what it ends at, if no case of the list shows what a user sees.
   * It has no impact if, for example, only a debug assertion or the adapter makes the case a crash.
   */
  readonly shownBy?: readonly [file: string, impact?: Impact];
  /** What a test on the library alone ends at, if that is worse than what any scenario shows. */
  readonly testShows?: Impact;
}

/** By title. */
export type Labels = Readonly<Record<string, Label | undefined>>;
