// A replay id names one random run: `2.0.0:everything:4711:nodes=5:run=3f9a1c:5b2e`. It ends in a checksum, which
// reveals whether it was cut off or mistyped. Its version selects its edition, unless it names one.
// `run=` is the beginning of the run's hash, which tells whether a replay is still the same run.
// Without `fail-on=`, it means `convention`, whatever the adapter asks for. Without `stage=`, it has no stage.

import { mergeStrictness, RANDOM_PROFILES, suggestion } from '../../dsl/index.ts';
import { carriesRunHash, editionOfVersion } from '../../dsl/migrations/index.ts';
import {
  NEWEST_EDITION,
  type EvidenceKind,
  failOnProblem,
  foldText,
  isEdition,
  isStage,
  type Stage,
  waiverProblem,
} from '../../sim/index.ts';
import { type Branch, isProfile, type Overrides, type RunSpec } from './spec.ts';

/** The run that a replay id names, or why the replay id is rejected, with a hint. */
export type ReplayIdRead =
  | {
      readonly ok: true;
      readonly version: string;
      /** Name and version of the implementation that ran, if it was not the built-in Raft. */
      readonly implementation?: string;
      /** The name of the planted bug. Absent if there was none, and in replay ids before 0.6.0. */
      readonly bug?: string;
      /** The first digits of the run's hash. Absent if the run had not been made, and before 2.0.0. */
      readonly hash?: string;
      readonly spec: RunSpec;
    }
  | {
      readonly ok: false;
      readonly problem: string;
      readonly hint: string;
      /** The Whitewater version that made the replay id. Present only if its checksum is right. */
      readonly version?: string;
    };

const SEED_PATTERN = /^[A-Za-z0-9._-]{1,64}$/;

/** Whether a replay id can contain this seed: at most 64 letters, digits, `.`, `_` and `-`. */
export function isReplayIdSeed(seed: string): boolean {
  return SEED_PATTERN.test(seed);
}

/** How many digits of a run's hash a replay id carries. */
const SHORT_HASH_DIGITS = 6;

/**
 * Builds a run's replay id. `implementation` names the library, and `bug` the planted bug, if there is one.
 * `hash` is that of the finished run.
 */
export function formatReplayId(
  version: string,
  spec: RunSpec,
  implementation?: string,
  bug?: string,
  hash?: string,
): string {
  const { seed, profile, overrides, edition = NEWEST_EDITION } = spec;
  const parts = [version, profile, seed, ...overrideParts(overrides)];
  if (edition !== editionOfVersion(version)) parts.push(`edition=${edition}`);
  const { failOn = 'convention', waive = [], stage } = mergeStrictness(spec);
  if (stage !== undefined) parts.push(`stage=${stage}`);
  if (failOn !== 'convention') parts.push(`fail-on=${failOn}`);
  parts.push(...waive.map((rule) => `waive=${rule}`));
  if (implementation !== undefined) parts.push(`on=${wordOf(implementation)}`);
  if (spec.service !== undefined) parts.push(`service=${wordOf(spec.service)}`);
  if (bug !== undefined) parts.push(`bug=${wordOf(bug)}`);
  if (hash !== undefined && carriesRunHash(version))
    parts.push(`run=${hash.slice(0, SHORT_HASH_DIGITS)}`);
  return `${parts.join(':')}:${checksumOf(parts.join(':'))}`;
}

/** Takes the profile's position in the id of a variant, which is a written test with one added fault. */
const VARIANT_ID_MARKER = 'tests';

/**
 * The id of a variant in reports. It does not contain the test, so only the saved scenario can replay the run.
 */
export function variantIdOf(version: string, seed: string, tests: string): string {
  const text = [version, VARIANT_ID_MARKER, seed, tests].join(':');
  return `${text}:${checksumOf(text)}`;
}

/** The name and version of an implementation as a replay id has it: `etcd-raft-3.7.0`. */
export function wordOf(implementation: string): string {
  return implementation.replace(/[^A-Za-z0-9._-]+/g, '-');
}

function overrideParts(overrides: Overrides): readonly string[] {
  const names = [...NUMBER_OVERRIDES.keys(), 'pace'] as const;
  const parts = names.map((name) => `${name}=${overrides[name] ?? ''}`);
  const branches = overrides.branches?.map(({ tick, seed }) => `${tick}@${seed}`) ?? [];
  const words = overrides.unrestricted === true ? ['unrestricted'] : [];
  return [...parts.filter((part) => !part.endsWith('=')), ...words, ...branches];
}

function checksumOf(text: string): string {
  return (foldText(0x77, text) >>> 16).toString(16).padStart(4, '0');
}

