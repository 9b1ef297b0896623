import { waiverMistake } from '../results/strictness.ts';
import { statement, operandPart } from './building-blocks.ts';

export const waive = statement({
  family: 'files and tests',
  syntax: ['waive', { rule: operandPart('RULE', 'name', ({ text }) => text) }],
  help: 'Turns off a rule for the next test, like `--waive`.',
  example: 'waive candidate-stays\ncluster of 5',
  describe: ({ rule }, { header, accept }, span) => {
    const mistake = waiverMistake(rule.text);
    if (mistake === undefined) header.waive.push(rule.text);
    else accept('waiver', rule.span, mistake.message, mistake.hint);
    header.lines.set('waive', span);
  },
});
