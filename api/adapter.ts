// Other implementations than the built-in Raft, for clusters and scenarios of programs.

import { Adapter, type Call, connectionTo } from '../sim/protocol/index.ts';
import type { RaftFactory } from '../sim/index.ts';
import { described } from './arguments.ts';

/**
 * What runs the nodes: a function that creates an adapter written in JavaScript, or a program that was started by
 * `startAdapter` of `whitewater/node`. An adapter is a function that answers the calls of docs/reference/protocol.md.
 */
export type AdapterOption = (() => (call: Call) => unknown) | RaftFactory;

/** The implementation to run; undefined for the built-in Raft. Errors: throws a `TypeError` for other values. */
export function implementationOf(adapter: AdapterOption | undefined): RaftFactory | undefined {
  const given: unknown = adapter;
  if (typeof adapter === 'function') return new Adapter(() => connectionTo(adapter));
  if (given === undefined || (typeof given === 'object' && given !== null && 'begin' in given)) {
    return adapter;
  }
  throw new TypeError(
    `adapter must be a function that creates an adapter (got ${described(given)}); ` +
      'to run a program, pass `startAdapter(command)` of whitewater/node',
  );
}
