// A planted bug that loops inside one call of the core ends its run, and is named.

import { expect, it } from 'vitest';
import { plantBug } from '../../tools/detection/planting/index.ts';
import { runText } from './planted.ts';

const edits = [
  ['core/log.ts', ': this.entryAt(index)?.term;', ': (this.entryAt(index)?.term ?? 0);'],
  [
    'core/log.ts',
    'first = from - this.baseIndex - 1;',
    'first = Math.max(0, from - this.baseIndex - 1);',
  ],
  [
    'core/snapshot-sending.ts',
    'nextIndex <= node.log.baseIndex;',
    'node.log.termAt(nextIndex - 1) === undefined;',
  ],
].map(([file, find, replace]) => ({ file, find, replace }));

it('a leader that sends messages in an endless loop fails the run instead of hanging it', async () => {
  const engine = await plantBug({
    id: 'compacted-prev-term-as-zero',
    category: 'replication',
    property: 'assertion',
    summary: 'The term of an entry that is no longer there is 0.',
    source: 'paper section 7',
    edits,
  });
  const text = 'cluster of 3 with logs [1] [1] []\nset snapshot.every to 1\n';
  expect(runText(engine, text).failure?.message).toMatchInlineSnapshot(
    `"a call of a node does not end: its list of messages has grown to 3,072"`,
  );
});
