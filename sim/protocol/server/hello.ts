// Derives a whole server's capabilities, contract and fault model from its adapter's declarations.

import type { WholeServer } from '../../index.ts';
import { adapterFault } from '../connection.ts';
import type { Capability, Hello } from '../messages.ts';
import type { KitHello, ServerHello } from '../schema/server.ts';

const CAPABILITY_BY_FUNCTION: Partial<Record<ServerHello['functions'][number], Capability>> = {
  snapshot: 'snapshots',
  change: 'changes',
  transfer: 'transfer',
};

export function serverDeclarationsOf(hello: Hello): ServerHello | undefined {
  return (hello as KitHello).server;
}

export function wholeServerOf(server: ServerHello, hello: Hello): WholeServer {
  const { reads, functions, sessions = false, inMemory = false, anyValues = false } = server;
  const takesOnlyWriteErrors =
    !inMemory &&
    hello.unseenSyncs !== undefined &&
    hello.model?.excludes?.includes('disk-faults') !== true;
  const hasUnnamedSnapshots = server.rpcs?.vote !== undefined && server.rpcs.snapshot === undefined;
  return {
    reads,
    functions,
    sessions,
    inMemory,
    ...(takesOnlyWriteErrors && { takesOnlyWriteErrors }),
    ...(anyValues && { anyValues }),
    ...(server.formsWithAll === true && { formsWithAll: true }),
    ...(server.failingCalls && { failingCalls: server.failingCalls }),
    ...(hasUnnamedSnapshots && { hasUnnamedSnapshots }),
  };
}

/**
 * Completes a server's answer to `hello` with the fields that a library's adapter declares itself.
 * Errors: throws an `AdapterFailure` if the declarations contradict each other.
 */
export function derivedHello(hello: Hello, server: ServerHello): Hello {
  const { reads, functions, inMemory = false, rpcs = {} } = server;
  const hasRpcs = Object.keys(rpcs).length > 0;
  if (hasRpcs && (rpcs.vote === undefined || rpcs.append === undefined))
    throw adapterFault('the adapter’s `rpcs` must name both `vote` and `append`, or nothing');
  if (inMemory && functions.includes('save'))
    throw adapterFault(
      'the adapter declares `inMemory`, so `save` has no files to write: remove it from `can`',
    );
  const can = [...hello.can, ...functions.flatMap((name) => CAPABILITY_BY_FUNCTION[name] ?? [])];
  if (reads === 'quorum' || reads === 'lease') can.push('reads');
  if (!inMemory) can.push('write-errors');
  // A server's timeouts are built in, so giving one node different options would only make its clock drift.
  const excludes = new Set(hello.model?.excludes).add('mixed-options');
  if (inMemory) excludes.add('crashes');
  return {
    ...hello,
    reports: hasRpcs ? ['status', 'messages', 'writes'] : ['status', 'writes'],
    can,
    contract: {
      configuration: 'append',
      applies: 'during-write',
      ...(can.includes('snapshots') && { snapshots: 'library' }),
      ...hello.contract,
    },
    model: { ...hello.model, excludes: [...excludes] },
    ...(inMemory && { unseenSyncs: "the node's own files" }),
  };
}
