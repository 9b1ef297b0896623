// Checks that an adapter's `rpcs` names the right RPCs and fields, and otherwise suggests names that fit.

import { sanitizedLine } from '../../../index.ts';
import type { KitRpc, KitView, RpcNames, ServerHello } from '../../schema/server.ts';
import {
  describeRequest,
  RpcFieldReader,
  rpcFieldReaderOf,
  rpcLayersOf,
  undefinedIfUnreadable,
} from '../../server/rpcs.ts';
import { withLookalikeBug } from '../declared/lookalikes.ts';
import { ensure, Mismatch } from '../mismatch.ts';
import { withFailureAsMismatch, type ServerCluster, viewCheck } from './cluster.ts';
import { kindOf, type RpcSample, type SampledKind, samplesOf } from './rpc-samples.ts';

const RPC_EFFECT_TEXTS: Readonly<Record<SampledKind, string>> = {
  vote: 'grants its vote',
  append: 'appends entries',
  snapshot: 'installs a snapshot',
};
const RESPONSE_FIELDS = ['replyTerm', 'voteGranted', 'success', 'matchIndex'];
const DECODE_ADVICE =
  'give the adapter the function `decode` (`Decode` in Go), or correct it, so that it reads exactly one request or reply from a connection’s bytes: see “Plain TCP” in docs/connecting.md';
const NON_EMPTY_LIST = 'a list with entries';

/**
 * The values that an RPC's field may have according to the nodes' views, the usual one first. Empty if
 * unknown.
 */
type ExpectedFieldValues = readonly (number | boolean | typeof NON_EMPTY_LIST)[];

export const RPC_NAMES_CHECK = viewCheck(
  'rpcs',
  '`rpcs` has the name of each RPC, and of each field that the server does not name as the paper does',
  (cluster) => {
    const { server } = cluster;
    produceVariedRpcs(cluster);
    const all = samplesOf(cluster);
    const kinds = (['vote', 'append', 'snapshot'] as const).flatMap((kind) => {
      const names = server.rpcs?.[kind];
      const samples = all.filter((one) => kindOf(cluster, one) === kind);
      return names === undefined ? [] : [{ kind, names, samples }];
    });
    for (const named of kinds) ensureName(cluster, named, all);
    for (const named of kinds) ensureReply(named);
    for (const { request } of all) ensureNoPreVote(request, server);
    for (const named of kinds) ensureFields(cluster, named);
    for (const { request } of all) withFailureAsMismatch(() => describeRequest(request, server));
  },
  ({ rpcs = {} }) => Object.keys(rpcs).length > 0,
);

interface NamedRpc {
  readonly kind: SampledKind;
  readonly names: RpcNames;
  readonly samples: readonly RpcSample[];
}

/**
 * Produces RPCs whose fields can be told apart. Many fields are equal in the first term, so this changes the
 * leader several times, and lets the old leaders catch up.
 */
function produceVariedRpcs(cluster: ServerCluster): void {
  const { host } = cluster;
  const put = (count: number): void => {
    for (let left = host.has('clients') ? count : 0; left > 0; left--) cluster.put();
    cluster.atRest();
  };
  const catchUp = (id: number): void => {
    const { commit } = cluster.view();
    host.runUntil(() => cluster.view(id).commit >= commit);
  };
  put(5);
  for (const count of [3, 2]) {
    const old = cluster.leader();
    cluster.suspend(old);
    put(count);
    cluster.resume();
    catchUp(old);
  }
  if (cluster.server.rpcs?.snapshot === undefined || !host.has('snapshots')) return;
  const late = cluster.follower();
  cluster.suspend(late);
  cluster.compact();
  // Let a new leader send the snapshot, so that the snapshot's term differs from the request's.
  const old = cluster.leader();
  cluster.resume();
  cluster.suspend(old);
  catchUp(late);
}

function ensureName(
  { server, host }: ServerCluster,
  { kind, names, samples }: NamedRpc,
  all: readonly RpcSample[],
): void {
  ensure(
    all.length > 0,
    `the nodes elected a leader, but the kit could read none of their ${host.sent.length} messages, which are not JSON, HTTP with JSON or a form, unary gRPC or Go’s net/rpc`,
    DECODE_ADVICE,
  );
  const isNamed = ({ request }: RpcSample) => rpcFieldReaderOf(request, server)?.kind === kind;
  if (samples.length > 0 ? samples.some(isNamed) : kind === 'snapshot' || all.some(isNamed)) return;
  const seen = [...new Set(all.map(({ request }) => `"${sanitizedLine(request.name, 80)}"`))];
  const example = samples.at(0)?.request;
  const right = example?.name;
  if (example?.position !== undefined && (right === '' || seen.length === 1))
    throw new Mismatch(
      `\`rpcs.${kind}\` has the name "${names.name}", but a node ${RPC_EFFECT_TEXTS[kind]} when it gets this message, which has no type of its own: ${sanitizedLine(example.fields, 300)}`,
      `name \`rpcs.${kind}\` by a field that tells it from other messages, as in "FIELD=VALUE", or "FIELD=*" for any value`,
    );
  const problem = right
    ? `a node ${RPC_EFFECT_TEXTS[kind]} when it gets "${right}"`
    : 'no such RPC was sent';
  throw new Mismatch(
    `\`rpcs.${kind}\` has the name "${names.name}", but ${problem}; the names seen are ${seen.slice(0, 10).join(', ')}`,
    seen.length === 1
      ? 'leave out `rpcs`, which needs a name of its own for each RPC; the view and the answers are still checked'
      : `give \`rpcs.${kind}\` ${right ? `the name "${right}"` : 'one of those names'}`,
  );
}

