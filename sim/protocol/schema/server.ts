// What the kit of a whole server adds to the protocol. Whitewater derives the usual answers from it: see ../server/.

import { type Static, Type } from '@sinclair/typebox';
import { FAILING_CALLS, SERVER_FUNCTIONS, SERVER_READS } from '../../index.ts';
import { HelloAnswerSchema } from './hello.ts';
import { MessageSchema, OutputSchema, TickAnswerSchema } from './output.ts';
import { flag, natural, object, text } from './parts.ts';

const index = (description: string) => Type.Integer({ minimum: -1, description });
const oneOf = <const Word extends string>(words: readonly Word[], description: string) =>
  Type.Unsafe<Word>(
    Type.Union(
      words.map((word: string) => Type.Literal(word)),
      { description },
    ),
  );

/**
 * The schema by which an adapter names one RPC. It maps each of the paper's `fields` to the server's name for
 * it.
 */
function rpc(description: string, ...fields: readonly string[]) {
  const renamed = ['reply', 'term', 'replyTerm', ...fields].map(
    (field) => [field, Type.Optional(Type.String())] as const,
  );
  const name = text('The end of its path or method, or its type on a bare stream.');
  return Type.Optional(
    Type.Unsafe<RpcNames>(object({ name, ...Object.fromEntries(renamed) }, description)),
  );
}

export type RpcNames = { readonly name: string } & Readonly<Record<string, string | undefined>>;

const failingCall = oneOf(FAILING_CALLS, 'A system call.');

const VOTE_RPC_FIELDS = ['lastLogIndex', 'lastLogTerm', 'voteGranted'];

export const ServerSchema = object(
  {
    reads: oneOf(SERVER_READS, 'How the server reads.'),
    functions: Type.Array(oneOf(SERVER_FUNCTIONS, 'An `op` of the call `request`.'), {
      description: 'What the adapter can do besides `put` and `get`.',
    }),
    sessions: flag('The server applies a repeated request only once.'),
    inMemory: flag('The server stores nothing, so no node restarts.'),
    formsWithAll: flag('The cluster needs all voters until a majority has an entry.'),
    anyValues: flag('`put` passes on any text as a value, and values may repeat.'),
    failingCalls: Type.Optional(
      Type.Array(failingCall, {
        description:
          'What `failStorage` takes as `access`, besides `write`. When such a call fails, the answer has `raised` for a `write`, also if the server has ended.',
      }),
    ),
    firstIndex: Type.Optional(
      Type.Integer({
        minimum: 0,
        maximum: 1,
        description: 'The index of its first entry. Default 1.',
      }),
    ),
    ids: Type.Array(Type.Array(Type.String()), {
      description: 'For each node, the texts by which a view may name it.',
    }),
    rpcs: Type.Optional(
      object(
        {
          vote: rpc('RequestVote.', ...VOTE_RPC_FIELDS),
          preVote: rpc(
            'PreVote. With the name of `vote`, a request is one if its field `preVote` is true.',
            ...VOTE_RPC_FIELDS,
            'preVote',
          ),
          append: rpc(
            'AppendEntries.',
            'prevLogIndex',
            'prevLogTerm',
            'entries',
            'leaderCommit',
            'success',
            'matchIndex',
          ),
          snapshot: rpc('InstallSnapshot.', 'lastIncludedIndex', 'lastIncludedTerm'),
          timeoutNow: rpc('TimeoutNow.'),
        },
        'The names of its RPCs, and of their fields where these differ from the paper.',
      ),
    ),
  },
  'The adapter gives a view of a server.',
);

const names = (description: string) => Type.Optional(Type.Array(Type.String(), { description }));

const besideMembers = {
  outgoing: names('With `members`: the old voters of a joint configuration.'),
  learners: names('With `members`: the learners.'),
};

const ItemSchema = object({
  term: index('Its term.'),
  value: Type.Optional(text('Any text that contains the value of a put.')),
  values: names('Instead of `value`: one such text for each put of a batch.'),
  deletes: Type.Optional(text('The key of a delete.')),
  members: names('The voters after a change.'),
  ...besideMembers,
  adds: Type.Optional(text('The voter that a change adds.')),
  removes: Type.Optional(text('The voter that a change removes.')),
});

