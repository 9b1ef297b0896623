// Edits to the Raft of tools/designs that make a node wait. The condition decides whether that is legal.

import type { Edit } from '../../../designs/planted.ts';

export const LED = 'cluster of 3; elect 0; tick 10';

/** A trial on a design. Deadlines are conventions, which only warn with `failOn: act`. */
export const on =
  (design: string) =>
  (lines: string, ...edits: Edit[]) =>
    ({ design, lines, edits, options: { failOn: 'convention' } }) as const;

export const paper = on('paper');

/** A Raft that applies no-ops only with the next command needs this, or a ReadIndex would wait for a write. */
export const READS_THROUGH_LOG: Edit = ['switches.ts', "'reads', ", ''];

/** Puts code in front of some text. */
export const before = (file: string, text: string, code: string): Edit => [
  file,
  text,
  `${code} ${text}`,
];

/** Code that runs for each `input` that a `node` takes. */
export const onInput = (code: string): Edit =>
  before('server.ts', "if (input.call === 'start') start(", code);

export const appliesUnless = (condition: string): Edit =>
  before('apply.ts', 'if (upTo <= applied) return;', `if (${condition}) return;`);

export const commitsUnless = (condition: string): Edit =>
  before('leader.ts', 'const matchOf =', `if (${condition}) return;`);

export const campaignsUnless = (condition: string): Edit =>
  before('election.ts', 'if (node.options.preVote && !forced) {', `if (${condition}) return;`);

export const lists = (capability: string): Edit =>
  before('switches.ts', 'const fixed = fixedOf(on);', `can.push('${capability}');`);

/** A library with one goroutine that can be paused. It sets `node.isPaused` and `node.wasPaused`. */
export const PAUSABLE: readonly Edit[] = [
  [
    'switches.ts',
    "failOn: 'convention',",
    "failOn: 'act', places: [{ name: 'work/1', where: 'raft.go:1' }],",
  ],
  onInput(`if (input.call === 'pause') {
    node.wasPaused = true;
    node.isPaused = input.goroutines !== 'none';
    node.outbox.open.paused = [{ place: 'work/1', where: 'raft.go:1', waits: node.isPaused }];
  }`),
];

export const pause = (nodes: string): string => `pause goroutines at "work/1" on ${nodes}`;

/** The same with a shutdown, which begins at `node.closingAt` and returns under a condition. */
export const shutsDownIf = (condition: string): readonly Edit[] => [
  ...PAUSABLE,
  lists('shutdown'),
  onInput(`if (input.call === 'shutdown') node.closingAt = node.now;
    if (node.closingAt && ${condition}) node.outbox.open.shutDown = { open: 0 };`),
];
