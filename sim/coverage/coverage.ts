// What came up: in how many runs each situation of the catalogue did, and which messages reached
// which nodes. The coverage of one run and that of a campaign are the same thing. Adding up loses
// nothing and does not depend on the order.

import { ROLE_KINDS, type RoleKind } from '../../core/index.ts';
import { PACKET_KINDS, type PacketKind } from '../common/packet.ts';
import { type SituationId, SITUATIONS } from './catalogue.ts';

/** The receiver of a message: a node in one of its roles, or a client. */
export type Receiver = RoleKind | 'client';

/** All receivers, in the order of the rows of the table. */
export const RECEIVERS: readonly Receiver[] = [...ROLE_KINDS, 'client'];

/** Coverage as plain data. What never came up is left out. */
export interface CoverageData {
  /** Runs it is drawn from. */
  readonly runs: number;
  /** By situation: in how many of the runs it came up. At most `runs` each. */
  readonly situations: Readonly<Partial<Record<SituationId, number>>>;
  /** By receiver and kind: how many messages were delivered, in all runs together. */
  readonly messages: Readonly<
    Partial<Record<Receiver, Readonly<Partial<Record<PacketKind, number>>>>>
  >;
  /** By case of the protocol: in how many of the runs a node was in it. A release may refine the cases. */
  readonly cases?: Readonly<Record<string, number>>;
}

/** Counts by situation, and by receiver and kind of message. */
export class Coverage {
  /** Runs that are counted here. */
  runs: number;
  /** In how many of the runs each situation came up. */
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

  /** Notes that a situation came up in this run. Once is as good as often. */
  reach(id: SituationId): void {
    this.situations[id] = 1;
  }

  /** Counts a message that was delivered. */
  noteMessage(receiver: Receiver, kind: PacketKind): void {
    this.messages[receiver][kind] += 1;
  }

  /** The situations that never came up, in the order of the catalogue. */
  missing(): readonly SituationId[] {
    return SITUATIONS.map(({ id }) => id).filter((id) => this.situations[id] === 0);
  }

  /** Adds the runs of another one to these. */
  merge({ runs, situations, messages, cases = {} }: CoverageData): void {
    this.runs += runs;
    add(this.situations, situations);
    add(this.cases, cases);
    for (const receiver of RECEIVERS) add(this.messages[receiver], messages[receiver] ?? {});
  }

  /** As plain data, in the order of the catalogue and the table; equal counts have equal texts. */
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
   * The inverse of `toJSON`. Errors: throws when the data counts what this version does not know,
   * or counts it in no whole number, so that a sum never hides what it left out.
   */
  static fromJSON(data: CoverageData): Coverage {
    const coverage = new Coverage(0);
    mustCount({ runs: data.runs }, coverage, 'count');
    mustCount(data.situations, coverage.situations, 'situation');
    if (data.cases !== undefined) mustCount(data.cases, data.cases, 'case');
    for (const [receiver, kinds] of Object.entries(data.messages)) {
      mustKnow(receiver, coverage.messages, 'receiver');
      mustCount(kinds, coverage.messages.client, 'kind of message');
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

function add(sum: Partial<Record<string, number>>, counts: Counts): void {
  for (const [name, count] of Object.entries(counts)) sum[name] = (sum[name] ?? 0) + count;
}

function withoutZeros(counts: Counts): Counts {
  return Object.fromEntries(Object.entries(counts).filter(([, count]) => count > 0));
}

function mustCount(counts: Counts, known: object, what: string): void {
  for (const [name, count] of Object.entries(counts)) {
    mustKnow(name, known, what);
    if (Number.isSafeInteger(count) && count >= 0) continue;
    throw new RangeError(`a count is a whole number from 0 (got ${String(count)} for ${name})`);
  }
}

function mustKnow(name: string, known: object, what: string): void {
  if (!Object.hasOwn(known, name)) {
    throw new RangeError(`there is no ${what} ${name} in this version`);
  }
}
