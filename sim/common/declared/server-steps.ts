// Reasons for skipping a test on a whole server. The server kit answers `hello`, so the advice for a library's
// adapter does not apply: a server's adapter gains capabilities through its functions and declarations.

import { CAPABILITIES, type Capability, type Implementation } from './implementation.ts';

const missingFunctionReason = (name: string): string => `its adapter has no function \`${name}\``;
const missingDeclarationReason = (line: string): string =>
  `its adapter does not declare \`${line}\``;

/** Skip reasons for every kind of server, keyed by the capability or report that the test needs. */
const REASONS_FOR_ANY_SERVER = new Map([
  ['pre-vote', missingDeclarationReason('fixed: { preVote: true }')],
  ['check-quorum', missingDeclarationReason('fixed: { checkQuorum: true }')],
  ['no-op', missingDeclarationReason('fixed: { noOp: true }')],
]);
const REASONS_WITH_VIEW = new Map([
  ...REASONS_FOR_ANY_SERVER,
  ['changes', missingFunctionReason('change')],
  ['transfer', missingFunctionReason('transfer')],
  ['snapshots', missingFunctionReason('snapshot')],
  ['given-logs', missingFunctionReason('save')],
  ['any-values', 'its adapter has `anyValues` off'],
  ['reads', 'its adapter’s `reads` is neither "quorum" nor "lease"'],
  ['messages', 'its adapter names no `rpcs`'],
  [
    'reported-configuration',
    'its adapter has no `members` in its view, and no `reported-configuration` in `can`',
  ],
]);
const NO_VIEW_REASON = 'its adapter declares no `reads`, and so no view of the node';
const REASONS_WITHOUT_VIEW = new Map([
  ...REASONS_FOR_ANY_SERVER,
  ...['status', 'messages', 'writes', 'transfer', 'reported-configuration'].map(
    (need) => [need, NO_VIEW_REASON] as const,
  ),
  ['reads', 'its adapter has no `reads` in `can`'],
]);

/** Further skip codes that a server's adapter can resolve by adding a declaration or a function. */
const FIXABLE_SKIP_CODES = [
  'server-deletes',
  'server-sessions',
  'server-reads',
  'server-snapshot-rpc',
  'model-disk-faults',
  'model-crashes',
  'option-preVote',
  'option-checkQuorum',
  'option-noOp',
];

/** The server-specific reason for a skip code. Undefined if the wording for libraries fits a server too. */
export function serverSkipReason(code: string, about: Implementation): string | undefined {
  const need = requirementInCode(code);
  const reason = skipReasonsFor(about).get(need);
  if (reason !== undefined || !Object.hasOwn(CAPABILITIES, need)) return reason;
  return `only the adapter of a library lets a node ${CAPABILITIES[need as Capability]}`;
}

/** Whether a change to the server's adapter would let the tests with this skip code run. */
export function canAdapterFixSkip(code: string, about: Implementation): boolean {
  return FIXABLE_SKIP_CODES.includes(code) || skipReasonsFor(about).has(requirementInCode(code));
}

function requirementInCode(code: string): string {
  return code.startsWith('needs-') ? code.slice('needs-'.length) : '';
}

function skipReasonsFor({ server }: Implementation): ReadonlyMap<string, string> {
  return server === undefined ? REASONS_WITHOUT_VIEW : REASONS_WITH_VIEW;
}
