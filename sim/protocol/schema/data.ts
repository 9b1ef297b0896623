// What both calls and answers contain: members, entries and snapshots.

import { Type } from '@sinclair/typebox';
import { flag, ids, natural, object, text } from './parts.ts';

export const MembersSchema = object(
  {
    voters: ids('The voters. During a joint change, those of the new configuration.'),
    outgoing: Type.Optional(ids('During a joint change, the voters of the old configuration.')),
    learners: Type.Optional(
      ids(
        'Members that receive the log but do not vote. During a joint change, also voters that are becoming learners.',
      ),
    ),
    staysJoint: flag('These joint members stay until a `change` has `joint: "leave"`.'),
  },
  'The members of the cluster, by their numbers.',
);

export const EntrySchema = object(
  {
    index: natural('Its position in the log, from 1.'),
    term: natural('The term of the leader that made it.'),
    kind: Type.Optional(
      Type.Union([Type.Literal('no-op'), Type.Literal('configuration')], {
        description: 'Left out if it holds a command.',
      }),
    ),
    data: Type.Optional(
      text(
        'For a command, exactly the text that was proposed. Otherwise anything the implementation needs to get back, such as base64.',
      ),
    ),
    members: Type.Optional(MembersSchema),
  },
  'A log entry. A `configuration` entry has the `members` that it leads to: always in `committed`, and also in `write` if they count once appended.',
);

export const SnapshotSchema = object(
  {
    index: natural('The last entry that it covers.'),
    term: natural('The term of that entry.'),
    members: MembersSchema,
    data: text('The state of the state machine, exactly as Whitewater gave it.'),
    extra: Type.Optional(
      text('Anything else that the library stores with it. It comes back in `start`.'),
    ),
  },
  'A snapshot, which replaces the start of the log.',
);
