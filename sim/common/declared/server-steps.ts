// Reasons for skipping a test on a whole server. The server kit answers `hello`, so the advice for a library's
// adapter does not apply: a server's adapter gains capabilities through its functions and declarations.

import { CAPABILITIES, type Capability, type Implementation } from './implementation.ts';

const noFunction = (name: string): string => `its adapter has no function \`${name}\``;
const undeclared = (line: string): string => `its adapter does not declare \`${line}\``;

/** Skip reasons for every kind of server, keyed by the capability or report that the test needs. */
const OF_ALL = new Map([
  ['pre-vote', undeclared('fixed: { preVote: true }')],
  ['check-quorum', undeclared('fixed: { checkQuorum: true }')],
  ['no-op', undeclared('fixed: { noOp: true }')],
]);
const OF_VIEWS = new Map([
  ...OF_ALL,
  ['changes', noFunction('change')],
  ['transfer', noFunction('transfer')],
  ['snapshots', noFunction('snapshot')],
  ['given-logs', noFunction('save')],
  ['reads', 'its adapter’s `reads` is neither "quorum" nor "lease"'],
  ['messages', 'its adapter names no `rpcs`'],
]);
const NO_VIEW = 'its adapter gives no view of the node';
const WITHOUT_VIEW = new Map([
  ...OF_ALL,
  ...['status', 'messages', 'writes', 'transfer'].map((need) => [need, NO_VIEW] as const),
  ['reads', 'its adapter has no `reads` in `can`'],
]);

/** Further skip codes that a server's adapter can resolve by adding a declaration or a function. */
const DECLARABLE = [
  'server-deletes',
  'server-sessions',
  'server-reads',
  'model-disk-faults',
  'model-crashes',
  'option-preVote',
  'option-checkQuorum',
  'option-noOp',
];

/** The server-specific reason for a skip code. Undefined if the wording for libraries fits a server too. */
export function serverReason(code: string, about: Implementation): string | undefined {
  const need = needIn(code);
  const reason = reasonsFor(about).get(need);
  if (reason !== undefined || !Object.hasOwn(CAPABILITIES, need)) return reason;
  return `only the adapter of a library lets a node ${CAPABILITIES[need as Capability]}`;
}

/** Whether a change to the server's adapter would let the tests with this skip code run. */
export function isUpToAdapter(code: string, about: Implementation): boolean {
  return DECLARABLE.includes(code) || reasonsFor(about).has(needIn(code));
}

function needIn(code: string): string {
  return code.startsWith('needs-') ? code.slice('needs-'.length) : '';
}

function reasonsFor({ server }: Implementation): ReadonlyMap<string, string> {
  return server === undefined ? WITHOUT_VIEW : OF_VIEWS;
}
