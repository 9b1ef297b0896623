// The first call to an adapter. Its answer loses the version of the protocol here, so that all other code
// treats every adapter alike.

import type { Connection } from './connection.ts';
import { type Hello, PROTOCOL } from './messages.ts';

/** Calls `hello`, and returns the adapter's declarations. Errors: throws an `AdapterFailure`. */
export function greet(connection: Connection): Hello {
  const { protocol: _protocol, ...hello } = connection.call({ call: 'hello', protocol: PROTOCOL });
  return hello;
}
