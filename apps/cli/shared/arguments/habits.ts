// Translates commands and flags that users know from other tools into Whitewater's. The translation
// is only printed as a hint, so that each command and flag has one name.

import type { CommandUnknownOpts } from '@commander-js/extra-typings';

/** For each of our commands, its names in other tools. */
const COMMAND_SYNONYMS: Readonly<Record<string, string>> = {
  run: 'test tests t exec sim simulate',
  'run --watch': 'watch dev',
  replay: 'repro reproduce rerun',
  shrink: 'minimize minimise reduce tmin',
  view: 'show open trace show-trace report',
  check: 'lint validate vet',
  fmt: 'format',
  init: 'new create setup',
  play: 'playground serve ui',
  repl: 'shell console',
  complete: 'completion completions',
  '--version': 'version',
};

/**
 * For each Whitewater flag, its names in other tools, without dashes. If a name is listed under
 * several flags, the first flag that the command supports is suggested.
 */
const FLAG_SYNONYMS: Readonly<Record<string, string>> = {
  grep: 't k run filter match name only pattern test testNamePattern test-name-pattern',
  seconds: 't time timeout duration time-limit max-time fuzztime max_total_time seconds minutes',
  minutes: 't time timeout duration time-limit max-time seconds minutes',
  bail: 'x fail-fast failfast exitfirst maxfail',
  jobs: 'workers threads parallel concurrency maxWorkers max-workers',
  runs: 'count iterations num-runs numRuns test-count max-examples',
  nodes: 'node-count servers',
  reporter: 'format',
  update: 'update-snapshots updateSnapshot bless',
  out: 'o output out-dir output-dir',
  output: 'out outputFile',
  save: 'o out output',
};

const SECONDS_PER_UNIT: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3_600 };
const DURATION_PATTERN = /^(\d{1,6})(?:([smh])(?:ec|in|r)?s?)?$/;

/**
 * Returns the command line with its first word translated into Whitewater's command. Returns
 * undefined if that word is not in `COMMAND_SYNONYMS`.
 */
export function translateCommandSynonym([typed, ...rest]: readonly string[]): string[] | undefined {
  const ours = Object.keys(COMMAND_SYNONYMS).find((name) =>
    COMMAND_SYNONYMS[name].split(' ').includes(typed),
  );
  return ours === undefined ? undefined : [...ours.split(' '), ...rest];
}

/**
 * Returns the command line with `flag` translated into Whitewater's flag. Returns undefined if the
 * command has no equivalent of `flag`.
 */
export function translateFlagSynonym(
  words: readonly string[],
  flag: string,
  command: CommandUnknownOpts,
): string[] | undefined {
  const [name] = flag.split('=');
  const at = words.findIndex((word) => word.split('=')[0] === name);
  const optionOf = (ours: string) => command.options.find(({ long }) => long === `--${ours}`);
  const ours = Object.keys(FLAG_SYNONYMS).find(
    (one) => optionOf(one) && FLAG_SYNONYMS[one].split(' ').includes(name.replace(/^--?/, '')),
  );
  if (at < 0 || ours === undefined) return undefined;
  const isJoined = words[at] !== name;
  if (optionOf(ours)?.required !== true) {
    // Our flag takes no value, so drop a count that follows, as in `--maxfail 1`.
    const hasCount = !isJoined && /^\d+$/.test(words[at + 1] ?? '');
    return words.toSpliced(at, hasCount ? 2 : 1, `--${ours}`);
  }
  const value = isJoined ? words[at].slice(name.length + 1) : words.at(at + 1);
  if (value === undefined) return words.with(at, `--${ours}`);
  const isTime = ours === 'seconds' || ours === 'minutes';
  const meant = isTime ? durationAsTimeLimitFlag(value, name, command) : [`--${ours}`, value];
  return meant && words.toSpliced(at, isJoined ? 1 : 2, ...meant);
}

/**
 * Converts a duration such as `30s` or `5m` into `--seconds N` or `--minutes N`. A bare number
 * means seconds, unless `flag` is `--minutes`.
 */
function durationAsTimeLimitFlag(
  value: string,
  flag: string,
  { options }: CommandUnknownOpts,
): string[] | undefined {
  const [, count, unit = flag === '--minutes' ? 'm' : 's'] = DURATION_PATTERN.exec(value) ?? [];
  const seconds = Number(count) * SECONDS_PER_UNIT[unit];
  if (!(seconds > 0)) return undefined;
  const hasSeconds = options.some(({ long }) => long === '--seconds');
  if (hasSeconds && unit === 's') return ['--seconds', String(seconds)];
  return ['--minutes', String(Number((seconds / 60).toFixed(3)))];
}
