// CI systems obey commands in a job's output, which can fail the job, hide its log or set a
// variable. Reports quote values, file names and adapters' output, so all output passes through
// this file, which defuses such commands.

/**
 * Matches the blanks, invisible characters and colour codes that may precede a CI system's command.
 */
const CI_COMMAND_PREFIX_PATTERN = String.raw`(?:[\t\v\f\u0085\p{Zs}\p{Cf}]|\x1b\[[\d;]*[A-Za-z])*`;

/** Like `^`, but it does not match after U+2028, which JSON leaves unescaped in its strings. */
const LINE_START_PATTERN = String.raw`(?<![^\r\n])`;

/** The commands that CI systems obey at the start of a line, each with its harmless replacement. */
const LINE_START_CI_COMMANDS: readonly (readonly [RegExp, string])[] = [
  // GitHub, Gitea and Forgejo: `::error::`, at the start of a line. A carriage return also starts a
  // line.
  [new RegExp(`${LINE_START_PATTERN}(${CI_COMMAND_PREFIX_PATTERN})::`, 'gu'), '$1∷'],
  // Buildkite: `--- `, `+++ `, `~~~ ` and `^^^ `, which control the groups of its log.
  [new RegExp(String.raw`${LINE_START_PATTERN}(?=(?:---|\+\+\+|~~~|\^\^\^) \S)`, 'g'), '·'],
];

/**
 * Matches the commands that CI systems obey anywhere in a line: `##[` of GitHub, `##vso[` of Azure,
 * `##teamcity[`, and the folds of GitLab and Travis.
 */
const INLINE_CI_COMMAND_PATTERN =
  /(?<=#)#(?=\w*\[)|(?<=section)_(?=(?:start|end):\d)|(?<=travis)_(?=(?:fold|time):)/g;

/**
 * Changes each command for a CI system in a text, such as `::error::`, so that it is not obeyed. A
 * line of JSON keeps its meaning.
 */
export function defuseCiCommands(text: string): string {
  const begun = LINE_START_CI_COMMANDS.reduce(
    (changed, [command, by]) => changed.replace(command, by),
    text,
  );
  if (begun.search(INLINE_CI_COMMAND_PATTERN) < 0) return begun;
  const lines = begun.split('\n');
  return lines
    .map((line) =>
      line.replace(
        INLINE_CI_COMMAND_PATTERN,
        line.startsWith('{"') ? escapeJsonCodeUnit : middleDot,
      ),
    )
    .join('\n');
}

/** Escapes one UTF-16 code unit for a JSON string. */
export function escapeJsonCodeUnit(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

function middleDot(): string {
  return '·';
}
