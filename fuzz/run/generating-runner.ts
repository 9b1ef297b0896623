// The one place that plugs the generator into the language's port for `run random`.

import { Runner, type RunnerSetup } from '../../dsl/index.ts';
import { createRandomPort, type FaultListener } from '../generate/generator.ts';
import type { RunSpec } from './spec.ts';

/** A runner whose tests may use `run random`. */
export class GeneratingRunner extends Runner {
  constructor(setup: RunnerSetup = {}) {
    super({ random: createRandomPort(), ...setup });
  }

  /** A runner for the test of one random run. It draws with that run's overrides, and skips what is unsupported. */
  forSpec({ overrides }: RunSpec, onFault?: FaultListener): this {
    return this.with({ random: createRandomPort(overrides, onFault), skipsLacks: true });
  }
}
