// The last lines of each help: the exit statuses that its command can have.

const TEST_FAILED_TEXT = 'a test failed';

/** What exit status 1 means, by command name. A command that is not listed never exits with 1. */
const MEANING_OF_STATUS_1: Readonly<Record<string, string>> = {
  whitewater: TEST_FAILED_TEXT,
  run: TEST_FAILED_TEXT,
  suite: TEST_FAILED_TEXT,
  lab: TEST_FAILED_TEXT,
  fuzz: 'a run or a saved scenario failed',
  merge: 'a run or a saved scenario failed',
  replay: 'the run failed',
  explore: 'it found a failure',
  repl: 'a line failed',
  'check-adapter': 'a check failed',
  history: 'a history is not linearizable, or unknown',
  fmt: '--check found a file to format',
  init: 'a tool is missing or too old',
};
/** Editors and shells start these commands, and nobody reads their exit status. */
const COMMANDS_WITHOUT_EXIT_HELP = ['lsp', 'complete'];
const HELP_LINE_WIDTH = 80;

/**
 * Returns the "Exit status" paragraph of a command's help, or an empty string for the commands in
 * `COMMANDS_WITHOUT_EXIT_HELP`.
 */
export function exitStatusHelp(command: string): string {
  if (COMMANDS_WITHOUT_EXIT_HELP.includes(command)) return '';
  const failure = Object.hasOwn(MEANING_OF_STATUS_1, command)
    ? [`1 ${MEANING_OF_STATUS_1[command]},`]
    : [];
  const parts = [
    '0 success,',
    ...failure,
    `2 an invalid command or file${command === 'explore' ? ', or an incomplete search' : ''},`,
    '3 an error in Whitewater or a nondeterministic run,',
    '130 interrupted or the output was closed.',
  ];
  const lines = ['', 'Exit status:'];
  for (const part of parts) {
    const longer = `${lines[lines.length - 1]} ${part}`;
    if (longer.length <= HELP_LINE_WIDTH) lines[lines.length - 1] = longer;
    else lines.push(part);
  }
  return lines.join('\n');
}
