import { CAPABILITIES, ADAPTER_REPORTS } from '../../sim/index.ts';
import { either, name, statement, text, userDefinedName } from './building-blocks.ts';

const need = either({
  setting: ['setting', { name: userDefinedName }],
  service: ['service', { name: text('"NAME"') }],
  invariant: ['invariant', { name: text('"NAME"') }],
  capability: [
    { name: name('CAPABILITY', 'capability', [...Object.keys(CAPABILITIES), ...ADAPTER_REPORTS]) },
  ],
});

export const needs = statement({
  family: 'files and tests',
  syntax: ['needs', { need }],
  help: 'Skips the next test if the implementation lacks a capability, a report of its adapter, or a setting with the test’s value. Without a `service` or an `invariant` that it needs, the test is an error.',
  example: 'needs pre-vote',
  describe: ({ need: { kind, name } }, { header }, span) => {
    header.needs.push({ text: name.text, span: name.span, kind });
    header.lines.set('needs', span);
  },
});
