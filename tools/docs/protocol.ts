// The generated parts of docs/reference/protocol.md, from the schemas that check the messages.

import type { TObject, TSchema } from '@sinclair/typebox';
import { format, resolveConfig } from 'prettier';
import { createAdapter } from '../kits/javascript-adapter.ts';
import { connectionTo } from '../../sim/protocol/index.ts';
import { ConformanceHost } from '../../sim/protocol/conformance/host.ts';
import { type Exchange, transcript } from '../../sim/protocol/conformance/transcript.ts';
import {
  type AnswerTo,
  type Call,
  CALLS,
  CAPABILITIES,
  EntrySchema,
  HelloAnswerSchema,
  MembersSchema,
  MessageSchema,
  OutputSchema,
  PROTOCOL,
  SnapshotSchema,
  StatusSchema,
  TickAnswerSchema,
} from '../../sim/protocol/messages.ts';
import { type Cells, code, list, table } from './table.ts';
import { reportFor } from '../../sim/index.ts';

/** Objects with a table of their own, by their fields, because optional fields have copies. */
const OBJECTS = new Map<unknown, string>(
  Object.entries({
    status: StatusSchema,
    message: MessageSchema,
    entry: EntrySchema,
    snapshot: SnapshotSchema,
    member: MembersSchema,
  }).map(([name, { properties }]) => [properties, name]),
);

export const PROTOCOL_TABLES: Readonly<Record<string, () => string>> = {
  'adapter conversation': conversation,
  'adapter calls': () =>
    table(
      ['call', 'with', 'meaning'],
      Object.entries(CALLS).map(([name, { description = '', properties }]) => [
        code(name),
        Object.entries(properties)
          .filter(([field]) => field !== 'call')
          .map(([field, schema]) => parameter(field, schema as TSchema))
          .join('<br>'),
        description,
      ]),
    ),
  'adapter options': () => fieldsOf(CALLS.start.properties.options),
  'adapter hello': () => fieldsOf(HelloAnswerSchema),
  'adapter capabilities': () =>
    table(
      ['in `can`', 'what it makes possible', 'needs in `reports`'],
      Object.entries(CAPABILITIES).map(([name, meaning]) => [
        code(name),
        meaning,
        list([reportFor(name) ?? []].flat()),
      ]),
    ),
  'adapter tick': () => fieldsOf(TickAnswerSchema),
  'adapter output': () => fieldsOf(OutputSchema),
  'adapter status': () => fieldsOf(StatusSchema),
  'adapter message': () => fieldsOf(MessageSchema),
  'adapter entry': () => fieldsOf(EntrySchema),
  'adapter snapshot': () => fieldsOf(SnapshotSchema),
  'adapter members': () => fieldsOf(MembersSchema),
};

function parameter(field: string, schema: TSchema): string {
  if (field === 'node') return code(field);
  const { description = '' } = schema;
  const isExplained = !OBJECTS.has(schema.properties) && description !== '';
  return isExplained ? `${code(field)}: ${description}` : `${code(field)}, ${typeOf(schema)}`;
}

function fieldsOf(schema: TObject): string {
  return table(['field', 'type', 'meaning'], rowsOf(schema));
}

/** A row for each field, and below it those of an object that has no table of its own. */
function rowsOf({ properties, required = [] }: TObject, path = ''): Cells[] {
  return Object.entries(properties).flatMap(([field, schema]) => {
    const name = code(`${path}${field}`);
    const meaning = schema.description ?? '';
    const row = [required.includes(field) ? name : `${name}, optional`, typeOf(schema), meaning];
    const inner = (schema.items ?? schema) as TSchema;
    if (OBJECTS.has(inner.properties) || inner.properties === undefined) return [row];
    const own = rowsOf(inner as TObject, `${path}${field}.`);
    return [row, ...own.filter(([name]) => !isOfOutput(name))];
  });
}

/** The outputs of \`tick\` have the fields of all other answers, which are explained there. */
function isOfOutput(name = ''): boolean {
  return Object.keys(OutputSchema.properties).some((field) =>
    name.startsWith(`\`outputs.${field}`),
  );
}

function typeOf(schema: TSchema): string {
  const { type, const: constant, anyOf, items, properties } = schema;
  const name = OBJECTS.get(properties);
  if (name !== undefined) return `[${name}](#${name}-fields)`;
  if (anyOf !== undefined) return (anyOf as TSchema[]).map(typeOf).join(', ');
  if (constant !== undefined) return code(String(constant));
  if (type === 'array') return `list of ${typeOf(items as TSchema)}`;
  if (type === 'integer') return 'number';
  if (type === 'string') return 'text';
  if (type === 'boolean') return '`true` or `false`';
  return type === 'object' ? 'object' : 'anything';
}

/** All calls and answers as a JSON Schema: docs/protocol.schema.json. */
export async function protocolSchema(): Promise<string> {
  const schema = {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    title: `The protocol between Whitewater and an adapter, version ${PROTOCOL}`,
    description: 'Each line is a call or an answer. docs/reference/protocol.md explains them.',
    anyOf: ['call', 'helloAnswer', 'tickAnswer', 'answer'].map((name) => ({
      $ref: `#/$defs/${name}`,
    })),
    $defs: {
      call: { anyOf: Object.values(CALLS) },
      helloAnswer: HelloAnswerSchema,
      tickAnswer: TickAnswerSchema,
      answer: OutputSchema,
    },
  };
  return format(JSON.stringify(schema), { ...(await resolveConfig('docs')), parser: 'json' });
}

/** Two nodes elect a leader and commit a command, in an adapter that runs in this process. */
function conversation(): string {
  const connection = connectionTo(createAdapter);
  const exchanges: Exchange[] = [];
  const recorded = {
    call<C extends Call>(call: C): AnswerTo<C['call']> {
      const answer: AnswerTo<C['call']> = connection.call(call);
      exchanges.push({ call, answer });
      return answer;
    },
  };
  const hello = connection.call({ call: 'hello', protocol: PROTOCOL });
  const host = new ConformanceHost(recorded, hello, { voters: [0, 1] }, (id) => id + 1);
  const deliverNext = (): void => {
    const message = host.messages.shift();
    if (message !== undefined) host.deliver(message);
  };
  const steps: Readonly<Record<string, () => void>> = {
    'Whitewater asks what the adapter is.': () =>
      recorded.call({ call: 'hello', protocol: PROTOCOL }),
    'Two nodes start with empty disks.': () => [0, 1].forEach((id) => host.start(id)),
    'Time passes until a node wants something. It starts an election, and its vote request has to wait until its term and its own vote are durable.':
      () => host.tick([0, 1], 1000),
    'The other node gets the request. Its vote has to wait as well.': deliverNext,
    'The vote arrives. The candidate is now the leader, and sends an empty entry while it writes it.':
      deliverNext,
    'The follower writes the entry, and then confirms it. So the entry is committed.': () => {
      deliverNext();
      deliverNext();
    },
    'A client sends a command to the leader.': () => {
      const leader = host.leader?.id ?? 0;
      host.call(leader, { call: 'propose', data: '1.1 x = 5' });
    },
    'The follower confirms it, and the leader hands it out to be applied.': () => {
      deliverNext();
      deliverNext();
    },
    'The leader crashes.': () => host.stop(host.leader?.id ?? 0),
  };
  return Object.entries(steps)
    .map(([caption, act]) => {
      const before = exchanges.length;
      act();
      const lines = transcript(exchanges.slice(before)).join('\n');
      return `${caption}\n\n\`\`\`text\n${lines}\n\`\`\`\n`;
    })
    .join('\n');
}
