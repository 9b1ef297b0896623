// The checked properties: what each one states, its source in the literature, and its names in scenarios.

import type { Level } from './finding.ts';
import type { Capability } from '../declared/implementation.ts';

/** The description of a property, before the defaults are filled in. */
interface PropertyText {
  /** The property's name in scenarios and reports. Default: its id, with spaces for hyphens. */
  readonly name?: string;
  /** One sentence that is always true of a correct cluster. */
  readonly statement: string;
  readonly source: string;
  /** The severity of a violation. Default: `rule`. */
  readonly level?: Level;
  /** The capabilities that the check needs. Without them, the property is reported as not checked. */
  readonly needs?: readonly Capability[];
  /**
   * The properties that depend on this one. A scenario that expects a violation of one of them also passes if
   * this property is violated first.
   */
  readonly guards?: readonly PropertyId[];
}

/** A property that is checked. */
export type Property = Required<PropertyText> & { readonly id: PropertyId };

const LOG_SAFETY_PROPERTIES = [
  'leader-completeness',
  'state-machine-safety',
  'committed-never-changes',
  'commit-durability',
] as const;

/** What each property says. `convergence` is checked at the end of a test, most others after every event. */
const PROPERTY_TEXTS = {
  'election-safety': {
    statement: 'At most one leader is elected in a term.',
    source: 'paper Figure 3, section 5.2; raft.tla ElectionSafety',
  },
  'vote-uniqueness': {
    statement: 'A node votes for at most one candidate per term, even after a crash.',
    source: 'paper section 5.2, Figure 2; checked against the votes that were sent',
    guards: ['election-safety', 'term-and-vote-monotone'],
  },
  'leader-append-only': {
    name: 'leader append-only',
    statement: 'A leader never overwrites or deletes entries in its log; it only appends.',
    source: 'paper Figure 3, section 5.3; raft.tla LeaderAppendOnly',
    guards: LOG_SAFETY_PROPERTIES,
  },
  'log-matching': {
    statement:
      'If two logs have an entry with the same index and term, all earlier entries are the same too.',
    source: 'paper Figure 3, section 5.3; raft.tla LogMatching',
    guards: LOG_SAFETY_PROPERTIES,
  },
  'leader-completeness': {
    statement:
      'A committed entry is in the log of every later leader. So no node votes for a log that is behind its own, and no leader counts replicas of an earlier term’s entry.',
    source: 'paper Figure 3, section 5.4; raft.tla LeaderCompleteness',
    guards: LOG_SAFETY_PROPERTIES,
  },
  'state-machine-safety': {
    level: 'harm',
    statement:
      'No two nodes apply different entries at the same index, and no node applies an uncommitted entry.',
    source: 'paper Figure 3, section 5.4.3; raft.tla StateMachineSafety',
    guards: LOG_SAFETY_PROPERTIES,
  },
  'commit-durability': {
    statement:
      'When a leader commits an entry, a quorum of its newest configuration has it on disk, and has told that leader so.',
    source: 'paper section 5.3, thesis section 10.2.1; crashed disks count',
    guards: LOG_SAFETY_PROPERTIES,
  },
  'term-and-vote-monotone': {
    name: 'term and vote monotonicity',
    statement:
      'A term never decreases, a node obeys no request of an earlier term, and it remembers the vote that it gave in its term, even after a restart.',
    source: 'paper section 5.1, Figure 2',
    guards: ['election-safety', 'vote-uniqueness', ...LOG_SAFETY_PROPERTIES],
  },
  'commit-and-applied-monotone': {
    name: 'commit and applied monotonicity',
    statement:
      'Until a node restarts, its commitIndex and lastApplied never decrease, and it applies every index once.',
    source: 'paper Figure 2',
    guards: LOG_SAFETY_PROPERTIES,
  },
  'committed-never-changes': {
    name: 'committed entries never change',
    statement:
      'If a node commits an entry, every node commits the same one at that index, and no node removes it.',
    source: 'paper section 5.4; raft.tla CommittedNeverChanges',
    guards: LOG_SAFETY_PROPERTIES,
  },
  'replication-progress': {
    needs: ['progress'],
    level: 'expectation',
    statement:
      'During a leader’s term, matchIndex follows acknowledgements and never decreases, and nextIndex is always higher.',
    source: 'paper Figure 2; thesis section 3.5',
    guards: [...LOG_SAFETY_PROPERTIES, 'convergence'],
  },
  'no-disruption': {
    level: 'expectation',
    statement:
      'With pre-vote and check-quorum, a leader in contact with a quorum keeps its term. With check-quorum, nodes in contact with a leader ignore candidates.',
    source: 'thesis sections 4.2.3, 6.2 and 9.6',
    guards: ['linearizability', 'convergence'],
  },
  'durable-promises': {
    statement:
      'A node persists its term, vote and entries before it sends or acknowledges them. It does not restart without those entries, or truncate them in the same term.',
    source:
      'paper Figure 2 (persistent state), thesis section 10.2.1; checked when a message is sent and when a node starts',
    guards: [
      'vote-uniqueness',
      'election-safety',
      'term-and-vote-monotone',
      'log-matching',
      'replication-progress',
      ...LOG_SAFETY_PROPERTIES,
    ],
  },
  'known-leader': {
    level: 'expectation',
    statement:
      'If a node follows a leader, that leader was elected in the node’s current term, or is only a hint from an earlier one.',
    source: 'paper section 5.2',
    guards: ['election-safety', 'no-disruption', 'convergence'],
  },
  'elected-by-quorum': {
    name: 'elected by a quorum',
    statement: 'A leader has votes of a quorum of the newest configuration in its log.',
    source: 'paper sections 5.2 and 6; checked against the votes that have reached it',
    guards: ['election-safety', ...LOG_SAFETY_PROPERTIES],
  },
  'only-voters-campaign': {
    statement:
      'Learners, read-only peers, and servers that know about their committed removal never campaign. A leader steps down after committing its own removal.',
    source: 'thesis sections 4.2.1 to 4.2.3',
    guards: ['no-disruption', 'election-safety', ...LOG_SAFETY_PROPERTIES],
  },
  'one-change-at-a-time': {
    statement:
      'A membership change waits until the previous change is committed, and uses joint consensus if several voters change. Before a single-server change, a leader commits an entry of its term.',
    source: 'paper section 6, thesis sections 4.1 and 4.3',
    guards: ['election-safety', 'elected-by-quorum', 'convergence', ...LOG_SAFETY_PROPERTIES],
  },
  'learner-catch-up': {
    needs: ['automatic-promotion'],
    level: 'expectation',
    name: 'learner catch-up',
    statement:
      'A learner becomes a voter only if it has the log that its leader had two election timeouts before.',
    source: 'thesis section 4.2.1',
  },
  'orderly-removal': {
    level: 'expectation',
    statement:
      'A leader that is being removed does not step down for that reason until its removal is committed.',
    source: 'paper section 6, thesis section 4.2.2',
    guards: ['convergence'],
  },
  'snapshot-integrity': {
    level: 'harm',
    statement:
      'A snapshot that a node stores or loads has exactly the content that was taken at its index.',
    source: 'paper section 7, Figure 13; checked before the content is parsed',
    guards: ['state-machine-safety'],
  },
  'bounded-log': {
    needs: ['exact-snapshots'],
    level: 'expectation',
    statement:
      'With a snapshot policy, the applied part of a log does not keep growing, in memory or on disk.',
    source: 'paper section 7, thesis section 5.1.2',
  },
  responsiveness: {
    level: 'expectation',
    statement:
      'A running node answers or rejects every request within an election timeout, once it needs nothing more from other nodes.',
    source: 'thesis sections 6.2 and 6.4; checked at each node, so retries elsewhere do not count',
    guards: ['convergence'],
  },
  'commit-progress': {
    level: 'expectation',
    statement:
      'A leader commits or steps down if a quorum is ready to store its entries. With check-quorum, so does a leader with a full disk if a quorum of other nodes can write.',
    source: 'thesis sections 6.2 and 10.2.1; checked while faults last',
    guards: ['convergence'],
  },
  'exactly-once': {
    level: 'harm',
    statement: 'A client’s request takes effect at one index only, however often it is sent.',
    source: 'paper section 8, thesis section 6.3',
    guards: ['linearizability', 'state-machine-safety'],
  },
  'confirmed-reads': {
    statement:
      'Without a lease, a read waits until a quorum answers messages sent after the read began. It sees the leader’s entries of earlier terms, and all writes acknowledged before it began.',
    source: 'paper section 8, thesis section 6.4; checked when the read is allowed',
    guards: ['linearizability'],
  },
  linearizability: {
    level: 'harm',
    statement:
      'Each request appears to take effect at one moment between its invocation and its response.',
    source: 'M. Herlihy, J. Wing, 1990; paper section 8; checked per key at the end of a test',
    guards: ['exactly-once'],
  },
  'no-split-brain': {
    level: 'harm',
    statement: 'After a recovery, the old cluster and the recovered one do not both serve clients.',
    source: 'paper section 6, Figure 10; etcd’s guide to disaster recovery',
  },
  assertion: {
    level: 'harm',
    statement: 'The implementation never crashes or finds a contradiction in its own state.',
    source: 'the assertions of the implementation',
  },
  convergence: {
    level: 'harm',
    statement:
      'After all faults end, the cluster soon has one leader and equal logs, accepts a new write, and answers reads. Learners and read-only peers keep up.',
    source: 'paper section 5.6; checked within 20 maximum election timeouts or more',
  },
} as const;

