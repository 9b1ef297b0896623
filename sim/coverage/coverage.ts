// Coverage counts: how many runs reached each coverage point, and which kinds of messages reached which roles.
// One type serves a single run and a whole fuzz session. Merging is lossless, and independent of order.

import { ROLE_KINDS, type RoleKind } from '../../core/index.ts';
import { PACKET_KINDS, type PacketKind } from '../common/packet.ts';
import { type SituationId, SITUATIONS } from './catalogue.ts';

/** The receiver of a message: a node in one of its roles, or a client. */
export type Receiver = RoleKind | 'client';

/** All kinds of receivers, in the row order of the coverage report's table of messages. */
export const RECEIVERS: readonly Receiver[] = [...ROLE_KINDS, 'client'];

/** Coverage as plain data. Counts of zero are omitted. */
export interface CoverageData {
  /** The number of runs that were counted. */
  readonly runs: number;
  /** By coverage point: how many runs reached it. At most `runs` each. */
  readonly situations: Readonly<Partial<Record<SituationId, number>>>;
  /** By receiver and kind: how many messages were delivered, in all runs together. */
  readonly messages: Readonly<
    Partial<Record<Receiver, Readonly<Partial<Record<PacketKind, number>>>>>
  >;
  /** By protocol case: how many runs reached it. The ids of cases may change between releases. */
  readonly cases?: Readonly<Record<string, number>>;
}

/**
 * The coverage of one run, or the sum of many. `situations` and `cases` count runs, so they never exceed
 * `runs`. `messages` counts deliveries.
 */
export class Coverage {
  runs: number;
  /** By coverage point: how many runs reached it. */
  readonly situations = recordOf(
    SITUATIONS.map(({ id }) => id),
    () => 0,
  );
  readonly messages = recordOf(RECEIVERS, () => recordOf(PACKET_KINDS, () => 0));
  readonly cases: Record<string, number> = {};

  /** `runs`: 1 for the coverage of a run, 0 for a sum that is still empty. */
  constructor(runs: number) {
    this.runs = runs;
  }

  /** Records that this run reached a coverage point. Reaching it again does not raise the count. */
  reach(id: SituationId): void {
    this.situations[id] = 1;
  }

  /** Counts a message that was delivered. */
  noteMessage(receiver: Receiver, kind: PacketKind): void {
    this.messages[receiver][kind] += 1;
  }

  /** The coverage points that no run reached, in catalogue order. */
  missing(): readonly SituationId[] {
    return SITUATIONS.map(({ id }) => id).filter((id) => this.situations[id] === 0);
  }

  /** Adds the counts of other runs to this coverage. */
  merge({ runs, situations, messages, cases = {} }: CoverageData): void {
    this.runs += runs;
    addCounts(this.situations, situations);
    addCounts(this.cases, cases);
    for (const receiver of RECEIVERS) addCounts(this.messages[receiver], messages[receiver] ?? {});
  }

  /** The counts as plain data. Keys are in a fixed order, so equal coverage gives equal JSON. */
  toJSON(): CoverageData {
    const messages = RECEIVERS.map((name) => [name, withoutZeros(this.messages[name])] as const);
    const cases = Object.entries(this.cases).sort(([one], [other]) => (one < other ? -1 : 1));
    return {
      runs: this.runs,
      situations: withoutZeros(this.situations),
      messages: Object.fromEntries(messages.filter(([, kinds]) => Object.keys(kinds).length > 0)),
      ...(cases.length > 0 && { cases: Object.fromEntries(cases) }),
    };
  }

  /**
   * The inverse of `toJSON`. Throws on a name that this version does not know, and on a count that is not a
   * non-negative integer, so that a sum never drops data silently.
   */
  static fromJSON(data: CoverageData): Coverage {
    const coverage = new Coverage(0);
    assertValidCounts({ runs: data.runs }, coverage, 'count');
    assertValidCounts(data.situations, coverage.situations, 'situation');
    if (data.cases !== undefined) assertValidCounts(data.cases, data.cases, 'case');
    for (const [receiver, kinds] of Object.entries(data.messages)) {
      assertKnownName(receiver, coverage.messages, 'receiver');
      assertValidCounts(kinds, coverage.messages.client, 'kind of message');
    }
    coverage.merge(data);
    return coverage;
  }

  copy(): Coverage {
    const copy = new Coverage(0);
    copy.merge(this);
    return copy;
  }
}

function recordOf<Name extends string, Value>(names: readonly Name[], value: () => Value) {
  return Object.fromEntries(names.map((name) => [name, value()])) as Record<Name, Value>;
}

type Counts = Readonly<Record<string, number>>;

function addCounts(sum: Partial<Record<string, number>>, counts: Counts): void {
  for (const [name, count] of Object.entries(counts)) sum[name] = (sum[name] ?? 0) + count;
}

function withoutZeros(counts: Counts): Counts {
  return Object.fromEntries(Object.entries(counts).filter(([, count]) => count > 0));
}

function assertValidCounts(counts: Counts, known: object, what: string): void {
  for (const [name, count] of Object.entries(counts)) {
    assertKnownName(name, known, what);
    if (Number.isSafeInteger(count) && count >= 0) continue;
    throw new RangeError(`a count is a whole number from 0 (got ${String(count)} for ${name})`);
  }
}

function assertKnownName(name: string, known: object, what: string): void {
  if (!Object.hasOwn(known, name)) {
    throw new RangeError(`there is no ${what} ${name} in this version`);
  }
}
