import {
  list,
  optionalList,
  block,
  userDefinedName,
  statement,
  variable,
} from './building-blocks.ts';

export const define = statement({
  family: 'files and tests',
  syntax: [
    'define',
    { name: userDefinedName },
    { parameters: optionalList(list(variable)) },
    { body: block },
  ],
  help: 'Defines a new statement, with optional parameters.',
  example: 'define hurry $node\n  set $node.leaderTimeout to 0\nend',
  also: {
    "define WORD ['('] [PARAMETERS] [')'] [:/{]": 'define WORD PARAMETERS',
  },
  describe: (definition, { header, source, accept }, span) => {
    const { text } = definition.name;
    const name = text.toLowerCase();
    if (header.defined.has(name)) {
      const message = `\`${text}\` is defined twice before the same test`;
      accept('duplicate', span, message, 'choose another name, or delete one of them');
    } else if (name !== '') {
      header.defined.add(name);
      header.definitions.push({ ...definition, file: source.path });
    }
  },
});
