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
import { type Cells, code, codes, table } from './table.ts';
import { reportRequiredFor } from '../../sim/index.ts';

/** Objects with a table of their own, by their fields, because optional fields have copies. */
const OBJECTS = new Map<unknown, string>(
  Object.entries({
    Status: StatusSchema,
    Message: MessageSchema,
    Entry: EntrySchema,
    Snapshot: SnapshotSchema,
    Members: MembersSchema,
  }).map(([name, { properties }]) => [properties, name]),
);

export const PROTOCOL_TABLES: Readonly<Record<string, () => string>> = {
  'adapter conversation': conversation,
  'adapter calls': () =>
    table(
      ['call', 'fields', 'meaning'],
      Object.entries(CALLS).map(([name, { description = '', properties, required = [] }]) => [
        code(name),
        name === 'start'
          ? '[below](#the-fields-of-start)'
          : codes(
              Object.keys(properties)
                .filter((field) => field !== 'call' && field !== 'node')
                .map((field) => nameOf(field, required)),
            ),
        description,
      ]),
    ),
  'adapter start': () =>
    fieldsOf(CALLS.start, ['call', 'options', 'members', 'snapshot', 'entries']),
  'adapter options': () => fieldsOf(CALLS.start.properties.options),
  'adapter hello': () => fieldsOf(HelloAnswerSchema, ['contract']),
  'adapter contract': () => fieldsOf(HelloAnswerSchema.properties.contract),
  'adapter capabilities': () =>
    table(
      ['capability', 'enables', 'needs'],
      Object.entries(CAPABILITIES).map(([name, meaning]) => [
        code(name),
        meaning,
        reportRequiredFor(name) ?? '',
      ]),
    ),
  'adapter output': () => fieldsOf(OutputSchema, ['write']),
  'adapter write': () => fieldsOf(OutputSchema.properties.write),
  'adapter status': () => fieldsOf(StatusSchema),
  'adapter message': () => fieldsOf(MessageSchema),
  'adapter entry': () => fieldsOf(EntrySchema),
  'adapter snapshot': () => fieldsOf(SnapshotSchema),
  'adapter members': () => fieldsOf(MembersSchema),
};

function nameOf(field: string, required: readonly string[]): string {
  return required.includes(field) ? field : `${field}?`;
}

/** A row for each field, except those that the page explains elsewhere. */
function fieldsOf(schema: TObject, elsewhere: readonly string[] = []): string {
  return table(['field', 'type', 'meaning'], rowsOf(schema, elsewhere));
}

function rowsOf({ properties, required = [] }: TObject, elsewhere: readonly string[]): Cells[] {
  return Object.entries(properties)
    .filter(([field]) => !elsewhere.includes(field))
    .map(([field, schema]) => [
      code(nameOf(field, required)),
      typeOf(schema),
      schema.description ?? '',
    ]);
}

function typeOf(schema: TSchema): string {
  const { type, const: constant, anyOf, items, properties, required = [] } = schema;
  const name = OBJECTS.get(properties);
  if (name !== undefined) return name;
  if (anyOf !== undefined) return (anyOf as TSchema[]).map(typeOf).join(', ');
  if (constant !== undefined) return code(String(constant));
  if (type === 'array') {
    if (items === HelloAnswerSchema.properties.can.items) return '[capabilities](#capabilities)';
    return `list of ${typeOf(items as TSchema)}`;
  }
  if (type === 'object') {
    const fields = Object.keys(properties as object);
    return code(`{${fields.map((field) => nameOf(field, required as string[])).join(', ')}}`);
  }
  return type === 'integer' ? 'int' : ((type as string | undefined) ?? 'any');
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

/** Two nodes begin an election, in an adapter that runs in this process. */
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
  recorded.call({ call: 'hello', protocol: PROTOCOL });
  host.start(0);
  host.start(1);
  host.tick([0, 1], 1000);
  const request = host.messages.shift();
  if (request !== undefined) host.deliver(request);
  // The options, the second start and the library's own form of a message would only lengthen it.
  const lines = transcript(exchanges.toSpliced(2, 1)).map((line) =>
    line.replace(/"(options|body)":\{[^}]*\}/g, '"$1":{…}'),
  );
  return `\`\`\`text\n${lines.join('\n')}\n\`\`\`\n`;
}
