import { grouped } from '../../sim/index.ts';
import { bound, frameOf } from '../context/frames.ts';
import { list, optionalList, userDefinedName, setting, statement } from './building-blocks.ts';
import { withVariablesResolved } from '../syntax/operands.ts';

/** A line that begins with the name of a definition. */
export const call = statement({
  family: 'files and tests',
  syntax: [{ name: userDefinedName }, { arguments: optionalList(list(setting)) }],
  help: 'Runs the block that `define` gave this name.',
  example: 'define wait\n  tick 5\nend\ncluster of 3\nwait',
  act: ({ name, arguments: values }, run) => {
    const { test, frames } = run.state;
    const { nesting } = test.limits;
    const definition = test.define(name.text);
    if (definition === undefined) return;
    if (frames.depth > nesting) {
      const levels = grouped(nesting);
      const message = `blocks and definitions are nested deeper than ${levels} levels`;
      const expected = `at most ${levels} levels`;
      return run.fail({ message, expected, observed: `more than ${levels}` }, 'broken');
    }
    const given = values.map((value) => withVariablesResolved(value, run.variables));
    const variables = bound(definition.parameters, given);
    frames.push(frameOf(definition.body, definition.file, variables));
  },
});