export const ViewSchema = object(
  {
    role: text('It contains `leader`, `candidate` or `follower`, in any case.'),
    term: natural('The current term.'),
    vote: text('One of `ids`, or empty.'),
    commit: index('The commit index.'),
    applied: Type.Optional(index('The last applied index. Default: the commit index.')),
    snapshotIndex: Type.Optional(index('The last index in the snapshot.')),
    snapshotTerm: Type.Optional(index('The term of that entry.')),
    logStart: Type.Optional(
      index('The index of the log’s first item. Default: the one after the snapshot.'),
    ),
    members: names('With `reported-configuration`: the voters of the configuration in use.'),
    ...besideMembers,
    kept: natural('How many items of the previous view’s log stay.'),
    log: Type.Array(ItemSchema, { description: 'The items after those.' }),
    store: Type.Optional(
      Type.Record(Type.String(), Type.String(), {
        description: 'All keys and values, if they have changed.',
      }),
    ),
    isStoreUnknown: flag(
      'The store cannot be read now. The next view without this flag has `store`.',
    ),
  },
  'The node at the end of the answer, with the server’s own indexes. Omit it if nothing has changed.',
);

export const RpcSchema = object(
  {
    id: text('The same in a request and its response.'),
    name: text('The path or method.'),
    fields: text('Its content, as JSON.'),
    response: flag('It is a response.'),
    failed: flag('Its status is an error, so it may lack the named fields.'),
    position: Type.Optional(
      index(
        'On a bare stream: how many messages this side has written before, or -1 for a datagram. Then `id` is the connection, `name` is empty, and `response` says that the sender has accepted the connection.',
      ),
    ),
  },
  'What a message is, if it is a whole request or response.',
);

const messages = Type.Optional(
  Type.Array(object({ ...MessageSchema.properties, rpc: Type.Optional(RpcSchema) })),
);

const digest = Type.Optional(text('The same for all states in which a twin finds the same files.'));

const KillStateSchema = object({
  state: text('The files, as in `write`.'),
  digest,
  after: text('The last change, such as `removing raft.json`.'),
  isWhole: flag(
    'Its twin gets `isWhole`, and starts the server even if it could only read the files.',
  ),
});

const output = {
  ...OutputSchema.properties,
  messages,
  messagesAfterWrite: messages,
  write: Type.Optional(
    object({
      ...OutputSchema.properties.write.properties,
      digest,
      partialDigest: digest,
    }),
  ),
  killStates: Type.Optional(
    Type.Array(KillStateSchema, {
      description: 'What `kill -9` could have left before `write`. They are tried, but not stored.',
    }),
  ),
  raft: Type.Optional(ViewSchema),
  unnamed: Type.Optional(
    text(
      'A file that is synced, while its name is not; empty once there is none. Omit it if nothing has changed.',
    ),
  ),
  inKit: flag('The `adapterError` began in the kit’s own code.'),
  slow: Type.Optional(text('Why the server costs much time, and what helps. It changes no run.')),
  answers: Type.Optional(
    Type.Array(
      object({
        request: text('That of the call `request`.'),
        value: Type.Optional(text('What a `get` has found.')),
        error: Type.Optional(text('Why the server has not confirmed it.')),
      }),
    ),
  ),
};

export const KIT_ANSWERS = {
  hello: object({
    ...HelloAnswerSchema.properties,
    server: Type.Optional(ServerSchema),
    cannotCutPower: flag('The kit sees no syncs on this operating system.'),
    patchesFiles: flag(
      'A state that begins with a line end continues the node’s last `write.state`, or else that of its `start`. A twin’s `start` has `digest` instead of `state`, unless the kit refuses that.',
    ),
    syncKeepsName: flag(
      'The sync of a file also makes its name durable. The call can have this field too, to ask for that.',
    ),
    threads: flag('The server may have threads, which the kit runs one at a time.'),
  }),
  other: object(output),
  tick: object({
    ...TickAnswerSchema.properties,
    outputs: Type.Optional(Type.Array(object({ node: natural('Which node.'), ...output }))),
  }),
};

export type ServerHello = Static<typeof ServerSchema>;
export type KitHello = Static<typeof KIT_ANSWERS.hello>;
export type KitOutput = Static<typeof KIT_ANSWERS.other>;
export type KitWrite = NonNullable<KitOutput['write']>;
export type KitKillState = Static<typeof KillStateSchema>;
export type KitView = Static<typeof ViewSchema>;
export type KitItem = Static<typeof ItemSchema>;
export type KitRpc = Static<typeof RpcSchema>;

/** An operation that the call `request` runs on a whole server, through the adapter's functions. */
export type ServerOperation =
  | { op: 'put'; key: string; value: string; client: number; sequence: number }
  | { op: 'delete'; key: string; client: number; sequence: number }
  | { op: 'get'; key: string }
  | { op: 'snapshot' }
  | { op: 'save'; term: number; log: { term: number; key?: string; value?: string }[] }
  | { op: 'change'; voters: number[]; id: number; adds: boolean }
  | { op: 'transfer'; id: number };
