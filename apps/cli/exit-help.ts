// The last lines of each help: the exit statuses that its command can have.

const TEST_FAILED = 'a test failed';

/** What status 1 means. A command that is not listed never has it. */
const FAILURES: Readonly<Record<string, string>> = {
  whitewater: TEST_FAILED,
  run: TEST_FAILED,
  suite: TEST_FAILED,
  lab: TEST_FAILED,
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
/** Editors and shells start these, and nobody reads their status. */
const WITHOUT_STATUS = ['lsp', 'complete'];
const WIDTH = 80;

/** Empty for a command whose status says nothing. */
export function exitHelp(command: string): string {
  if (WITHOUT_STATUS.includes(command)) return '';
  const failure = Object.hasOwn(FAILURES, command) ? [`1 ${FAILURES[command]},`] : [];
  const parts = [
    '0 success,',
    ...failure,
    '2 an invalid command or file,',
    '3 an error in Whitewater or a nondeterministic run,',
    '130 interrupted or the output was closed.',
  ];
  const lines = ['', 'Exit status:'];
  for (const part of parts) {
    const longer = `${lines[lines.length - 1]} ${part}`;
    if (longer.length <= WIDTH) lines[lines.length - 1] = longer;
    else lines.push(part);
  }
  return lines.join('\n');
}
