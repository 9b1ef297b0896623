// The file of known bugs, which docs/reference/files.md describes. The file names scenarios, and
// never a program to run.

import { type Static, Type } from '@sinclair/typebox';
import { Errors, type ValueError, ValueErrorType } from '@sinclair/typebox/errors';
import {
  EDITION_NAMES,
  normalizeEditionName,
  isNewerVersion,
  NEWEST_EDITION,
  PROPERTIES,
  ADAPTER_REPORTS,
} from '../../../sim/index.ts';
import { UsageError } from '../exit.ts';
import { parseJson } from '../files/json.ts';
import { readText } from '../files/read.ts';
import { packageVersion } from '../version.ts';

export const FORMAT = { format: 'whitewater known findings', version: 3 } as const;

const RUNS_MAX = 2 ** 32;
const CLOSED_OBJECT = { additionalProperties: false, description: 'an object' };
const Text = Type.String({ pattern: '\\S', description: 'a text that is not empty' });
const Codes = Type.Optional(Type.Array(Text, { description: 'a list of texts' }));

function oneOf<Word extends string>(words: readonly Word[], description: string) {
  return Type.Unsafe<Word>(
    Type.Union(
      words.map((word) => Type.Literal(word)),
      { description },
    ),
  );
}

const Edition = oneOf(EDITION_NAMES, `"${EDITION_NAMES.join('" or "')}"`);

const Case = Type.Object(
  {
    property: oneOf<string>(
      ['statement', ...PROPERTIES.map(({ id }) => id)],
      'the id of a property, or "statement"',
    ),
    rule: Type.Optional(Text),
    facts: Codes,
    site: Type.Optional(Text),
    details: Codes,
    ignoring: Codes,
    after: Codes,
    scenario: Type.String({
      pattern: '\\.[rR][aA][fF][tT]$',
      description: 'the path of a .raft file',
    }),
    test: Type.Optional(Text),
    seed: Type.Optional(Text),
    edition: Type.Optional(Edition),
    alsoIn: Type.Optional(
      Type.Array(
        Type.String({
          pattern: '^([\\w-]+/[\\w-]+|\\.\\.?/.+)\\.[rR][aA][fF][tT]: .',
          description:
            'a test of the suite, such as "commit/figure-8.raft: NAME", or your own, such as "./a.raft: NAME"',
        }),
        { description: 'a list of tests' },
      ),
    ),
  },
  CLOSED_OBJECT,
);

const Entry = Type.Object(
  {
    title: Type.Optional(Text),
    reason: Text,
    upstream: Type.Optional(Text),
    certainty: Type.Optional(Text),
    cases: Type.Array(Case, { minItems: 1, description: 'a list of at least one case' }),
  },
  CLOSED_OBJECT,
);

export const RatesSchema = Type.Object(
  {
    edition: Edition,
    options: Text,
    runs: Type.Integer({ minimum: 1, maximum: RUNS_MAX, description: 'a whole number from 1' }),
    signatures: Type.Record(
      Type.String(),
      Type.Integer({ minimum: 0, description: 'a whole number from 0' }),
      { description: 'an object' },
    ),
  },
  CLOSED_OBJECT,
);

const KnownFileSchema = Type.Object(
  {
    format: Type.Literal(FORMAT.format),
    version: Type.Union([Type.Literal(1), Type.Literal(2), Type.Literal(FORMAT.version)], {
      description: '1, 2 or 3',
    }),
    implementation: Type.Object({ name: Text, version: Type.Optional(Text) }, CLOSED_OBJECT),
    reports: Type.Optional(
      Type.Array(oneOf(ADAPTER_REPORTS, `"${ADAPTER_REPORTS.join('" or "')}"`), {
        description: 'a list',
      }),
    ),
    findings: Type.Array(Entry, { description: 'a list' }),
    rates: Type.Optional(Type.Array(RatesSchema, { description: 'a list' })),
  },
  CLOSED_OBJECT,
);

/**
 * One way in which a known bug shows, with a test that shows it. For a panic, `line` is its current
 * line in the library's code, which is not saved in the file.
 */
export type KnownCase = Static<typeof Case> & { line?: number };
/** One known bug that a team has accepted, with its cases. */
export type KnownEntry = Static<typeof Entry>;
/** In how many of the runs of one fuzz session each signature occurred. */
export type Rates = Static<typeof RatesSchema>;
export type KnownFile = Static<typeof KnownFileSchema>;

