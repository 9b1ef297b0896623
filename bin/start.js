// `npm start` is `whitewater run scenarios` in the newest edition, with a report that fits one
// screen. With arguments, as in `npm start -- --json`, it prints the usual report of `run`.
'use strict';

const [node, , ...words] = process.argv;
// Only apps/cli/main.ts reads this variable. It is not part of the command's interface.
if (words.length === 0) process.env.WHITEWATER_NPM_START = '1';
// The arguments come last, so that their `--edition` wins.
const command = ['run', 'scenarios', '--edition', '1.2', ...words];
process.argv = [node, require.resolve('./whitewater.js'), ...command];
require('./whitewater.js');