export function readReplayId(text: string): ReplayIdRead {
  const replayId = text.trim();
  const parts = replayId.split(':');
  if (parts.length < 4) {
    return invalidReplayId(
      `this is not a replay id: ${quoted(replayId)}`,
      'copy the whole replay id from the report; it looks like 2.0.0:everything:1.6:run=3f9a1c:5481',
    );
  }
  const checksum = parts.pop() ?? '';
  if (checksum !== checksumOf(parts.join(':'))) {
    return invalidReplayId(
      `this replay id is cut off or mistyped: its last part ${quoted(checksum)} does not match the rest`,
      'copy the whole replay id from the report',
    );
  }
  return { ...readParts(parts), version: parts[0] };
}

function readParts([
  version = '',
  profile = '',
  seed = '',
  ...rest
]: readonly string[]): ReplayIdRead {
  if (profile === VARIANT_ID_MARKER) {
    return invalidReplayId(
      'this id names a test with one more fault, and does not contain that test',
      'run the scenario that `fuzz` has saved for it',
    );
  }
  if (!isProfile(profile)) {
    const known = `the profiles are ${RANDOM_PROFILES.join(', ')}`;
    return invalidReplayId(
      `the replay id has the profile ${quoted(profile)}, which this version does not have`,
      suggestion(profile, [...RANDOM_PROFILES]) ?? known,
    );
  }
  if (!isReplayIdSeed(seed)) {
    return invalidReplayId(
      `the replay id has an invalid seed: ${quoted(seed)}`,
      'copy the whole replay id from the report',
    );
  }
  const overrides: MutableOverrides = {};
  const branches: Branch[] = [];
  const tested: { implementation?: string; bug?: string; hash?: string } = {};
  let edition = editionOfVersion(version);
  let failOn: EvidenceKind | undefined;
  let stage: Stage | undefined;
  let service: string | undefined;
  const waive: string[] = [];
  for (const part of rest) {
    const [name, value = ''] = part.split('=');
    if (name === 'on') tested.implementation = value;
    else if (name === 'service') service = value;
    else if (name === 'run') tested.hash = value;
    else if (name === 'bug') tested.bug = value;
    else if (name === 'edition' && isEdition(value)) edition = value;
    else if (name === 'stage' && isStage(value)) stage = value;
    else if (name === 'fail-on' && failOnProblem(value) === undefined)
      failOn = value as EvidenceKind;
    else if (name === 'waive' && waiverProblem(value) === undefined) waive.push(value);
    else if (!parseOverrideInto(part, overrides, branches)) {
      return invalidReplayId(
        `the replay id contains ${quoted(part)}, which this version does not understand`,
        `replay it with version ${version}, which made it`,
      );
    }
  }
  if (branches.length > 0) overrides.branches = branches;
  const spec = { seed, profile, overrides, edition, ...(service !== undefined && { service }) };
  if (tested.implementation !== undefined) failOn ??= 'convention';
  return {
    ok: true,
    version,
    spec: { ...spec, ...mergeStrictness({ failOn, waive, stage }) },
    ...tested,
  };
}

type MutableOverrides = { -readonly [Name in keyof Overrides]: Overrides[Name] };

function parseOverrideInto(part: string, overrides: MutableOverrides, branches: Branch[]): boolean {
  const branch = /^([0-9]{1,9})@(.*)$/.exec(part);
  if (branch?.[1] !== undefined && branch[2] !== undefined && isReplayIdSeed(branch[2])) {
    branches.push({ tick: Number(branch[1]), seed: branch[2] });
    return true;
  }
  if (part === 'unrestricted') {
    overrides.unrestricted = true;
    return true;
  }
  const pace = /^pace=(.*)/.exec(part)?.[1];
  if (pace === 'steady' || pace === 'stepwise') {
    overrides.pace = pace;
    return true;
  }
  const [, name = '', value = ''] = /^([a-z]+)=([0-9]{1,9})$/.exec(part) ?? [];
  const bounds = NUMBER_OVERRIDES.get(name as NumberOverride);
  if (bounds === undefined || value === '') return false;
  const number = Number(value);
  if (number < bounds.min || number > bounds.max) return false;
  overrides[name as NumberOverride] = number;
  return true;
}

/** Overrides that are numbers. */
export type NumberOverride = 'nodes' | 'learners' | 'ticks' | 'gap' | 'clients' | 'keys';

/** The inclusive range of each numeric override. */
export const NUMBER_OVERRIDES: ReadonlyMap<
  NumberOverride,
  { readonly min: number; readonly max: number }
> = new Map([
  ['nodes', { min: 1, max: 9 }],
  ['learners', { min: 0, max: 4 }],
  ['ticks', { min: 1, max: 1_000_000 }],
  ['gap', { min: 1, max: 10_000 }],
  ['clients', { min: 1, max: 20 }],
  ['keys', { min: 1, max: 3 }],
]);

function invalidReplayId(problem: string, hint: string): ReplayIdRead {
  return { ok: false, problem, hint };
}

function quoted(text: string): string {
  return JSON.stringify(text.length > 60 ? `${text.slice(0, 60)}…` : text);
}
