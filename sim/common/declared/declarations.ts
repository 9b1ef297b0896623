// Hints for skipped tests: what an adapter must declare in its `hello` response to gain a missing capability.

import { CAPABILITIES, type Capability } from './implementation.ts';

/**
 * Where `hello` declares each capability that is not simply listed in `can`. Null: only the built-in Raft has
 * it.
 */
const HELLO_FIELD_BY_CAPABILITY: Partial<Record<Capability, string | null>> = {
  'pre-vote': '`preVote` in `options` or `fixed`',
  'check-quorum': '`checkQuorum` in `options` or `fixed`',
  'no-op': '`noOp` in `options` or `fixed`',
  'single-changes': '`changes` in `can`, and `jointConsensus` in `options`',
  'reads-beside-leases': '`lease-reads` in `can`',
  'members-on-append': '`contract.configuration`',
  'plain-terms': '`contract.terms`',
  'first-election': '`contract.firstLeader`',
  'given-logs': '`contract.firstEntry`',
  'any-values': '`server.anyValues`',
  'reused-ids': '`contract.ids`',
  demotions: '`contract.demotions`',
  'telling-removed': '`contract.removedNodes`',
  'reported-configuration': '`members` in each status, and `reported-configuration` in `can`',
  'own-deadlines': null,
  'running-removed': '`contract.removedNodes`',
  'automatic-promotion': null,
  'damaged-memory': null,
  'late-pre-votes': null,
  'read-only-peers': null,
  recovery: null,
  'transfer-to-candidates': null,
  'inner-state': null,
  core: null,
};

/**
 * How an adapter declares a capability, such as "`timeouts` in `can`". Undefined if no adapter can declare it.
 */
export function howToDeclare(capability: Capability): string | undefined {
  const declared = HELLO_FIELD_BY_CAPABILITY[capability];
  return declared === undefined ? `\`${capability}\` in \`can\`` : (declared ?? undefined);
}

/**
 * Adds to the reason for a skipped test a hint on how to declare the missing capability. `code` is the code of
 * the `Lack` or `Gap`, such as `needs-timeouts`.
 */
export function withDeclarationHint(reason: string, code: string): string {
  const name = /(?:^|\/)needs-(.*)/.exec(code)?.[1] ?? '';
  if (!Object.hasOwn(CAPABILITIES, name)) return reason;
  const cannot = `cannot ${CAPABILITIES[name as Capability]}`;
  const declared = howToDeclare(name as Capability);
  return declared === undefined
    ? reason
    : reason.replace(cannot, `$& (to declare it: ${declared})`);
}
