// A near bug is one mistake in a correct Raft, in or next to the state that an exemption permits.

import type { ExemptionId } from '../../../sim/index.ts';
import { before } from '../exemptions/logs/common.ts';
import type { FaultyTrial, Trial } from '../exemptions/trial.ts';

/** A file of tools/designs/raft, and the text in front of which code goes. */
type Place = readonly [file: string, text: string];

export interface NearBug extends Pick<FaultyTrial, 'mistake' | 'failsBy'> {
  /** The correct Raft, and the scenario that runs both with and without the bug. */
  readonly legal: Extract<Trial, { design: string }>;
  /** The mistake is `if (when) { does }` at this place. */
  readonly at: Place;
  readonly when: string;
  readonly does: string;
}

export type NearBugs = Partial<Record<ExemptionId, NearBug>>;

export const EACH_MESSAGE: Place = ['inputs.ts', "if ('forced' in message"];

export function withMistake({ legal, at, when, does }: NearBug): Trial {
  return { ...legal, edits: [...(legal.edits ?? []), before(...at, `if (${when}) { ${does} }`)] };
}
