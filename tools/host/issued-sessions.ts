// The simulator's clients choose their own numbers. To test the sessions that the cluster issues,
// the adapter lets some clients use those instead: the first such client has the first session in
// the log, and so on. All nodes agree on that without shared state, as long as no session expires.

import { noteIn, Sessions, type StoredSessions } from '../../core/host/index.ts';
import type { Entry, RequestId } from '../../core/index.ts';

/** The first clients of a test, and those of a steady load. */
const CLIENTS = [1, 2, 901, 902];

/** The request in its client's session, or undefined if that is not among the `issued` yet. */
export function inSession(request: RequestId, issued: readonly number[]): RequestId | undefined {
  const place = CLIENTS.indexOf(request.client);
  if (place < 0) return request;
  const client = issued.at(place);
  return client === undefined ? undefined : { ...request, client };
}

/** The sessions of a snapshot and a log, oldest first. */
export function issuedIn(
  stored: StoredSessions,
  log: readonly Pick<Entry, 'index' | 'kind' | 'command'>[] = [],
): number[] {
  const sessions = new Sessions(0, stored);
  for (const entry of log) {
    const { rules, session } = noteIn(entry);
    if (rules !== undefined) sessions.adopt(rules);
    if (session !== undefined) sessions.open(entry.index, session);
  }
  const clients = sessions.stored().issued?.sessions.map(([client]) => client) ?? [];
  return [...new Set(clients)].sort((one, other) => one - other);
}
