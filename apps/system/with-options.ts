// Adds a command's options, such as `--known` or `--fail-on`, to every run that it starts. Commands
// get their runs from the returned modules, so no call site can forget an option.

import type { RunOptions, TestCase } from '../../dsl/index.ts';
import type { EngineModules } from './engine-loader.ts';

type ModuleConstructorArguments<Name extends 'TestRun' | 'RandomRun' | 'Shrinker' | 'Session'> =
  ConstructorParameters<EngineModules[Name]>;

/**
 * Returns a copy of `modules` in which each way to start a run has default options.
 *
 * Callers start runs with `new modules.TestRun(…)` and the like, so each such class is replaced
 * with a subclass. The subclass only merges the defaults into its options argument, and calls the
 * original constructor. The classes must be extended at run time, because `modules` may hold the
 * code of a planted bug, or the subclasses from an earlier call of this function.
 *
 * `defaultsFor` is called as each run starts, so it can return the current known bugs. It gets the
 * test if the run comes from a file. An option that the caller passes wins over a default, even if
 * its value is undefined.
 */
export function withDefaultRunOptions(
  modules: EngineModules,
  defaultsFor: (test?: TestCase) => Pick<RunOptions, 'known' | 'failOn' | 'waive' | 'stage'>,
): EngineModules {
  const withDefaults = <Options>(
    options: Options,
    test?: TestCase,
  ): Options & ReturnType<typeof defaultsFor> => ({
    ...defaultsFor(test),
    ...options,
  });
  return {
    ...modules,
    TestRun: class extends modules.TestRun {
      constructor(...[test, options, copied]: ModuleConstructorArguments<'TestRun'>) {
        super(test, withDefaults(options, test), copied);
      }
    },
    RandomRun: class extends modules.RandomRun {
      constructor(...[spec, options]: ModuleConstructorArguments<'RandomRun'>) {
        super(spec, withDefaults(options));
      }
    },
    Shrinker: class extends modules.Shrinker {
      constructor(...[engine, text, options]: ModuleConstructorArguments<'Shrinker'>) {
        super(engine, text, withDefaults(options));
      }
    },
    Session: class extends modules.Session {
      constructor(...[settings]: ModuleConstructorArguments<'Session'>) {
        super(withDefaults(settings));
      }
    },
    findCause: (test, result, options) =>
      modules.findCause(test, result, withDefaults(options, test)),
    strictResult: (test, all, result, options) =>
      modules.strictResult(test, all, result, withDefaults(options, test)),
  };
}
