// The answers that Whitewater derives from views. They are those of the protocol, and a little more.

import type { Notice, ServerAnswer, ViewFault } from '../../index.ts';
import type { AdapterOutput } from '../messages.ts';

export interface DerivedOutput extends AdapterOutput {
  notices?: Notice[];
  served?: ServerAnswer[];
}

export function notify(out: DerivedOutput, notice: Notice): void {
  (out.notices ??= []).push(notice);
}

export function addFault(out: DerivedOutput, fault: ViewFault): void {
  notify(out, { kind: 'view-fault', fault });
}
