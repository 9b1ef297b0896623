import { waiverMistake } from '../run/strictness.ts';
import { statement, valueOf } from '../syntax/index.ts';

export const waive = statement({
  family: 'files and tests',
  syntax: ['waive', { rule: valueOf('RULE', 'name', ({ text }) => text) }],
  help: 'A rule does not apply to the next test, as with `--waive`. Saved failures have this line.',
  example: 'waive candidate-stays\ncluster of 5',
  describe: ({ rule }, { header, accept }, span) => {
    const mistake = waiverMistake(rule.text);
    if (mistake === undefined) header.waive.push(rule.text);
    else accept('waiver', rule.span, mistake.message, mistake.hint);
    header.lines.set('waive', span);
  },
});
