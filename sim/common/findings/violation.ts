// What a check reports when a property does not hold.

import type { LogIndex, NodeId, RequestId, Term } from '../../../core/index.ts';
import type { PropertyId } from './properties.ts';
import type { ReportedAt } from './stack.ts';
import type { EvidenceKind } from './strictness.ts';

/**
 * The nodes, entry, term and requests that a failure is about. Reports use them to select the relevant events,
 * and the viewer highlights them.
 */
export interface Subjects {
  readonly nodes?: readonly NodeId[] | undefined;
  readonly index?: LogIndex | undefined;
  readonly term?: Term | undefined;
  readonly requests?: readonly RequestId[];
}

/**
 * A violation of a property. `property`, `rule` and `facts` identify the bug across runs and releases, so they
 * must stay stable. The other texts describe this run to a person, and may be reworded.
 */
export interface Violation {
  readonly property: PropertyId;
  /** The stable code of the violated rule, such as `vote-not-durable`. */
  readonly rule?: string;
  /** Circumstances that tell causes apart, sorted: stable codes without nodes, indexes or ticks. */
  readonly facts?: readonly string[];
  /**
   * Codes for further circumstances that may have caused the violation. New codes go here, because released
   * lists and signatures rely on `facts` staying as they are.
   */
  readonly details?: readonly string[];
  /** Overrides the kind of evidence that the rule declares. */
  readonly evidence?: EvidenceKind;
  /** Set if the violation is only a warning, whatever `failOn` says. */
  readonly onlyWarns?: true;
  readonly tick: number;
  readonly node: NodeId;
  /** What happened, in a few words. Default: the rule's headline. */
  readonly headline?: string;
  /**
   * What happened, as a user of the cluster would put it in a sentence or two. Absent if `message` already
   * does.
   */
  readonly story?: string;
  /** Describes the violation by naming the two facts that contradict each other. */
  readonly message: string;
  readonly expected: string;
  readonly observed: string;
  /** The other nodes, the entry and the term that the message names. */
  readonly about?: Subjects;
  /** Further explanations, if `expected` and `observed` are not enough. */
  readonly why?: readonly string[];
  /** The client request that got a wrong answer, if there is a single one. */
  readonly request?: RequestId;
  /** The stack at which the adapter reported the violation. Set only for an adapter's own rules. */
  readonly reportedAt?: ReportedAt;
}

/** The callback through which a check reports a violation. The receiver adds the tick. */
export type ReportViolation = (violation: Omit<Violation, 'tick'>) => void;
