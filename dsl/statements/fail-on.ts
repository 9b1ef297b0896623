import { EVIDENCE_KINDS } from '../../sim/index.ts';
import { oneOf, statement } from './building-blocks.ts';

export const failOn = statement({
  family: 'files and tests',
  syntax: ['fail on', { evidence: oneOf(...EVIDENCE_KINDS) }],
  help: 'Sets the weakest evidence that fails the next test, unless `--fail-on` is given.',
  example: 'fail on outcome\ncluster of 5',
  describe: ({ evidence }, tests, span) => {
    if (tests.isFirst('fail on', span)) tests.header.failOn = evidence;
  },
});