/** The prefix of the placeholder reasons that `--update-known` writes. */
export const UNEXPLAINED = 'Not explained yet';

const REPAIR_HINT = 'correct it or restore it; docs/reference/files.md describes the file';
const CREATE_HINT = 'to start a list, name a file that does not exist, and add --update-known';

/** Reads a list of known bugs. Errors: a `UsageError` that names the first mistake. */
export function readKnownFile(path: string, shown: string): KnownFile {
  const read = readText(path, shown);
  if (!read.ok) throw new UsageError(read.problem, CREATE_HINT);
  const data = parseListJson(read.text, shown);
  const { format, version } = (data ?? {}) as Record<string, unknown>;
  if (format !== FORMAT.format)
    throw new UsageError(`${shown} is not a list of known bugs`, CREATE_HINT);
  if (typeof version === 'number' && version > FORMAT.version) {
    throw new UsageError(
      `${shown} has version ${version} of the format, but this Whitewater reads version ${FORMAT.version}`,
      'install a newer Whitewater',
    );
  }
  refuseNewerEdition(data, shown);
  const error = Errors(KnownFileSchema, data).First();
  const file = data as KnownFile;
  const problem = error ? problemOf(error) : (newerFieldIn(file) ?? impossibleRateIn(file));
  if (problem === undefined) return file;
  throw new UsageError(`${shown} is damaged: ${problem}`, REPAIR_HINT);
}

/**
 * Throws a `UsageError` if a list of known bugs uses an edition newer than this release. Call it
 * before the schema check, because a later release may also have written fields that this one
 * lacks.
 */
function refuseNewerEdition(data: unknown, shown: string): void {
  const edition = editionsIn(data).reduce(
    (newest, one) => (isNewerVersion(one, newest) ? one : newest),
    NEWEST_EDITION,
  );
  if (edition === NEWEST_EDITION) return;
  throw new UsageError(
    `${shown} uses edition ${edition}, which needs Whitewater ${edition}.0 or newer, and this is ${packageVersion()}`,
    'upgrade Whitewater',
  );
}

function editionsIn(data: unknown): string[] {
  if (typeof data !== 'object' || data === null) return [];
  return Object.entries(data).flatMap(([field, value]) =>
    field === 'edition' && typeof value === 'string' && /^\d+\.\d+$/.test(value)
      ? value
      : editionsIn(value),
  );
}

/** The version of the format that introduced each newer field. */
export const FIELD_SINCE_VERSION = { details: 2, alsoIn: 2, site: 3, reports: 3, rates: 3 };

function newerFieldIn(file: KnownFile): string | undefined {
  const objects = [file, ...file.findings.flatMap((entry) => entry.cases)];
  const newer = Object.entries(FIELD_SINCE_VERSION).find(
    ([name, since]) => since > file.version && objects.some((one) => name in one),
  );
  return (
    newer &&
    `${newer[0]} is a field of version ${newer[1]}, but the list has version ${file.version}`
  );
}

function impossibleRateIn({ rates = [] }: KnownFile): string | undefined {
  for (const [at, { edition, options, runs, signatures }] of rates.entries()) {
    const high = Object.keys(signatures).find((name) => signatures[name] > runs);
    if (high !== undefined) return `rates[${at}] counts ${high} more often than it has runs`;
    if (rates.slice(0, at).some((one) => one.edition === edition && one.options === options))
      return `rates[${at}] has the same edition and options as earlier rates`;
  }
  return undefined;
}

function parseListJson(text: string, shown: string): unknown {
  const read = parseJson(text);
  if (read.ok) return JSON.parse(JSON.stringify(read.value, withNormalizedEdition));
  const why = `line ${read.line}, column ${read.column}: ${read.problem}`;
  throw new UsageError(`${shown} is damaged: it is not JSON (${why})`, REPAIR_HINT);
}

function withNormalizedEdition(field: string, value: unknown): unknown {
  return field === 'edition' ? normalizeEditionName(value) : value;
}

function problemOf({ type, path, schema }: ValueError): string {
  const field = path
    .slice(1)
    .replace(/\/(\d+)/g, '[$1]')
    .replaceAll('/', '.')
    .replaceAll('~1', '/');
  if (type === ValueErrorType.ObjectRequiredProperty) return `${field} is missing`;
  if (type === ValueErrorType.ObjectAdditionalProperties)
    return `${field} is not a field of the format`;
  return `${field} must be ${String(schema.description)}`;
}
