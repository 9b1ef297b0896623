// The protocol's schema, as the generators of the kits read it.

import {
  CALLS,
  HelloAnswerSchema,
  OutputSchema,
  TickAnswerSchema,
} from '../../sim/protocol/messages.ts';

/** The part of JSON Schema that the protocol uses. */
export interface Schema {
  readonly type?: string;
  readonly description?: string;
  readonly const?: string | number | boolean;
  readonly anyOf?: readonly Schema[];
  readonly items?: Schema;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly minimum?: number;
}

export const CALL_SCHEMAS = CALLS as Readonly<Record<string, Schema>>;
export const ANSWER_SCHEMAS = {
  hello: HelloAnswerSchema as Schema,
  output: OutputSchema as Schema,
  tick: TickAnswerSchema as Schema,
};
