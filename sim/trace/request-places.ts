// Where the entries of one request are, and how far each node has come with them.

import type { LogIndex, Term } from '../../core/index.ts';
import { type Endpoint, endpointNames, positionName } from '../common/endpoint.ts';

/**
 * A stage that a log entry reaches at one node. `counted`: the leader has received that node's acknowledgement.
 */
export type EntryStage =
  'writing' | 'durable' | 'acknowledged' | 'counted' | 'committed' | 'applied';

/**
 * One log entry of a client request, and its progress at each node. A retried request may have several entries.
 */
export class RequestEntry {
  readonly index: LogIndex;
  readonly term: Term;
  /**
   * The nodes that have the entry, in the order in which they appended it, each with the stages that it has
   * reached.
   */
  readonly holders = new Map<Endpoint, Set<EntryStage>>();
  /** By receiver: how often the entry was sent. */
  readonly sent = new Map<Endpoint, number>();
  isCommitted = false;

  constructor(index: LogIndex, term: Term) {
    this.index = index;
    this.term = term;
  }

  /** The entry's index and term, such as `2@1`. */
  get name(): string {
    return positionName(this.index, this.term);
  }

  /** Summarizes the entry's progress: `2@1 is applied by n0, committed by n1, durable at n2`. */
  get standing(): string {
    if (this.holders.size === 0) return `${this.name} is in no log`;
    const holders = [...this.holders].sort(([one], [other]) => one - other);
    const groups = ENTRY_PROGRESS_TEXTS.flatMap(([standing, words]) => {
      const nodes = holders.filter(([, stages]) => furthestStageOf(stages) === standing);
      return nodes.length === 0 ? [] : [`${words} ${endpointNames(nodes.map(([node]) => node))}`];
    });
    return `${this.name} is ${groups.join(', ')}`;
  }
}

const ENTRY_PROGRESS_TEXTS = [
  ['applied', 'applied by'],
  ['committed', 'committed by'],
  ['durable', 'durable at'],
  ['held', 'not durable at'],
] as const;

function furthestStageOf(
  stages: ReadonlySet<EntryStage>,
): (typeof ENTRY_PROGRESS_TEXTS)[number][0] {
  return (
    (['applied', 'committed', 'durable'] as const).find((stage) => stages.has(stage)) ?? 'held'
  );
}
