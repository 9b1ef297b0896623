import { CAPABILITIES, ADAPTER_REPORTS } from '../../sim/index.ts';
import { name, statement } from '../syntax/index.ts';

export const needs = statement({
  family: 'files and tests',
  syntax: [
    'needs',
    {
      capability: name('CAPABILITY', 'capability', [
        ...Object.keys(CAPABILITIES),
        ...ADAPTER_REPORTS,
      ]),
    },
  ],
  help: 'Skips the next test if the implementation lacks a capability, or its adapter lacks a report.',
  example: 'needs pre-vote',
  describe: ({ capability }, { header }, span) => {
    header.needs.push(capability);
    header.lines.set('needs', span);
  },
});
