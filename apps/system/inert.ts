// CI systems obey commands in a job's output, which can fail the job, hide its log or set a
// variable. Reports quote values, file names and adapters' output, so all output passes through
// this file, which defuses such commands.

/**
 * Matches the blanks, invisible characters and colour codes that may precede a CI system's command.
 */
const COMMAND_PREFIX = String.raw`(?:[\t\v\f\u0085\p{Zs}\p{Cf}]|\x1b\[[\d;]*[A-Za-z])*`;

/** Like `^`, but it does not match after U+2028, which JSON leaves unescaped in its strings. */
const LINE_START = String.raw`(?<![^\r\n])`;

/** The commands that CI systems obey at the start of a line, each with its harmless replacement. */
const COMMANDS: readonly (readonly [RegExp, string])[] = [
  // GitHub, Gitea and Forgejo: `::error::`, at the start of a line. A carriage return also starts a
  // line.
  [new RegExp(`${LINE_START}(${COMMAND_PREFIX})::`, 'gu'), '$1∷'],
  // Buildkite: `--- `, `+++ `, `~~~ ` and `^^^ `, which control the groups of its log.
  [new RegExp(String.raw`${LINE_START}(?=(?:---|\+\+\+|~~~|\^\^\^) \S)`, 'g'), '·'],
];

/**
 * Matches the commands that CI systems obey anywhere in a line: `##[` of GitHub, `##vso[` of Azure,
 * `##teamcity[`, and the folds of GitLab and Travis.
 */
const MARKS = /(?<=#)#(?=\w*\[)|(?<=section)_(?=(?:start|end):\d)|(?<=travis)_(?=(?:fold|time):)/g;

/**
 * Changes each command for a CI system in a text, such as `::error::`, so that it is not obeyed. A
 * line of JSON keeps its meaning.
 */
export function inert(text: string): string {
  const begun = COMMANDS.reduce((changed, [command, by]) => changed.replace(command, by), text);
  if (begun.search(MARKS) < 0) return begun;
  const lines = begun.split('\n');
  return lines
    .map((line) => line.replace(MARKS, line.startsWith('{"') ? jsonEscape : dot))
    .join('\n');
}

/** Escapes one UTF-16 code unit for a JSON string. */
export function jsonEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

function dot(): string {
  return '·';
}
