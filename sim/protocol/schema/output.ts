// The library's output after a call.

import { Type } from '@sinclair/typebox';
import { STACK_OCCASIONS, STORAGE_ACCESSES } from '../../index.ts';
import { EntrySchema, MembersSchema, SnapshotSchema } from './data.ts';
import { flag, natural, nodeId, nodeOrNone, object, text } from './parts.ts';

export const ROLES = ['follower', 'pre-candidate', 'candidate', 'leader'] as const;

export const StatusSchema = object(
  {
    role: Type.Union(ROLES.map((role) => Type.Literal(role))),
    term: natural('The current term.'),
    vote: nodeOrNone('Its vote in this term, or -1.'),
    leader: nodeOrNone('The leader that it knows, or -1. It may be from an earlier term.'),
    commit: natural('Its commit index.'),
    members: Type.Optional(MembersSchema),
  },
  'A node’s Raft state. Report it in the answer to `start`, and after each change. With `reported-configuration`, `members` is the configuration that the node uses.',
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
        description:
          'A heartbeat is an append-request, and a message that Raft does not have is `other`.',
      },
    ),
    to: nodeId('The receiver.'),
    term: natural('The term it carries.'),
    index: Type.Optional(
      natural(
        'vote-request: lastLogIndex. append-request: prevLogIndex. append-response: the last matching index, or the rejected index. snapshot-request: lastIncludedIndex.',
      ),
    ),
    logTerm: Type.Optional(natural('The term of the entry at `index`.')),
    entries: Type.Optional(natural('append-request: the number of entries.')),
    commit: Type.Optional(natural('append-request: leaderCommit.')),
    refused: Type.Optional(Type.Boolean({ description: 'Whether a response is a rejection.' })),
    forced: Type.Optional(
      Type.Boolean({ description: 'vote-request: whether a leadership transfer caused it.' }),
    ),
    logEnd: flag(
      'append-response: `index` and `logTerm` only name the last entry, which is an acknowledgement if the leader has that entry.',
    ),
    name: Type.Optional(text('other: the library’s name for it.')),
    body: Type.Unknown({
      description: 'The message itself, such as JSON or base64. The receiver gets it unchanged.',
    }),
  },
  'A message to another node. Everything but `to` and `body` is for checks and diagrams.',
);

const FrameSchema = object({
  function: text('Its name, which must be the same in every run and build.'),
  file: text('The path of its source.'),
  line: natural('From 1, or 0 if it is unknown.'),
});

const StackSchema = object(
  {
    at: Type.Union(STACK_OCCASIONS.map((occasion) => Type.Literal(occasion))),
    frames: Type.Array(FrameSchema, {
      description: 'Innermost first, without those of the runtime, the kit and the adapter.',
    }),
  },
  'Where the library was when it called the adapter, or panicked.',
);

const logChange = {
  entries: Type.Optional(
    Type.Array(EntrySchema, { description: 'They replace the log from their first index on.' }),
  ),
  snapshot: Type.Optional(SnapshotSchema),
  keepsLog: flag('The received `snapshot` does not replace the log.'),
};

const logRemoval = {
  truncate: Type.Optional(
    Type.Integer({ minimum: 1, description: 'Removes the entries from this index on.' }),
  ),
  compact: Type.Optional(
    natural('Removes the entries up to this index. A snapshot must cover them.'),
  ),
};

