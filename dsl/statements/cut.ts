import { faults } from '../../sim/index.ts';
import { eachLink } from '../run/links.ts';
import { duration, link, statement } from '../syntax/index.ts';
import { cuts, linksOf } from '../run/changes.ts';

export const cut = statement({
  family: 'network',
  syntax: ['cut', { link }, { duration }],
  help: 'Cuts a link one way or both ways.',
  example: 'cut 0 -> 1',
  changes: ({ link }, run) => cuts(linksOf(link, run), run),
  act: ({ link }, run) => eachLink(link, run, (connection) => faults.cut(run.world, connection)),
});
