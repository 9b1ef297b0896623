// The messages between the simulator and an adapter: a line of JSON each way, in turn. The types,
// the checks and docs/protocol.schema.json all follow from the definitions in schema/.

import type { Static } from '@sinclair/typebox';
import type { CALLS } from './schema/calls.ts';
import type { EntrySchema, MembersSchema, SnapshotSchema } from './schema/data.ts';
import type { HelloAnswerSchema } from './schema/hello.ts';
import type {
  MessageSchema,
  OutputSchema,
  StatusSchema,
  TickAnswerSchema,
} from './schema/output.ts';

export * from './schema/calls.ts';
export * from './schema/data.ts';
export * from './schema/hello.ts';
export * from './schema/output.ts';

export type Members = Static<typeof MembersSchema>;
export type AdapterEntry = Static<typeof EntrySchema>;
export type AdapterSnapshot = Static<typeof SnapshotSchema>;
export type AdapterMessage = Static<typeof MessageSchema>;
export type Status = Static<typeof StatusSchema>;
export type AdapterOutput = Static<typeof OutputSchema>;
export type TickAnswer = Static<typeof TickAnswerSchema>;
export type HelloAnswer = Static<typeof HelloAnswerSchema>;
/** What an adapter declares, whichever version of the protocol it names. See greet.ts. */
export type Hello = Omit<HelloAnswer, 'protocol'>;
type Calls = { [Name in keyof typeof CALLS]: Static<(typeof CALLS)[Name]> };
export type Call<Name extends keyof Calls = keyof Calls> = Calls[Name];

/** What an adapter answers to a call. */
export type AnswerTo<Name extends Call['call']> = Name extends 'hello'
  ? HelloAnswer
  : Name extends 'tick'
    ? TickAnswer
    : AdapterOutput;
