// Checks a server adapter's `put`, `get` and `delete`, and how its view shows the entries that they append.

import type { KitItem } from '../../schema/server.ts';
import { withLookalikeBug } from '../declared/lookalikes.ts';
import { ensure, toSortedJson } from '../mismatch.ts';
import { type ServerCluster, viewCheck } from './cluster.ts';

const ENTRY_FUNCTION_TEXT = '`entry` (in Go, each item of `Log`)';

export const ENTRY_FIELDS_CHECK = viewCheck(
  'entries',
  'an entry shows its term, the value of a put, and the key of a delete',
  (cluster) => {
    cluster.put();
    const { result: put, items } = appendedBy(cluster, () => cluster.put());
    if (items === undefined) return;
    const item = items.find(({ value }) => value?.includes(put.value));
    const seen = `a put of the value "${put.value}" appended ${toSortedJson(items)}`;
    ensure(
      item !== undefined,
      seen,
      withLookalikeBug(
        `${ENTRY_FUNCTION_TEXT} must give a \`value\` that contains that text, such as the whole command; decode it if the server encodes it`,
        'the server may change or drop the value before it appends the entry',
      ),
    );
    ensure(!item.deletes, seen, `${ENTRY_FUNCTION_TEXT} must give \`deletes\` only for a delete`);
    ensure(
      item.term === cluster.view().term,
      `while \`term\` in the view was ${cluster.view().term}, ${seen}`,
      withLookalikeBug(
        `${ENTRY_FUNCTION_TEXT} must give the entry’s own \`term\`, and the view the server’s \`currentTerm\``,
        'a leader may give its entries the wrong term',
      ),
    );
    if (cluster.server.functions.includes('delete')) ensureDeleteShows(cluster, put.key);
  },
);

function ensureDeleteShows(cluster: ServerCluster, key: string): void {
  const { items } = appendedBy(cluster, () =>
    cluster.confirmed(() => {
      const { client, sequence } = cluster.nextPut();
      return { op: 'delete', key, client, sequence };
    }),
  );
  ensure(
    items?.some(({ deletes }) => deletes === key) !== false,
    `a delete of the key "${key}" appended ${toSortedJson(items)}`,
    withLookalikeBug(
      `for a delete, ${ENTRY_FUNCTION_TEXT} must give just the key as \`deletes\``,
      'the server may delete a key without an entry',
    ),
  );
}

export const GET_AND_STORE_CHECK = viewCheck(
  'get and store',
  '`get` and the view’s `store` have exactly the value that was put, and nothing for a missing key',
  (cluster) => {
    const { key, value } = cluster.put();
    const get = () => cluster.confirmed(() => ({ op: 'get', key })).value;
    const { result, items } = appendedBy(cluster, get);
    const after = `after a put of "${value}" under the key "${key}"`;
    const lookalike = 'the server may store another value than it was given, or none';
    ensure(
      result === value,
      `${after}, \`get\` returned ${result || 'nothing'}`,
      withLookalikeBug('let `get` take the bare value out of the server’s response', lookalike),
    );
    const { store } = cluster.view();
    ensure(
      store === undefined || store[key] === value,
      `${after}, \`store\` is ${toSortedJson(store)}`,
      'return a map from each key to its bare value as `store` in the view, or leave that field out',
    );
    ensure(
      items?.some((item) => Boolean(item.deletes) || item.value?.includes(value)) !== true,
      `a get appended ${toSortedJson(items)}, which Whitewater takes for a write`,
      `for a get, ${ENTRY_FUNCTION_TEXT} must give only the \`term\``,
    );
    const missing = cluster.ask(cluster.leader(), { op: 'get', key: 'missing' }) ?? { request: '' };
    ensure(
      missing.error === undefined && !missing.value,
      `for a key that was never put, \`get\` ${missing.error === undefined ? 'returned' : 'failed with:'} ${missing.error ?? missing.value ?? ''}`,
      withLookalikeBug(
        'let `get` return nothing (in Go, "" and no error) if the server says that the key is missing',
        'the server may not handle a missing key',
      ),
    );
  },
);

export const REJECTIONS_CHECK = viewCheck(
  'errors',
  '`put` and `get` fail unless the server confirms the request',
  (cluster) => {
    const { key, value } = cluster.put();
    cluster.atRest();
    const id = cluster.follower();
    cluster.host.isolate(id);
    const ticks = cluster.host.options.electionTimeoutTicksMin;
    const advice = (name: string): string =>
      `let \`${name}\` throw (in Go, return an error) if the response is a rejection or a redirect`;
    const put = cluster.ask(id, cluster.nextPut(), ticks);
    ensure(
      put === undefined || put.error !== undefined,
      `\`put\` succeeded on n${id}, a follower that was cut off from all other nodes`,
      withLookalikeBug(advice('put'), 'the server may confirm a put before it is committed'),
    );
    if (cluster.server.reads === 'local') return;
    const get = cluster.ask(id, { op: 'get', key }, ticks);
    // The right value passes, since it is no rejection that the adapter has swallowed. The suite checks for
    // stale reads.
    ensure(
      get === undefined || get.error !== undefined || get.value === value,
      `\`get\` returned ${toSortedJson(get?.value)} instead of "${value}" on n${id}, a follower that was cut off from all other nodes`,
      withLookalikeBug(advice('get'), 'a follower may answer reads from a stale store'),
    );
  },
);

/**
 * Runs `act`, and returns its result and the entries that the leader has appended. `items` is undefined if a
 * snapshot or an election came in between.
 */
function appendedBy<Result>(
  cluster: ServerCluster,
  act: () => Result,
): { result: Result; items: readonly KitItem[] | undefined } {
  const before = cluster.atRest();
  const leader = cluster.leader();
  const result = act();
  const { log, snapshotIndex } = cluster.atRest();
  const isCut = snapshotIndex !== before.snapshotIndex || log.length < before.log.length;
  const isComparable = !isCut && cluster.leader() === leader;
  return { result, items: isComparable ? log.slice(before.log.length) : undefined };
}