export type PropertyId = keyof typeof PROPERTY_TEXTS;

export const PROPERTIES: readonly Property[] = Object.entries<PropertyText>(PROPERTY_TEXTS).map(
  ([id, text]) => ({
    id: id as PropertyId,
    name: id.replaceAll('-', ' '),
    level: 'rule',
    guards: [],
    needs: [],
    ...text,
  }),
);

export function propertyOf(id: PropertyId): Property {
  const property = PROPERTIES.find((candidate) => candidate.id === id);
  if (property === undefined) throw new Error(`no property ${id}`);
  return property;
}

/** Finds a property by its name, id or alias. Ignores case, and treats hyphens as spaces. */
export function findProperty(name: string): Property | undefined {
  const wanted = normalise(name);
  const id = PROPERTY_ALIASES[wanted];
  return PROPERTIES.find(
    (property) =>
      normalise(property.name) === wanted ||
      normalise(property.id) === wanted ||
      property.id === id,
  );
}

/** Whether breaking `seen` satisfies a scenario that expects `expected` to break. */
export function answersTo(seen: PropertyId, expected: PropertyId): boolean {
  return seen === expected || propertyOf(seen).guards.includes(expected);
}

/** Shorter or older names that scenarios may use. */
const PROPERTY_ALIASES: Readonly<Record<string, PropertyId>> = {
  'append only': 'leader-append-only',
  durability: 'commit-durability',
  'commit on quorum': 'commit-durability',
  monotonicity: 'commit-and-applied-monotone',
  disruption: 'no-disruption',
  'split brain': 'no-split-brain',
  liveness: 'convergence',
  stall: 'convergence',
};

function normalise(name: string): string {
  return name.trim().toLowerCase().replaceAll('-', ' ').replace(/\s+/g, ' ');
}

/** The `source` of a violated property that is one of the user's invariants. */
export const OWN_INVARIANT_SOURCE = 'the test';
