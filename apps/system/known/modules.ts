// Modules whose runs go on past known findings. Every command gets its runs from here, so none can forget the list.

import type { RunOptions } from '../../../dsl/index.ts';
import type { Modules } from '../engine-loader.ts';
import { isSpecific, type KnownPattern } from './match.ts';

type Arguments<Name extends 'TestRun' | 'RandomRun' | 'Shrinker' | 'Session'> =
  ConstructorParameters<Modules[Name]>;

/** Patterns that are added to the array count from the next run on. */
export function withKnown(modules: Modules, patterns: readonly KnownPattern[]): Modules {
  const knowing = <Options>(options: Options): Options & Pick<RunOptions, 'known'> => ({
    known: patterns.filter(isSpecific),
    ...options,
  });
  return {
    ...modules,
    patterns,
    TestRun: class extends modules.TestRun {
      constructor(...[test, options, copied]: Arguments<'TestRun'>) {
        super(test, knowing(options), copied);
      }
    },
    RandomRun: class extends modules.RandomRun {
      constructor(...[spec, options]: Arguments<'RandomRun'>) {
        super(spec, knowing(options));
      }
    },
    Shrinker: class extends modules.Shrinker {
      constructor(...[engine, text, options]: Arguments<'Shrinker'>) {
        super(engine, text, knowing(options));
      }
    },
    Session: class extends modules.Session {
      constructor(...[settings]: Arguments<'Session'>) {
        super(knowing(settings));
      }
    },
    findCause: (test, result, options) => modules.findCause(test, result, knowing(options)),
    strictResult: (test, all, result, options) =>
      modules.strictResult(test, all, result, knowing(options)),
  };
}
