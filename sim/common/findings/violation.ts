// What a check reports when a property does not hold.

import type { LogIndex, NodeId, RequestId, Term } from '../../../core/index.ts';
import type { PropertyId } from './properties.ts';
import type { ReportedAt } from './stack.ts';
import type { EvidenceKind } from './strictness.ts';

/** What a message names, as data. Reports choose their steps by it, and the page marks it. */
export interface Subjects {
  readonly nodes?: readonly NodeId[] | undefined;
  readonly index?: LogIndex | undefined;
  readonly term?: Term | undefined;
  readonly requests?: readonly RequestId[];
}

/** A property that broke, in words. */
export interface Violation {
  readonly property: PropertyId;
  /** Which rule of the property broke, such as `vote-not-durable`. Unlike the words, it never changes. */
  readonly rule?: string;
  /** Circumstances that tell causes apart, sorted: stable codes without nodes, indexes or ticks. */
  readonly facts?: readonly string[];
  /** What else may have caused it. New codes go here, because released lists and signatures rely on `facts` as they are. */
  readonly details?: readonly string[];
  /** Absent if it is that of the rule. */
  readonly evidence?: EvidenceKind;
  /** Set if it is a warning whatever `failOn` says. */
  readonly onlyWarns?: true;
  /** @internal Set if only the user's `failOn` can make it fail, and not the adapter's. */
  readonly failsOnRequest?: true;
  readonly tick: number;
  readonly node: NodeId;
  /** What happened, in a few words. Absent if it is the headline of the rule. */
  readonly headline?: string;
  /** The same in a sentence or two, if a user of the cluster would not put it as `message` does. */
  readonly story?: string;
  /** What clashes, naming both sides. */
  readonly message: string;
  readonly expected: string;
  readonly observed: string;
  /** The other nodes, the entry and the term that the message names. */
  readonly about?: Subjects;
  /** Reasons in words, where the two sides do not explain it. */
  readonly why?: readonly string[];
  /** The request that a client was answered wrongly, where one is to blame. */
  readonly request?: RequestId;
  /** Only for a rule of an adapter. */
  readonly reportedAt?: ReportedAt;
}

/** A violation in words. */
export type Words = Pick<
  Violation,
  'rule' | 'facts' | 'message' | 'expected' | 'observed' | 'about'
>;

/** Takes note of a violation. */
export type ReportViolation = (violation: Omit<Violation, 'tick'>) => void;
