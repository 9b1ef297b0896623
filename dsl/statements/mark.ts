import { NODE_PROPERTIES } from '../words/properties.ts';
import { actOnNodes } from '../scope/each-node.ts';
import { singleNodeOperand, statement } from './building-blocks.ts';
import { Marks } from '../scope/marks.ts';

export const mark = statement({
  family: 'conditions',
  syntax: ['mark', { node: singleNodeOperand }],
  help: 'Remembers the properties of a node, for comparisons such as `leader.term > marked.term`.',
  example: 'mark 0',
  act: ({ node }, run) =>
    actOnNodes([node], run, (id) => {
      const { world } = run;
      const shown = NODE_PROPERTIES.filter(
        ({ needs }) => needs === undefined || world.raft.about.can.has(needs),
      );
      world.part(Marks).set(new Map(shown.map(({ name, read }) => [name, read(world.node(id))])));
    }),
});