const output = {
  status: Type.Optional(StatusSchema),
  statusAfterWrite: Type.Optional(
    object(
      StatusSchema.properties,
      'Replaces `status` if its commit index and `committed` hold only once all pending writes are durable.',
    ),
  ),
  write: Type.Optional(
    object(
      {
        ...logChange,
        taken: Type.Optional(
          object(SnapshotSchema.properties, 'An offered snapshot that the library now stores.'),
        ),
        ...logRemoval,
        term: Type.Optional(natural('The stored term. Default: that of the latest status.')),
        vote: Type.Optional(
          nodeOrNone('The stored vote, or -1. Default: that of the latest status.'),
        ),
        state: Type.Optional(text('Anything else to store. It replaces the previous `state`.')),
        partialState: Type.Optional(
          text(
            'If `reports` lacks `writes`: `state` as it is when only a part of this write is on disk. The node restarts with it after a crash that comes while this is the oldest pending write.',
          ),
        ),
        diskOnly: flag('It leaves the log and the state machine in memory as they are.'),
      },
      'A disk write, which Whitewater confirms with `written`. A new commit index needs no write: it is stored with the next one.',
    ),
  ),
  messages: Type.Optional(Type.Array(MessageSchema, { description: 'Messages to send now.' })),
  messagesAfterWrite: Type.Optional(
    Type.Array(MessageSchema, {
      description:
        'Messages to send once all pending writes are durable, including any in this answer.',
    }),
  ),
  committed: Type.Optional(
    Type.Array(EntrySchema, { description: 'Entries to apply now, in order, each once.' }),
  ),
  applied: Type.Optional(
    Type.Array(Type.String(), {
      description:
        'If `reports` lacks `writes`: the commands that the library applies now, in order.',
    }),
  ),
  restored: Type.Optional(
    Type.Array(Type.String(), {
      description:
        'If `reports` lacks `writes`: all commands in a snapshot that the library has loaded. `applied` follows them.',
    }),
  ),
  confirmed: Type.Optional(
    Type.Array(Type.String(), {
      description:
        'The `data` of each `propose` that the library now reports to its client as committed.',
    }),
  ),
  reads: Type.Optional(
    Type.Array(
      object({
        request: text('The `request` of the call.'),
        index: natural(
          'The read may be answered once this entry is applied. Ignored if `reports` lacks `writes`.',
        ),
      }),
      { description: 'Confirmed reads, each with its ReadIndex.' },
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
          'Earlier calls that the library now rejects, and that never take effect. Omit those whose outcome is unknown.',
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
          'A leader’s matchIndex and nextIndex for each peer. Report all whenever one changes.',
      },
    ),
  ),
  wantsSnapshot: flag('The library asks for a snapshot. The call `snapshot` follows.'),
  transferAborted: flag('The leader has aborted a transfer, and still leads.'),
  stopped: Type.Optional(
    text(
      'Why the library shuts the node down: after an error from `failStorage`, or after its removal.',
    ),
  ),
  log: Type.Optional(
    Type.Array(Type.String(), {
      description:
        'Lines that the node has logged or printed. Whitewater reads them even if the answer has `panic`.',
    }),
  ),
  view: Type.Optional(text('The library’s own description of its state, if it has changed.')),
  refused: Type.Optional(
    text(
      'Why the library rejected the call, without changing anything. If it rejects `start`, the test is skipped, or fails if a member cannot restart.',
    ),
  ),
  panic: Type.Optional(
    text('The message of the library’s panic or exception. Whitewater stops the node.'),
  ),
  adapterError: Type.Optional(
    text('The message, file and line of a failure in the adapter’s own code.'),
  ),
  stacks: Type.Optional(
    Type.Array(StackSchema, {
      description: 'The library’s stack at a `panic`, and others if `start` had `stacks`.',
    }),
  ),
  paused: Type.Optional(
    Type.Array(
      object({
        place: text('As in `pause`.'),
        where: text('Its line and function, and their callers.'),
        waits: Type.Boolean({ description: 'False if it goes on.' }),
      }),
      { description: 'Goroutines that begin to wait at a place, or go on.' },
    ),
  ),
  diagnosis: Type.Optional(
    object(
      {
        kind: text('Such as `deadlock`.'),
        message: text('What is wrong, without the kind.'),
        place: Type.Optional(text('Such as `raft.go:12`.')),
      },
      'The parts of a `panic` that the adapter itself has detected.',
    ),
  ),
  memory: Type.Optional(
    Type.Array(object({ ...logChange, ...logRemoval }, 'Like a write, but only in memory.'), {
      description: 'Changes that leave the disk as it is, in order, and before `write`.',
    }),
  ),
  storedMembers: Type.Optional(
    object(
      { index: natural('The index of its entry.'), members: MembersSchema },
      'A committed configuration that the node uses before it applies its entry again.',
    ),
  ),
  shutDown: Type.Optional(
    object(
      { open: natural('How many of the calls `propose`, `read` and `change` still wait for it.') },
      'The library’s shutdown has returned. Report it again whenever `open` changes.',
    ),
  ),
  raised: Type.Optional(
    Type.Array(
      object({ access: Type.Union(STORAGE_ACCESSES.map((access) => Type.Literal(access))) }),
      {
        description:
          'The errors from `failStorage` that have reached the library. Whitewater reads them even if the answer has `stopped`.',
      },
    ),
  ),
  own: Type.Optional(
    Type.Array(
      object({
        name: text('A letter, and then up to 39 letters, digits or underscores.'),
        value: text('Empty for none. Conditions compare a text such as `12` as a number.'),
      }),
      {
        description:
          'Values that conditions read as `NODE.own.NAME`. Each holds until its name is reported again.',
      },
    ),
  ),
  returned: Type.Optional(
    Type.Array(
      object({
        request: text('The `request` of the call `operate`.'),
        error: Type.Optional(text('The library’s error, if the operation has failed.')),
      }),
      {
        description: 'Operations that have ended. One that is `refused` has ended too.',
      },
    ),
  ),
  violations: Type.Optional(
    Type.Array(
      object({
        rule: text('Up to 60 small letters, digits and hyphens, such as `applies-in-order`.'),
        message: text('What is wrong.'),
        frames: Type.Optional(
          Type.Array(FrameSchema, {
            description: 'Where it was noticed, innermost first, with the adapter’s frames.',
          }),
        ),
      }),
      {
        description:
          'The adapter’s own rules that the node has broken. Reports put `adapter-` before each name.',
      },
    ),
  ),
};

/** The library's output after a call. All parts are optional, and `{}` means nothing. */
export const OutputSchema = object(output, 'The library’s output. Omit empty fields.');

export const TickAnswerSchema = object(
  {
    ticks: natural('How many ticks passed.'),
    outputs: Type.Optional(
      Type.Array(object({ node: natural('Which node.'), ...output }), {
        description: 'The output of each node that has any, after the last tick.',
      }),
    ),
  },
  'The answer to `tick`.',
);
