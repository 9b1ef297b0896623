// The generated parts of docs/reference/protocol.md, and docs/protocol.schema.json, from the schemas that check the messages.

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
import { code, codes, table } from './table.ts';
import { reportRequiredFor } from '../../sim/index.ts';

/** What the schema defines once, by name. Every other use refers to the definition. */
const DEFINITIONS: Readonly<Record<string, TObject>> = {
  ...Object.fromEntries(Object.entries(CALLS).map(([name, call]) => [`${name}Call`, call])),
  options: CALLS.start.properties.options,
  helloAnswer: HelloAnswerSchema,
  contract: HelloAnswerSchema.properties.contract,
  tickAnswer: TickAnswerSchema,
  answer: OutputSchema,
  status: StatusSchema,
  write: OutputSchema.properties.write,
  message: MessageSchema,
  entry: EntrySchema,
  snapshot: SnapshotSchema,
  members: MembersSchema,
};

export const PROTOCOL_TABLES: Readonly<Record<string, () => string>> = {
  'adapter conversation': conversation,
  'adapter calls': () => `${codes(Object.keys(CALLS))}.\n`,
  'adapter capabilities': () =>
    table(
      ['capability', 'enables', 'needs'],
      Object.entries(CAPABILITIES).map(([name, meaning]) => [
        code(name),
        meaning,
        reportRequiredFor(name) ?? '',
      ]),
    ),
};

/** A definition as people read it: its description first, its choices as an `enum`, and no copy of another. */
function definitionOf(schema: TSchema): object {
  const { description, type, anyOf, items, properties, ...rest } = schema;
  const cases = anyOf as TSchema[] | undefined;
  if (cases?.every((one) => 'const' in one))
    return { description, enum: cases.map((one): unknown => one.const), ...rest };
  return {
    description,
    type: type as unknown,
    ...rest,
    anyOf: cases?.map(useOf),
    items: items === undefined ? undefined : useOf(items as TSchema),
    properties: properties === undefined ? undefined : fieldsOf(schema as TObject),
  };
}

function fieldsOf({ properties }: TObject): object {
  const answer: Record<string, TSchema> = OutputSchema.properties;
  return Object.fromEntries(
    Object.entries(properties).map(([field, schema]) => [
      field,
      // Each output of `tick` has all fields of an answer.
      properties !== answer && answer[field] === schema
        ? { $ref: `#/$defs/answer/properties/${field}` }
        : useOf(schema),
    ]),
  );
}

function useOf(schema: TSchema): object {
  // An optional field has a copy of its schema, which shares the `properties`.
  const found = Object.entries(DEFINITIONS).find(([, one]) => one.properties === schema.properties);
  if (found === undefined) return definitionOf(schema);
  const [name, { description }] = found;
  return {
    ...(schema.description !== description && { description: schema.description }),
    $ref: `#/$defs/${name}`,
  };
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
      call: { anyOf: Object.values(CALLS).map(useOf) },
      ...Object.fromEntries(
        Object.entries(DEFINITIONS).map(([name, one]) => [name, definitionOf(one)]),
      ),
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
