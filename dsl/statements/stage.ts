import { isStage, STAGES } from '../../sim/index.ts';
import { spellingHint } from '../syntax/diagnostics.ts';
import { name, statement } from './building-blocks.ts';

export const stage = statement({
  family: 'files and tests',
  syntax: ['stage', { name: name('STAGE', 'stage', STAGES) }],
  help: 'Runs the next test at a stage: `elections`, `replication` or `persistence`. At an earlier `--stage`, it is skipped.',
  example: 'stage elections\ncluster of 5',
  describe: ({ name: { text, span: at } }, tests, span) => {
    const named = text.toLowerCase();
    if (!isStage(named)) {
      const hint = spellingHint(named, [...STAGES]) ?? `the stages are ${STAGES.join(', ')}`;
      tests.accept('unknown-name', at, `there is no stage \`${text}\``, hint);
    } else if (tests.isFirst('stage', span)) tests.header.stage = named;
  },
});
