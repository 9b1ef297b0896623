import { frameOf } from '../context/frames.ts';
import { numberOf } from '../scope/scope.ts';
import { block, count, statement } from './building-blocks.ts';
import { rejectWithChoices } from '../syntax/wording.ts';

export const repeat = statement({
  family: 'files and tests',
  syntax: [
    'repeat',
    { count: count('the number of rounds', 0, (limits) => limits.statements) },
    'times',
    { body: block },
  ],
  help: 'Runs a block N times.',
  example: 'repeat 10 times\n  tick 5\nend',
  also: {
    'repeat NUMBER [times/x] [:/{/do]': 'repeat NUMBER times',
    'repeat NUMBER [times] : STATEMENT': 'repeat NUMBER times\nSTATEMENT\nend',
    'repeat NUMBER times STATEMENT | repeat STATEMENT NUMBER times': rejectWithChoices(
      'a block starts on the next line and ends with `end`',
      { 'repeat NUMBER times\nSTATEMENT\nend': '' },
    ),
  },
  act: ({ count, body }, run) => {
    const rounds = numberOf(count, run);
    if (rounds === 0) return;
    run.state.frames.push(frameOf(body, run.place.file, run.variables, rounds - 1));
  },
});
