// What the rules, coverage and explanations can see: a world, and what its checks have learnt about it.

import type { WorldView } from '../state/view.ts';
import type { Checks } from './checks.ts';
import type { SafetyChecker } from './facts/checker.ts';
import type { ClientHistory } from './facts/clients/client-history.ts';
import type { Evidence } from './facts/evidence.ts';
import type { TraceEvent } from '../trace/trace.ts';

export interface CheckedWorld extends WorldView {
  /** @internal */
  readonly checks: Checks;
  readonly checker: SafetyChecker;
  /** What messages have shown about the nodes. */
  readonly evidence: Evidence;
  readonly history: ClientHistory;
  /** Null when no trace is kept. */
  readonly trace: { readonly events: readonly TraceEvent[] } | null;
}
