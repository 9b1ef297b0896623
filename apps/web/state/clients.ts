// The clients that are drawn, each with its requests.

import { computed } from '@preact/signals';
import type { ClientRequest } from '../model/timeline.ts';
import { isProbeEndpoint } from '../model/decisive-event.ts';
import { run, timeline } from './versions.ts';

export interface ShownClient {
  readonly client: number;
  readonly requests: readonly ClientRequest[];
}

/** The names of the requests that the failure is about. */
export const accusedRequests = computed(
  (): readonly string[] => run.value?.explanation?.accused.requests ?? [],
);

/** The final check's requests are drawn only if they are a part of the failure. */
export const shownRequests = computed(() => {
  const hasProbe = run.value?.explanation?.concernsProbe === true;
  return timeline.value.requests.filter(({ client }) => hasProbe || !isProbeEndpoint(client));
});

/** The clients of a failure come first, so that they are never left out. The rest go by number. */
export const clients = computed((): readonly ShownClient[] => {
  const byClient = Map.groupBy(shownRequests.value, ({ client }) => client);
  const accused = new Set(
    timeline.value.requests.flatMap(({ name, client }) =>
      accusedRequests.value.includes(name) ? client : [],
    ),
  );
  const rank = ({ client }: ShownClient): number => (accused.has(client) ? 0 : 1);
  return [...byClient]
    .map(([client, requests]) => ({ client, requests }))
    .sort((one, other) => rank(one) - rank(other) || one.client - other.client);
});
