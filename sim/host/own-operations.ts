// Handles the results of the operations that an adapter declares. An error is a legal result, so it
// is only shown.

import type { SimulatedHost } from '../node/simulated-host.ts';
import type { HostWorld } from './host-world.ts';

/** Records that an adapter-defined operation has returned. Does nothing if `request` is not pending. */
export function endOperation(
  world: HostWorld,
  host: SimulatedHost,
  request: string,
  error?: string,
): void {
  const ended = host.requests.takeOperation(request);
  if (ended === undefined) return;
  const what = `\`call ${ended.text}\` on ${host.name} returns`;
  if (error === undefined) return world.remark('note', what);
  world.checker.causes.operationFailed(host);
  world.remark('note', `${what} an error: ${error}`);
  // A random run makes many calls, so a report has only the first error of each operation.
  const place = `${host.name}, tick ${world.now}`;
  world.note(`\`${ended.name}\` has returned an error`, `${error} (${place})`);
}

/** A sentence for each node on which an operation has not returned. */
export function openOperationNotes({ nodes }: HostWorld): string[] {
  return nodes.flatMap(({ name, requests }) =>
    requests.operations
      .slice(0, 1)
      .map(
        ({ text, since }) => `\`call ${text}\` on ${name}, from tick ${since}, has not returned`,
      ),
  );
}
