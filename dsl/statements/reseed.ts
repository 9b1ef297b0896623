import { textOf } from '../scope/scope.ts';
import { statement, value } from './building-blocks.ts';

export const reseed = statement({
  family: 'files and tests',
  syntax: ['reseed', { value }],
  help: 'Switches to another seed from here on.',
  example: 'reseed 7',
  isRandom: true,
  isBetweenEvents: false,
  act: ({ value }, run) => run.world.reseed(textOf(value, run)),
});
