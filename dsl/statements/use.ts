import { statement, text } from './building-blocks.ts';

export const use = statement({
  family: 'files and tests',
  syntax: ['use', { path: text('"FILE"') }],
  help: 'Imports the definitions of another file, by a path relative to this file.',
  example: 'use "common.raft"',
  also: {
    'use STRING': 'use STRING',
    'use REST': ({ REST }) => (/^[\w./-]+\.raft$/.test(REST) ? `use "${REST}"` : undefined),
  },
  describe: ({ path }, { header, source }) => {
    header.definitions.push(...(source.imports.get(path.text) ?? []));
  },
});
