// The file of known bugs, which docs/reference/files.md describes. The file names scenarios, and
// never a program to run.

import { type Static, Type } from '@sinclair/typebox';
import { Errors, type ValueError, ValueErrorType } from '@sinclair/typebox/errors';
import { describeTooNewField } from '../../../dsl/migrations/index.ts';
import {
  EDITION_NAMES,
  normalizeEditionName,
  isNewerVersion,
  NEWEST_EDITION,
  PROPERTIES,
  ADAPTER_REPORTS,
} from '../../../sim/index.ts';
import { UsageError } from '../../system/common/exit.ts';
import { parseJson } from '../../system/files/json.ts';
import { readText } from '../../system/files/read.ts';
import { packageVersion } from '../../system/common/version.ts';

export const KNOWN_BUGS_FILE_FORMAT = { format: 'whitewater known findings', version: 3 } as const;

const RECORDED_RUNS_MAX = 2 ** 32;
const CLOSED_OBJECT_OPTIONS = { additionalProperties: false, description: 'an object' };
const NonBlankTextSchema = Type.String({ pattern: '\\S', description: 'a text that is not empty' });
const OptionalCodesSchema = Type.Optional(
  Type.Array(NonBlankTextSchema, { description: 'a list of texts' }),
);

function wordUnionSchema<Word extends string>(words: readonly Word[], description: string) {
  return Type.Unsafe<Word>(
    Type.Union(
      words.map((word) => Type.Literal(word)),
      { description },
    ),
  );
}

const EditionNameSchema = wordUnionSchema(EDITION_NAMES, `"${EDITION_NAMES.join('" or "')}"`);

