// Why a test is skipped on a whole server. Its kit answers `hello`, so its adapter has other means than that of a library.

import { CAPABILITIES, type Capability, type Implementation } from './implementation.ts';

const noFunction = (name: string): string => `its adapter has no function \`${name}\``;
const undeclared = (line: string): string => `its adapter does not declare \`${line}\``;

/** By the capability or the report that a test needs. */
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

/** The codes of other lacks that a declaration or a function ends. */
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

/** The reason for a lack with this code, unless the usual words fit a server too. */
export function serverReason(code: string, about: Implementation): string | undefined {
  const need = needIn(code);
  const reason = reasonsFor(about).get(need);
  if (reason !== undefined || !Object.hasOwn(CAPABILITIES, need)) return reason;
  return `only the adapter of a library lets a node ${CAPABILITIES[need as Capability]}`;
}

/** Whether the adapter of a server can end a lack with this code. */
export function isUpToAdapter(code: string, about: Implementation): boolean {
  return DECLARABLE.includes(code) || reasonsFor(about).has(needIn(code));
}

function needIn(code: string): string {
  return code.startsWith('needs-') ? code.slice('needs-'.length) : '';
}

function reasonsFor({ server }: Implementation): ReadonlyMap<string, string> {
  return server === undefined ? WITHOUT_VIEW : OF_VIEWS;
}
