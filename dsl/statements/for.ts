import { list, setting, statement, variable } from './building-blocks.ts';

export const forEach = statement({
  family: 'files and tests',
  syntax: ['for', { variable }, 'in', { values: list(setting) }],
  help: 'Runs the next test once for each value. With several `for` lines, every combination runs.',
  example: 'for $preVote in on off',
  describe: ({ variable, values }, { header, accept }, span) => {
    const { name } = variable;
    const earlier = header.loops.find((loop) => loop.variable === name);
    if (earlier === undefined) {
      header.loops.push({ variable: name, values, span });
      return;
    }
    const message = `\`$${name}\` already has its values from line ${earlier.span.line}`;
    accept('duplicate', variable.span, message, 'choose another name');
  },
});