const KnownCaseSchema = Type.Object(
  {
    property: wordUnionSchema<string>(
      ['statement', 'service', ...PROPERTIES.map(({ id }) => id)],
      'the id of a property, or "statement"',
    ),
    rule: Type.Optional(NonBlankTextSchema),
    facts: OptionalCodesSchema,
    site: Type.Optional(NonBlankTextSchema),
    details: OptionalCodesSchema,
    ignoring: OptionalCodesSchema,
    after: OptionalCodesSchema,
    scenario: Type.String({
      pattern: '\\.[rR][aA][fF][tT]$',
      description: 'the path of a .raft file',
    }),
    test: Type.Optional(NonBlankTextSchema),
    seed: Type.Optional(NonBlankTextSchema),
    edition: Type.Optional(EditionNameSchema),
    seenWith: Type.Optional(
      Type.String({ pattern: '^\\d+\\.\\d+\\.\\d+', description: 'a release, such as "2.0.0"' }),
    ),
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
  CLOSED_OBJECT_OPTIONS,
);

const KnownBugEntrySchema = Type.Object(
  {
    title: Type.Optional(NonBlankTextSchema),
    reason: NonBlankTextSchema,
    upstream: Type.Optional(NonBlankTextSchema),
    certainty: Type.Optional(NonBlankTextSchema),
    cases: Type.Array(KnownCaseSchema, { minItems: 1, description: 'a list of at least one case' }),
  },
  CLOSED_OBJECT_OPTIONS,
);

export const SignatureRatesSchema = Type.Object(
  {
    edition: EditionNameSchema,
    options: NonBlankTextSchema,
    runs: Type.Integer({
      minimum: 1,
      maximum: RECORDED_RUNS_MAX,
      description: 'a whole number from 1',
    }),
    signatures: Type.Record(
      Type.String(),
      Type.Integer({ minimum: 0, description: 'a whole number from 0' }),
      { description: 'an object' },
    ),
  },
  CLOSED_OBJECT_OPTIONS,
);

const KnownBugListSchema = Type.Object(
  {
    format: Type.Literal(KNOWN_BUGS_FILE_FORMAT.format),
    version: Type.Union(
      [Type.Literal(1), Type.Literal(2), Type.Literal(KNOWN_BUGS_FILE_FORMAT.version)],
      {
        description: '1, 2 or 3',
      },
    ),
    implementation: Type.Object(
      { name: NonBlankTextSchema, version: Type.Optional(NonBlankTextSchema) },
      CLOSED_OBJECT_OPTIONS,
    ),
    reports: Type.Optional(
      Type.Array(wordUnionSchema(ADAPTER_REPORTS, `"${ADAPTER_REPORTS.join('" or "')}"`), {
        description: 'a list',
      }),
    ),
    findings: Type.Array(KnownBugEntrySchema, { description: 'a list' }),
    rates: Type.Optional(Type.Array(SignatureRatesSchema, { description: 'a list' })),
  },
  CLOSED_OBJECT_OPTIONS,
);

/**
 * One way in which a known bug shows, with a test that shows it. For a panic, `line` is its current
 * line in the library's code, which is not saved in the file.
 */
export type KnownBugCase = Static<typeof KnownCaseSchema> & { line?: number };
/** One known bug that a team has accepted, with its cases. */
export type KnownBugEntry = Static<typeof KnownBugEntrySchema>;
/** In how many of the runs of one fuzz session each signature occurred. */
export type SignatureRates = Static<typeof SignatureRatesSchema>;
export type KnownBugListFile = Static<typeof KnownBugListSchema>;

/** The prefix of the placeholder reasons that `--update-known` writes. */
export const PLACEHOLDER_REASON_PREFIX = 'Not explained yet';

const REPAIR_LIST_HINT = 'correct it or restore it; docs/reference/files.md describes the file';
const CREATE_LIST_HINT = 'to start a list, name a file that does not exist, and add --update-known';

/** Reads a list of known bugs. Errors: a `UsageError` that names the first mistake. */
export function readKnownBugList(path: string, shown: string): KnownBugListFile {
  const read = readText(path, shown);
  if (!read.ok) throw new UsageError(read.problem, CREATE_LIST_HINT);
  const data = parseListJson(read.text, shown);
  const { format, version } = (data ?? {}) as Record<string, unknown>;
  if (format !== KNOWN_BUGS_FILE_FORMAT.format)
    throw new UsageError(`${shown} is not a list of known bugs`, CREATE_LIST_HINT);
  if (typeof version === 'number' && version > KNOWN_BUGS_FILE_FORMAT.version) {
    throw new UsageError(
      `${shown} has version ${version} of the format, but this Whitewater reads version ${KNOWN_BUGS_FILE_FORMAT.version}`,
      'install a newer Whitewater',
    );
  }
  refuseNewerRelease(data, shown);
  const error = Errors(KnownBugListSchema, data).First();
  const file = data as KnownBugListFile;
  const problem = error
    ? describeSchemaError(error)
    : (describeTooNewField(file) ?? describeImpossibleRate(file));
  if (problem === undefined) return file;
  throw new UsageError(`${shown} is damaged: ${problem}`, REPAIR_LIST_HINT);
}

/**
 * Throws a `UsageError` if a list of known bugs uses an edition newer than this release, or has a
 * case that a newer release has seen, whose run may differ here. Call it before the schema check,
 * because a later release may also have written fields that this one lacks.
 */
function refuseNewerRelease(data: unknown, shown: string): void {
  const ours = packageVersion();
  const edition = newestInJson(data, 'edition', /^\d+\.\d+$/, NEWEST_EDITION);
  const release = newestInJson(data, 'seenWith', /^\d+\.\d+\.\d+$/, ours);
  const problem =
    release !== ours && !isNewerVersion(edition, release)
      ? `was updated by a newer release, and needs Whitewater ${release}`
      : edition !== NEWEST_EDITION &&
        `uses edition ${edition}, which needs Whitewater ${edition}.0`;
  if (problem === false) return;
  throw new UsageError(`${shown} ${problem} or newer, and this is ${ours}`, 'upgrade Whitewater');
}

/** The newest of `least` and the versions that fields of this name have, at any depth. */
function newestInJson(data: unknown, name: string, form: RegExp, least: string): string {
  if (typeof data !== 'object' || data === null) return least;
  return Object.entries(data).reduce((newest, [field, value]) => {
    if (field !== name || typeof value !== 'string') return newestInJson(value, name, form, newest);
    return form.test(value) && isNewerVersion(value, newest) ? value : newest;
  }, least);
}

function describeImpossibleRate({ rates = [] }: KnownBugListFile): string | undefined {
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
  throw new UsageError(`${shown} is damaged: it is not JSON (${why})`, REPAIR_LIST_HINT);
}

function withNormalizedEdition(field: string, value: unknown): unknown {
  return field === 'edition' ? normalizeEditionName(value) : value;
}

function describeSchemaError({ type, path, schema }: ValueError): string {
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
