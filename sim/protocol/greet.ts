// The first call to an adapter. Its answer loses the version of the protocol here, so that all other code
// treats every adapter alike.

import type { Connection } from './connection.ts';
import { type Hello, PROTOCOL } from './messages.ts';

/** What the call asks of a server's kit, in addition to the adapter's declarations. */
export interface HelloWishes {
  readonly syncKeepsName?: true;
}

/** Calls `hello`, and returns the adapter's declarations. Errors: throws an `AdapterFailure`. */
export function greet(connection: Connection, wishes: HelloWishes = {}): Hello {
  const { protocol: _protocol, ...hello } = connection.call({
    call: 'hello',
    protocol: PROTOCOL,
    ...wishes,
  });
  return hello;
}
