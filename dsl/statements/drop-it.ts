import { replacementHint } from '../syntax/diagnostics.ts';
import { statement } from './building-blocks.ts';

/** This statement has no `act`, because the watcher that runs `at event` drops the message itself. */
export const dropIt = statement({
  family: 'network',
  syntax: ['drop it'],
  help: 'Drops the message that is about to arrive. Only after `at event …:`.',
  example: 'at event 17 of tick 40: drop it',
  effect: 'at-once',
  check: (_, by, { span, after }) => {
    if (after === 'atEvent') return;
    const message = '`drop it` can only follow `at event …:`, which says which message to drop';
    by.accept(
      'drop-it',
      span,
      message,
      replacementHint(span, 'drop next', ' to lose the next message that arrives'),
    );
  },
});
