// Checks that a server's adapter passes on values with odd characters, before the suite blames the server for
// changing them.

import { withLookalikeBug } from '../declared/lookalikes.ts';
import { ensure, toSortedJson } from '../mismatch.ts';
import { type ServerCluster, viewCheck } from './cluster.ts';

/** What a URL, a form, a line of text, JSON and a byte encoding each mangle, unless the adapter escapes it. */
const ODD_TEXTS = ['a+b%41', 'a&b=c#d', 'a/b?c', 'a b', 'a"b\\n', 'a\nb', 'aü世🌊'];

export const ODD_VALUES_CHECK = viewCheck(
  'odd values',
  '`put` and `get` pass on any text',
  (cluster) => ODD_TEXTS.forEach((text) => ensurePassedOn(cluster, text)),
  ({ anyValues }) => anyValues === true,
);

function ensurePassedOn(cluster: ServerCluster, text: string): void {
  const tidy = cluster.nextPut();
  const put = { ...tidy, value: tidy.value + text };
  const { key, value } = put;
  const answer = cluster.ask(cluster.leader(), put);
  // A server may reject the value.
  if (answer === undefined || answer.error !== undefined) return;
  const { log, store } = cluster.atRest();
  const logged = log.findLast((item) => item.value?.includes(tidy.value))?.value;
  const read = cluster.confirmed(() => ({ op: 'get', key })).value;
  if (read === value) return;
  const after = `after a put of ${toSortedJson(value)}`;
  ensure(
    store?.[key] !== value,
    `${after}, \`store\` has that value, but \`get\` returned ${toSortedJson(read)}`,
    withLookalikeBug(
      'let `get` decode the server’s response, and trim nothing',
      'the server may change the value as it answers',
    ),
  );
  // If the log has the value, the adapter has passed it on, and the suite reports what the server does to it.
  ensure(
    logged === undefined ||
      [value, JSON.stringify(value).slice(1, -1)].some((one) => logged.includes(one)),
    `${after}, the entry has ${toSortedJson(logged)}, and \`get\` returned ${toSortedJson(read)}`,
    withLookalikeBug(
      'let `put` escape the value as a real client does, for a URL or for JSON; if the server’s protocol cannot carry it, declare `anyValues: false`',
      'the server may change the value before it appends the entry',
    ),
  );
}