/** On a bare stream, a reply that is not on its request's connection is known only by its name. */
function ensureReply({ kind, names, samples }: NamedRpc): void {
  const isBare = samples.at(0)?.request.position !== undefined;
  if (!isBare || samples.some(({ response }) => response !== undefined)) return;
  const next = samples.findLast((sample) => sample.next !== undefined)?.next;
  // A server may answer a snapshot as it answers an append, or not at all.
  if (kind === 'snapshot' && (names.reply === undefined || next === undefined)) return;
  ensure(
    next !== undefined,
    `the kit could read no reply of a node that ${RPC_EFFECT_TEXTS[kind]}`,
    DECODE_ADVICE,
  );
  const given = names.reply === undefined ? 'no `reply`' : `\`reply: "${names.reply}"\``;
  const right = next.name === '' || next.name === names.name ? 'FIELD=VALUE' : next.name;
  throw new Mismatch(
    `\`rpcs.${kind}\` has ${given}, so Whitewater does not take this for the reply of a node that ${RPC_EFFECT_TEXTS[kind]}: ${sanitizedLine(next.fields, 300)}`,
    `in \`rpcs.${kind}\`, beside \`name\`, write \`reply: "${sanitizedLine(right, 80)}"\``,
  );
}

/** A pre-vote that is read as a vote would be blamed for a term that its sender has not stored. */
function ensureNoPreVote(request: KitRpc, server: ServerHello): void {
  const names = server.rpcs?.vote;
  if (names === undefined || rpcFieldReaderOf(request, server)?.kind !== 'vote') return;
  const flag = candidatesFor('preVote', [request]).find((path) => {
    const fields = new RpcFieldReader(request, 'vote', { ...names, preVote: path });
    return (
      plainName(path).includes('prevote') && undefinedIfUnreadable(() => fields.isSet('preVote'))
    );
  });
  if (flag === undefined) return;
  throw new Mismatch(
    `Whitewater reads this request of ${sanitizedLine(request.name, 80)} as a vote, but its "${flag}" is true: ${sanitizedLine(request.fields, 300)}`,
    `give \`rpcs.preVote\` the same name and fields as \`rpcs.vote\`, and \`preVote: "${flag}"\``,
  );
}

/**
 * Checks the field names of one RPC. A wrong name is corrected before the next field is checked, so that one
 * report shows both of two swapped names.
 */
function ensureFields(cluster: ServerCluster, { kind, names: given, samples }: NamedRpc): void {
  const named = samples.filter(
    ({ request }) => rpcFieldReaderOf(request, cluster.server)?.kind === kind,
  );
  if (named.length === 0) return;
  let names = given;
  const wrong: { field: string; seen: string; right: string | undefined; isNamed: boolean }[] = [];
  for (const field of Object.keys(expectedOf(cluster, kind, names, named[0]))) {
    const cases = named.flatMap((sample) => {
      const rpc = RESPONSE_FIELDS.includes(field) ? sample.response : sample.request;
      const expected = expectedOf(cluster, kind, names, sample)[field];
      return rpc === undefined || expected.length === 0 ? [] : [{ rpc, expected }];
    });
    const misfits = (tried: RpcNames) =>
      cases.filter(
        ({ rpc, expected }) => !fits(new RpcFieldReader(rpc, kind, tried), field, expected),
      );
    const failed = misfits(names);
    const last = failed.at(-1);
    if (last === undefined) continue;
    const right = candidatesFor(
      field,
      cases.map(({ rpc }) => rpc),
    ).find((name) => misfits({ ...names, [field]: name }).length === 0);
    // Accept a name that fits at least half of the samples, if no other name fits all.
    if (right === undefined && 2 * failed.length <= cases.length) continue;
    const { rpc, expected } = last;
    const name = names[field] ?? (field === 'replyTerm' ? (names.term ?? 'term') : field);
    const seen = `by the views, \`${field}\` is ${expected[0]} in this ${rpc.response === true ? 'response' : 'request'} of ${sanitizedLine(rpc.name, 80)}, but Whitewater reads it from "${name}": ${sanitizedLine(rpc.fields, 300)}`;
    const isNamed =
      plainName(name) === plainName(field) &&
      plainName(rpc.fields).includes(`"${plainName(field)}"`);
    wrong.push({ field, seen, right, isNamed });
    if (right !== undefined) names = { ...names, [field]: right };
  }
  if (wrong.length === 0) return;
  const lines = wrong.map(({ field, right }) =>
    right === undefined ? `the server’s name for \`${field}\`` : `\`${field}: "${right}"\``,
  );
  const hasNoTerm = wrong.some(({ field, right }) => field === 'replyTerm' && right === undefined);
  const change = `in \`rpcs.${kind}\`, beside \`name\`, write ${lines.join(' and ')}${hasNoTerm ? ' (`replyTerm: "term?"` if responses have no term)' : ''}`;
  const [{ field, seen, isNamed }] = wrong;
  // A field that has the paper's name is meant to have the paper's value.
  const advice =
    isNamed && wrong.length === 1
      ? `the server sends a wrong \`${field}\`, so correct the server; only if that field means something else than in the paper, ${change}`
      : withLookalikeBug(change, `the server may send a wrong \`${field}\``);
  throw new Mismatch(seen, advice);
}

