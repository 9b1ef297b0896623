// Modules whose runs all have some options, such as the known bugs. Every command gets its runs from here, so none
// can forget them.

import type { RunOptions, TestCase } from '../../dsl/index.ts';
import type { Modules } from './engine-loader.ts';

type Arguments<Name extends 'TestRun' | 'RandomRun' | 'Shrinker' | 'Session'> =
  ConstructorParameters<Modules[Name]>;

/** `shared` is asked at the start of each run, with its test if that is from a file. */
export function withOptions(
  modules: Modules,
  shared: (test?: TestCase) => Pick<RunOptions, 'known' | 'failOn' | 'waive' | 'stage'>,
): Modules {
  const completed = <Options>(
    options: Options,
    test?: TestCase,
  ): Options & ReturnType<typeof shared> => ({
    ...shared(test),
    ...options,
  });
  return {
    ...modules,
    TestRun: class extends modules.TestRun {
      constructor(...[test, options, copied]: Arguments<'TestRun'>) {
        super(test, completed(options, test), copied);
      }
    },
    RandomRun: class extends modules.RandomRun {
      constructor(...[spec, options]: Arguments<'RandomRun'>) {
        super(spec, completed(options));
      }
    },
    Shrinker: class extends modules.Shrinker {
      constructor(...[engine, text, options]: Arguments<'Shrinker'>) {
        super(engine, text, completed(options));
      }
    },
    Session: class extends modules.Session {
      constructor(...[settings]: Arguments<'Session'>) {
        super(completed(settings));
      }
    },
    findCause: (test, result, options) => modules.findCause(test, result, completed(options, test)),
    strictResult: (test, all, result, options) =>
      modules.strictResult(test, all, result, completed(options, test)),
  };
}
