// Scenarios and legal edits that the cases about logs share.

import type { Edit } from '../../../designs/planted.ts';
import type { ExemptionCases, FaultyTrial } from '../trial.ts';

export const plain = (size: number): string =>
  `cluster of ${size} with preVote off, checkQuorum off, electionTimeoutTicksMin 40, electionTimeoutTicksMax 80; no convergence`;

/** n0 leads term 1. */
export const led = (size: number): string => `${plain(size)}; campaign 0; settle; tick 12`;

export const WRITE = 'client 1 sends a to 0; tick 3';
export const TWO_WRITES = `client 2 sends b to 0; ${WRITE}`;

/** n0 reaches only n1. */
export const MINORITY = `${led(5)}; partition 0 1 | 2 3 4`;

export function before(file: string, text: string, code: string): Edit {
  return [file, text, `${code} ${text}`];
}

export function onTick(code: string): Edit {
  return before('inputs.ts', "if (node.role.kind === 'leader') tickLeader", code);
}

export function onStart(code: string): Edit {
  return before('inputs.ts', "if (on.has('resumes'))", code);
}

export function onMessage(code: string): Edit {
  return before('inputs.ts', "if ('forced' in message", code);
}

export function onNewTerm(code: string): Edit {
  return before('inputs.ts', 'node.enterTerm(message.term);', code);
}

/** The messages that meet a condition wait eight ticks for the thread that sends them. */
export function sendsLate(condition: string): Edit[] {
  const queue = `if (${condition}) return void (this.late ??= []).push([this.now + 8, describe({ ...content, from: this.id, to, term })]);`;
  return [
    before('node.ts', 'const list =', queue),
    before('node.ts', 'if (outbox.durable.term < term)', queue),
    onTick(
      'while (node.late?.[0]?.[0] <= node.now) (node.outbox.open.messagesAfterWrite ??= []).push(node.late.shift()[1]);',
    ),
  ];
}

/** A bug: what has waited in a queue leaves without waiting for the disk. */
export const SKIPS_THE_WAIT: Edit = ['inputs.ts', 'open.messagesAfterWrite', 'open.messages'];

interface Legal {
  readonly design?: string;
  readonly edits?: readonly Edit[];
  readonly lines: string;
}

/** The bug has the design, the edits and by default the scenario of the legal case, and adds its own edits. */
export function pair(
  { design = 'paper', edits = [], lines }: Legal,
  bug: Partial<Legal> & Pick<FaultyTrial, 'mistake' | 'failsBy' | 'options'>,
): ExemptionCases {
  const legal = { design, edits, lines };
  return { legal, bug: { ...legal, ...bug, edits: [...edits, ...(bug.edits ?? [])] } };
}
