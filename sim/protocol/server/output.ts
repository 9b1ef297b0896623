// The output that is derived from a server's reports: a library's output, plus notices and answers to clients.

import type { Notice, ServerAnswer, ViewFault } from '../../index.ts';
import type { AdapterOutput } from '../messages.ts';

export interface DerivedOutput extends AdapterOutput {
  notices?: Notice[];
  unnamed?: string;
  served?: ServerAnswer[];
}

export function addNotice(out: DerivedOutput, notice: Notice): void {
  (out.notices ??= []).push(notice);
}

export function addViewViolation(out: DerivedOutput, fault: ViewFault): void {
  addNotice(out, { kind: 'view-fault', fault });
}
