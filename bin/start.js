// `npm start` is `whitewater run scenarios`, with a report that fits one screen.
// With arguments, as in `npm start -- --json`, it prints the usual report of `run`.
'use strict';

const [node, , ...words] = process.argv;
// Only apps/cli/main.ts reads this variable. It is not part of the command's interface.
if (words.length === 0) process.env.WHITEWATER_NPM_START = '1';
const command = ['run', 'scenarios', ...words];
process.argv = [node, require.resolve('./whitewater.js'), ...command];
require('./whitewater.js');
