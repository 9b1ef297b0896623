// The schemas that calls and answers share: configurations, entries and snapshots.

import { Type } from '@sinclair/typebox';
import { flag, ids, natural, object, text } from './parts.ts';

export const MembersSchema = object(
  {
    voters: ids('The voters; C-new in a joint configuration.'),
    outgoing: Type.Optional(ids('C-old in a joint configuration.')),
    learners: Type.Optional(
      ids('The learners, including voters that a joint configuration is demoting.'),
    ),
    staysJoint: flag('The configuration stays joint until a `change` has `joint: "leave"`.'),
  },
  'A configuration.',
);

export const EntrySchema = object(
  {
    index: natural('Its position in the log, from 1.'),
    term: natural('The term in which it was created.'),
    kind: Type.Optional(
      Type.Union([Type.Literal('no-op'), Type.Literal('configuration')], {
        description: 'Omitted for a command.',
      }),
    ),
    data: Type.Optional(
      text('A command exactly as proposed, or else anything that the library needs back.'),
    ),
    members: Type.Optional(MembersSchema),
  },
  'A log entry. A `configuration` entry has the resulting `members`: always in `committed`, and also in `write` if configurations take effect on append.',
);

export const SnapshotSchema = object(
  {
    index: natural('The last entry that it covers.'),
    term: natural('The term of that entry.'),
    members: MembersSchema,
    data: text('The state machine, exactly as Whitewater gave it.'),
    extra: Type.Optional(text('Anything else that the library stores with it.')),
  },
  'A snapshot, which replaces the start of the log.',
);
