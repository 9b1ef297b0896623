import { untilTrue } from '../actions/waits.ts';
import { condition, statement, text, within } from './building-blocks.ts';

export const aim = statement({
  family: 'conditions',
  syntax: ['aim for', { condition }, { within }, 'else', { remark: text('"REMARK"') }],
  help: 'Waits for a state that not every correct Raft reaches. On a timeout, reports the remark and continues.',
  example: 'aim for one candidate within 3 timeouts else "no node campaigned"',
  isBetweenEvents: false,
  act: ({ condition, within, remark }, run) => {
    const wait = untilTrue(condition, within, run);
    const code = `state/${remark.text.toLowerCase().replaceAll(/[^\p{L}\d]+/gu, '-')}`;
    run.wait((world, notes) => {
      const answer = wait(world, notes);
      if (typeof answer === 'string') return answer;
      world.noteGap({ kind: 'unchecked', code, text: remark.text });
      return 'over';
    });
  },
});
