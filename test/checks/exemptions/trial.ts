// A trial is a scenario and the Raft that runs it. Each exemption has a legal trial and a faulty one.

import { parseFile, type RunOptions, runTest, type TestResult } from '../../../dsl/index.ts';
import type { ExemptionId, RuleCode } from '../../../sim/index.ts';
import { Adapter, connectionTo } from '../../../sim/protocol/index.ts';
import { createDesign } from '../../../tools/designs/designs.ts';
import type { Answerer } from '../../../tools/designs/raft/index.ts';
import { type Edit, edited } from '../../designs/planted.ts';
import { type Case, runCase } from '../case.ts';

/** A scenario on the Raft of tools/designs. */
interface DesignTrial {
  readonly design: string;
  readonly edits?: readonly Edit[];
  /** Separated by semicolons. */
  readonly lines: string;
}

/** A scenario on any adapter, such as one with the habits of test/designs/habits.ts. */
interface LibraryTrial {
  readonly library: () => Answerer;
  readonly lines: string;
}

/** A `Case` runs on the built-in Raft. */
export type Trial = (DesignTrial | LibraryTrial | Case) & { readonly options?: RunOptions };

export type FaultyTrial = Trial & {
  readonly mistake: string;
  /** The rule that reports the bug. Default: the rule that has the exemption. */
  readonly failsBy?: RuleCode;
  /** That rule never fails a run, so the bug must get its warning. */
  readonly onlyWarns?: true;
};

export interface ExemptionCases {
  /** A correct Raft, which passes only because of the exemption. */
  readonly legal: Trial & {
    /** No run can continue after this exemption, so it is skipped instead. */
    readonly endsRun?: true;
  };
  /** The bug that is most similar to the legal behaviour. */
  readonly bug: FaultyTrial;
}

export type SomeCases = Partial<Record<ExemptionId, ExemptionCases>>;

async function designOf({ design, edits }: DesignTrial): Promise<() => Answerer> {
  return edits === undefined ? () => createDesign(design) : await edited(design, edits);
}

/** The results as a written test and as a recorded run, or only in the forms of `asPlan`. */
export async function runTrial(trial: Trial, asPlan = [false, true]): Promise<TestResult[]> {
  const forms = asPlan.map((plan) => ({ ...trial.options, plan }));
  if ('given' in trial) return forms.map((options) => runCase(trial, 'fast', options));
  const { lines } = trial;
  const create = 'library' in trial ? trial.library : await designOf(trial);
  const { tests, diagnostics } = parseFile('trial.raft', `${lines.replaceAll('; ', '\n')}\n`);
  if (tests.length === 0) throw new Error(`${diagnostics[0].message} in ${lines}`);
  return forms.map((options) =>
    runTest(tests[0], { raft: new Adapter(() => connectionTo(create)), ...options }),
  );
}
