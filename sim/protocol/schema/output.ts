// What a node wants done after a call.

import { Type } from '@sinclair/typebox';
import { EntrySchema, SnapshotSchema } from './data.ts';
import { flag, natural, nodeId, nodeOrNone, object, text } from './parts.ts';

export const ROLES = ['follower', 'pre-candidate', 'candidate', 'leader'] as const;

export const StatusSchema = object(
  {
    role: Type.Union(ROLES.map((role) => Type.Literal(role))),
    term: natural('The current term.'),
    vote: nodeOrNone('The node it voted for in this term, or -1.'),
    leader: nodeOrNone('The leader that it names, or -1. It may be that of an earlier term.'),
    commit: natural('The highest index that it knows to be committed.'),
  },
  'What a node is and knows. Report it in the answer to `start`, and whenever it has changed.',
);

export const MESSAGE_KINDS = [
  'pre-vote-request',
  'pre-vote-response',
  'vote-request',
  'vote-response',
  'append-request',
  'append-response',
  'snapshot-request',
  'snapshot-response',
  'timeout-now',
  'read-request',
  'read-response',
  'other',
] as const;

export const MessageSchema = object(
  {
    kind: Type.Union(
      MESSAGE_KINDS.map((kind) => Type.Literal(kind)),
      {
        description: 'What it is in the words of the Raft paper. A heartbeat is an append-request.',
      },
    ),
    to: nodeId('The receiver.'),
    term: natural('The term it carries.'),
    index: Type.Optional(
      natural(
        'vote-request: the last index of the log. append-request: the index before the entries. append-response: up to where the log equals the leader’s, or the refused index. snapshot-request: the last index it covers.',
      ),
    ),
    logTerm: Type.Optional(natural('The term of the entry at `index`.')),
    entries: Type.Optional(natural('append-request: how many entries it carries.')),
    commit: Type.Optional(natural('append-request: the leader’s commit index.')),
    refused: Type.Optional(Type.Boolean({ description: 'Whether a response says no.' })),
    forced: Type.Optional(
      Type.Boolean({ description: 'vote-request: whether a leadership transfer caused it.' }),
    ),
    logEnd: flag(
      'append-response: `index` and `logTerm` only say where the log ends. That acknowledges entries if the leader’s log has this one.',
    ),
    name: Type.Optional(text('other: what the library calls it.')),
    body: Type.Unknown({
      description:
        'The message itself, in any form. Whitewater gives it to the receiver unchanged.',
    }),
  },
  'A message to another node. Everything but `to` and `body` is for checks and diagrams.',
);

const output = {
  status: Type.Optional(StatusSchema),
  statusAfterWrite: Type.Optional(
    object(
      StatusSchema.properties,
      'Instead of `status`, if its commit index and `committed` count only once all writes so far are durable.',
    ),
  ),
  write: Type.Optional(
    object(
      {
        entries: Type.Optional(
          Type.Array(EntrySchema, {
            description: 'They replace everything in the log from the first one’s index on.',
          }),
        ),
        snapshot: Type.Optional(SnapshotSchema),
        keepsLog: flag('The log stays as it is, although a `snapshot` was received.'),
        taken: Type.Optional(
          object(
            SnapshotSchema.properties,
            'A snapshot that the library was offered and now stores.',
          ),
        ),
        truncate: Type.Optional(
          Type.Integer({ minimum: 1, description: 'Removes the entries from this index on.' }),
        ),
        compact: Type.Optional(
          natural('Removes the entries up to this index. A snapshot must cover them.'),
        ),
        term: Type.Optional(
          natural('The term on the disk after this write. Default: that of the latest status.'),
        ),
        vote: Type.Optional(
          nodeOrNone(
            'The vote in that term on the disk after this write, or -1. Default: that of the latest status.',
          ),
        ),
        state: Type.Optional(
          text('Anything else to store. It replaces the last one, and comes back in `start`.'),
        ),
      },
      'Store the term, the vote, and this. Whitewater answers `written` when it is durable. Writes become durable in order. A new commit index alone needs no write: it is stored with the next one.',
    ),
  ),
  messages: Type.Optional(Type.Array(MessageSchema, { description: 'To send now.' })),
  messagesAfterWrite: Type.Optional(
    Type.Array(MessageSchema, {
      description:
        'To send once this write and all earlier ones are durable, also if there is none in this answer.',
    }),
  ),
  committed: Type.Optional(
    Type.Array(EntrySchema, { description: 'To apply now, in order. Each entry once.' }),
  ),
  applied: Type.Optional(
    Type.Array(Type.String(), {
      description:
        'Instead of `committed`, if `reports` lacks `writes`: the commands that the library applies now, in order.',
    }),
  ),
  restored: Type.Optional(
    Type.Array(Type.String(), {
      description:
        'If `reports` lacks `writes`: the library has loaded a snapshot of its own, which holds these commands, from the first ever applied. `applied` follows them.',
    }),
  ),
  reads: Type.Optional(
    Type.Array(
      object({
        request: text('The one of the call.'),
        index: natural(
          'The read may be answered once this entry is applied. Ignored if `reports` lacks `writes`.',
        ),
      }),
      { description: 'Reads that are confirmed.' },
    ),
  ),
  failed: Type.Optional(
    Type.Array(
      object({
        call: Type.Union([Type.Literal('propose'), Type.Literal('read'), Type.Literal('change')]),
        request: text('The `data` of the call `propose`, or the `request` of the other two.'),
        why: text('The library’s reason.'),
      }),
      {
        description:
          'Earlier calls that the library refuses only now. They never take effect. Leave out those whose outcome is unknown.',
      },
    ),
  ),
  progress: Type.Optional(
    Type.Array(
      object({
        id: nodeId('The peer.'),
        match: natural('Its matchIndex.'),
        next: natural('Its nextIndex.'),
      }),
      {
        description:
          'How far a leader has replicated to each of its peers. Report all whenever one changes.',
      },
    ),
  ),
  wantsSnapshot: flag(
    'The library asks for the state of the state machine. The call `snapshot` follows.',
  ),
  transferAborted: flag('The leader has given up a transfer, and goes on leading.'),
  stopped: Type.Optional(
    text(
      'The library ends the node, in these words: because of the error that `failStorage` caused, or from version 3 on because the node was removed.',
    ),
  ),
  log: Type.Optional(
    Type.Array(Type.String(), {
      description: 'Lines that the library logged. They appear beside the events.',
    }),
  ),
  view: Type.Optional(
    text('The node’s state in the library’s own words, if it has changed. No check reads it.'),
  ),
  refused: Type.Optional(
    text(
      'Why the implementation refused the call. It changed nothing then. If it refuses `start`, for instance because of the options, the test is skipped.',
    ),
  ),
  panic: Type.Optional(
    text('The implementation panicked, with this message. Whitewater stops the node.'),
  ),
  adapterError: Type.Optional(
    text('The adapter’s own code failed, with this message and place. The library is not blamed.'),
  ),
};

/** What a node wants done after a call. All parts are optional, and `{}` means nothing. */
export const OutputSchema = object(output, 'What a node wants done. Leave out what is empty.');

export const TickAnswerSchema = object(
  {
    ticks: natural('How many ticks passed.'),
    outputs: Type.Optional(
      Type.Array(object({ node: natural('Which node.'), ...output }), {
        description: 'What nodes want done after the last tick. Only nodes that want something.',
      }),
    ),
  },
  'The answer to `tick`.',
);
