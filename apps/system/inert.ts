// CI systems read commands from the output of a job: to fail it, hide its log, or set a variable. Reports quote values,
// file names and what adapters wrote, so all output passes through here.

/** Blanks, invisible characters and colours, which may stand before a command. */
const COMMAND_PREFIX = String.raw`(?:[\t\v\f\u0085\p{Zs}\p{Cf}]|\x1b\[[\d;]*[A-Za-z])*`;

/** Like `^`, but it does not match after U+2028, which JSON leaves unescaped in its strings. */
const LINE_START = String.raw`(?<![^\r\n])`;

/** Each kind of command, and what is printed in its place. */
const COMMANDS: readonly (readonly [RegExp, string])[] = [
  // GitHub, Gitea and Forgejo: `::error::`, at the start of a line. A carriage return starts one, too.
  [new RegExp(`${LINE_START}(${COMMAND_PREFIX})::`, 'gu'), '$1∷'],
  // Buildkite: the headings of groups.
  [new RegExp(String.raw`${LINE_START}(?=(?:---|\+\+\+|~~~|\^\^\^) \S)`, 'g'), '·'],
];

/** Anywhere in a line: `##[` of GitHub, `##vso[` of Azure, `##teamcity[`, and the folds of GitLab and Travis. */
const MARKS = /(?<=#)#(?=\w*\[)|(?<=section)_(?=(?:start|end):\d)|(?<=travis)_(?=(?:fold|time):)/g;

/** The text with one character of each command changed, so that no CI system obeys it. A line of JSON keeps its meaning. */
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
