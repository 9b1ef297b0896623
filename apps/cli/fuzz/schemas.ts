// Campaigns and summaries as they come from other machines, in shards and through a queue. Nothing in them is a path or
// a command, and what becomes a part of a file's name cannot leave the folder.

import { type TProperties, type TSchema, Type } from '@sinclair/typebox';
import { TypeCompiler } from '@sinclair/typebox/compiler';
import { RANDOM_FAULTS, RANDOM_PROFILES } from '../../../dsl/index.ts';
import { NUMBER_OVERRIDES } from '../../../fuzz/index.ts';
import { Coverage, EDITION_NAMES } from '../../../sim/index.ts';
import { ticketIn } from './session.ts';
import { isLast, type Range, type Search, type Summary } from './summary.ts';
import { heldIn } from './totals.ts';

export function closed(properties: TProperties): TSchema {
  return Type.Object(properties, { additionalProperties: false });
}

export function oneOf(words: readonly string[]): TSchema {
  return Type.Union(words.map((word) => Type.Literal(word)));
}

export function orNull(schema: TSchema): TSchema {
  return Type.Union([schema, Type.Null()]);
}

export const Count = Type.Integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER });
export const Text = Type.String();
const Texts = Type.Array(Text);
const Checksum = Type.String({ pattern: '^[0-9a-f]{8}$' });
const Version = Type.String({ pattern: '^[\\w.+-]{1,40}$' });

export const IdentitySchema = closed({ version: Version, name: Text, checksum: Checksum });

export const FuzzSessionSchema = closed({
  version: Version,
  edition: oneOf(EDITION_NAMES),
  seed: Type.String({ pattern: '^[\\w.-]{1,50}$' }),
  profile: oneOf(RANDOM_PROFILES),
  overrides: closed({
    ...Object.fromEntries(
      [...NUMBER_OVERRIDES].map(([name, { min, max }]) => [
        name,
        Type.Optional(Type.Integer({ minimum: min, maximum: max })),
      ]),
    ),
    pace: Type.Optional(oneOf(['steady', 'stepwise'])),
    unrestricted: Type.Optional(Type.Literal(true)),
  }),
  coverage: Type.Boolean(),
  audit: Type.Boolean(),
  // Only its name, for tickets.
  bug: orNull(Type.String({ pattern: '^[\\w-]+$' })),
  implementation: Type.Optional(Text),
  known: Type.Optional(Checksum),
});

export const FINDING_FIELDS = { property: Text, rule: Text, facts: Texts, after: Texts };

const FailedRun = closed({
  index: Count,
  ticket: Text,
  verdict: oneOf(['failed', 'violated', 'stalled', 'broken']),
  property: Type.String({ pattern: '^[\\w -]{1,80}$' }),
  level: Type.Optional(oneOf(['harm', 'rule', 'expectation'])),
  finding: Type.Optional(closed(FINDING_FIELDS)),
  message: Text,
  signature: Text,
  ticks: Count,
  hash: Type.String({ pattern: '^[0-9a-f-]{16}$' }),
  statements: Count,
  plan: orNull(Text),
});

const Half = Type.Integer({ minimum: 0, maximum: 2 ** 32 - 1 });
const Counts = Type.Record(Text, Count);

export const SummarySchema = closed({
  totals: closed({
    ...{ runs: Count, ticks: Count, failed: Count, skipped: Count, accepted: Count },
    continued: Count,
    seen: Type.Record(Type.Integer(), Count, { additionalProperties: false }),
    gaps: Type.Array(
      closed({
        kind: oneOf(['skipped', 'excused', 'unchecked']),
        ...{ code: Text, text: Text, runs: Count },
      }),
    ),
    digest: Type.Tuple([Half, Half]),
    bugs: Type.Array(
      closed({ signature: Text, runs: Count, first: FailedRun, smallest: FailedRun }),
    ),
    coverage: orNull(
      closed({ runs: Count, situations: Counts, messages: Type.Record(Text, Counts) }),
    ),
    faults: closed(Object.fromEntries(RANDOM_FAULTS.map((name) => [name, Type.Optional(Count)]))),
  }),
  different: Type.Array(
    closed({ index: Count, difference: closed({ message: Text, first: Text, second: Text }) }),
  ),
  isSilent: Type.Optional(Type.Boolean()),
});

/** A function that says what is wrong with a value, or returns undefined. */
export function checker(schema: TSchema): (value: unknown) => string | undefined {
  const compiled = TypeCompiler.Compile(schema);
  return (value) => {
    if (compiled.Check(value)) return undefined;
    const { path = '', message = '' } = compiled.Errors(value).First() ?? {};
    return `${path.slice(1).replaceAll('/', '.') || 'all of it'}: ${message.toLowerCase()}`;
  };
}

/** Why a summary that fits its schema cannot be that of a range; undefined if it can. */
export function contradictionIn(
  summary: Summary,
  { from, to }: Range,
  { campaign, bail }: Search,
): string | undefined {
  const { runs, failed, bugs, coverage } = summary.totals;
  if (runs === 0 || runs > to - from || (runs < to - from && !isLast(summary, bail)))
    return `it has ${runs} runs instead of ${to - from}`;
  const byBugs = bugs.reduce((sum, bug) => sum + bug.runs, 0);
  if (heldIn(summary.totals) < 0 || byBugs !== failed) return 'its counts do not add up';
  const failing = bugs.flatMap(({ first, smallest }) => [first, smallest]);
  if ([...failing, ...summary.different].some(({ index }) => index < from || index >= from + runs))
    return 'it reports a run of another range';
  if (failing.some(({ index, ticket }) => ticket !== ticketIn(campaign, index)))
    return 'it has a ticket of another campaign';
  try {
    if (coverage !== null) Coverage.fromJSON(coverage);
    return undefined;
  } catch (error) {
    return (error as Error).message;
  }
}