/** A field's name without its case and underscores. */
function plainName(name: string): string {
  return name.replaceAll('_', '').toLowerCase();
}

function expectedOf(
  cluster: ServerCluster,
  kind: SampledKind,
  names: RpcNames,
  { request, sender, before, after }: RpcSample,
): Record<string, ExpectedFieldValues> {
  const { firstIndex = 1 } = cluster.server;
  // Expect no particular index before the first entry, where servers send either 0 or -1.
  const real = (index: number | undefined) =>
    index === undefined || index < firstIndex ? [] : [index];
  const termAt = (view: KitView, index: number | undefined): ExpectedFieldValues =>
    real(index).flatMap((at) => {
      const { logStart, snapshotIndex } = cluster.read(view);
      if (at === snapshotIndex) return view.snapshotTerm ?? [];
      return at < logStart ? [] : (view.log.at(at - logStart)?.term ?? []);
    });
  const terms = { term: [sender.term], replyTerm: [after.term, before.term] };
  if (kind === 'vote') {
    const { lastIndex } = cluster.read(sender);
    const lastLogTerm = termAt(sender, lastIndex);
    return { ...terms, lastLogIndex: real(lastIndex), lastLogTerm, voteGranted: [true] };
  }
  const { lastIndex, snapshotIndex } = cluster.read(after);
  if (kind === 'snapshot') {
    const lastIncludedTerm = termAt(after, snapshotIndex);
    return { ...terms, lastIncludedIndex: [snapshotIndex], lastIncludedTerm };
  }
  const count = undefinedIfUnreadable(() =>
    new RpcFieldReader(request, kind, names).count('entries'),
  );
  const previous = count ? lastIndex - count : undefined;
  return {
    ...terms,
    entries: [NON_EMPTY_LIST],
    prevLogIndex: real(previous),
    prevLogTerm: termAt(sender, previous),
    // The leader may commit more before the request leaves, or send no more than the follower can use.
    leaderCommit: real(after.commit).flatMap((commit) => [sender.commit, commit]),
    success: [true],
    matchIndex: names.matchIndex === undefined ? [] : real(lastIndex),
  };
}

function fits(fields: RpcFieldReader, field: string, expected: ExpectedFieldValues): boolean {
  const [usual] = expected;
  const isRight = (): boolean => {
    if (usual === NON_EMPTY_LIST) return fields.count(field) > 0;
    if (typeof usual === 'boolean') return fields.flag(field) === usual;
    return expected.includes(fields.number(field, field === 'replyTerm' ? usual : 0));
  };
  return undefinedIfUnreadable(isRight) ?? false;
}

/**
 * All names that an adapter could give for a field. Those most like the paper's name come first, because an
 * unrelated field, such as an id, can equal a term by chance.
 */
function candidatesFor(field: string, rpcs: readonly KitRpc[]): string[] {
  const contents = rpcs.flatMap((rpc) => rpcLayersOf(rpc).toReversed());
  const words = field.split(/(?=[A-Z])/).map((word) => word.toLowerCase());
  const likeness = (path: string) =>
    words.filter((word) => path.toLowerCase().includes(word)).length;
  const paths = [...new Set(contents.flatMap(pathsIn))].sort((a, b) => likeness(b) - likeness(a));
  return ['', '-1', '+1'].flatMap((offset) => paths.map((path) => `${path}${offset}`));
}

function pathsIn(content: unknown): string[] {
  if (typeof content !== 'object' || content === null || Array.isArray(content)) return [];
  return Object.entries(content).flatMap(([key, value]) => [
    ...pathsIn(value).map((path) => `${key}.${path}`),
    key,
  ]);
}
