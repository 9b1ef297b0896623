import { faults } from '../../sim/index.ts';
import { eachLink, coveredLinks } from '../scope/links.ts';
import { duration, link, statement } from './building-blocks.ts';
import { undoCuts } from '../actions/changes.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { linksNamed, cutProbes } from '../probes/effects/on-links.ts';

export const cut = statement({
  family: 'network',
  syntax: ['cut', { link }, { duration }],
  help: 'Cuts a link one way or both ways.',
  example: 'cut 0 -> 1',
  also: {
    '(cut/block/disconnect/break/sever | fail link) [one-way] LINK [FOR] | LINK (fails | goes down) [FOR]':
      'cut LINK FOR',
    'partition [one-way] END -> END2 [FOR]': 'cut END -> END2 FOR',
    'partition END <-> END2 [FOR]': 'cut END <-> END2 FOR',
    'drop link~ LINK [FOR] | drop [all] [TRAFFIC] between END and END2 [FOR]': ({
      LINK,
      END,
      END2,
      FOR,
    }) => `cut ${LINK || `${END} <-> ${END2}`} ${FOR}`,
    'disconnect/isolate/cut GROUP from GROUP2 [FOR]': 'cut GROUP <-> GROUP2 FOR',
    '(one-way | one way | asymmetric) partition/cut [from] END ->/to END2 [FOR] | cut/partition END ->/to END2 (one-way | one way | only) [FOR] | END cannot send to END2':
      'cut END -> END2 FOR',
    'END cannot reach END2': rejectWithChoices('a link can be cut one way or both ways', {
      'cut END -> END2': 'for one way',
      'cut END <-> END2': 'for both',
    }),
  },
  changes: ({ link }, run) => undoCuts(coveredLinks(link, run), run),
  effect: ({ link }, run) => cutProbes(linksNamed(link, run)),
  act: ({ link }, run) => eachLink(link, run, (connection) => faults.cut(run.world, connection)),
});
