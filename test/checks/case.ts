// A case is a scenario in which the built-in Raft begins to misbehave. It can run on every path.

import * as core from '../../core/index.ts';
import { parseFile, type RunOptions, type TestResult, TestRun } from '../../dsl/index.ts';
import {
  CORE,
  defineStateMachine,
  type Implementation,
  type PropertyId,
  type AdapterReport,
  type World,
} from '../../sim/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { answerer } from '../protocol/core-adapter.ts';
import { partialAdapter } from '../protocol/partial-adapter.ts';
import { type Shape, viewedServer } from '../servers/kit.ts';

/** Functions that replace those of the built-in Raft. */
export type Bug = Partial<typeof core>;

export interface Case {
  /** The statements that run before the bug is active, separated by semicolons. */
  readonly given: string;
  /** The statements that run with the bug. Default: one tick. */
  readonly lines?: string;
  readonly bug?: Bug;
  /** A mistake of the host, where no node can break the rule. */
  readonly hostBug?: (world: World) => void;
  /** Properties to turn off, because their rules would be reported first. */
  readonly off?: readonly PropertyId[];
  /** Rules to waive, because they would be reported first. */
  readonly waive?: readonly string[];
  /** What the implementation says about itself, unlike the built-in Raft. */
  readonly declares?: Partial<Implementation>;
  /** Runs the case behind an adapter, and changes that adapter's answers. */
  readonly adapter?: (answer: object, call: Call) => object;
  /** Set if it needs a whole server with a view. */
  readonly server?: Shape;
  /** Set if it needs `Host`. */
  readonly isOnHost?: boolean;
  /** Set if its adapter reports only this. */
  readonly reports?: readonly AdapterReport[];
  /** The built-in Raft's own assertions stop the run. Otherwise only the rules can find the bug. */
  readonly isStrict?: boolean;
}

const STATELESS = defineStateMachine({ initial: 0, apply: (state) => ({ state }) });

export type Path = 'fast' | 'general' | 'adapter';

export const UNCHANGED = (answer: object): object => answer;

/** The implementation for a case, and the object whose calls a bug replaces. */
function implementationOf(
  { declares, adapter, reports, server }: Case,
  path: Path,
): [RunOptions['raft'], object] {
  if (server !== undefined) return [new Adapter(() => connectionTo(viewedServer(server))), {}];
  if (reports !== undefined) {
    const calls = { ...core };
    return [partialAdapter(reports, { core: calls }), calls];
  }
  if (path === 'adapter' || adapter !== undefined) {
    const calls = { ...core };
    const create = () => {
      const answer = answerer(calls, '1');
      return (call: Call) => (adapter ?? UNCHANGED)(answer(call) as object, call);
    };
    return [new Adapter(() => connectionTo(create)), calls];
  }
  // The fast path and the search over the core take no other object.
  if (declares === undefined) return [undefined, CORE];
  const raft = { ...CORE, about: { ...CORE.about, ...declares } };
  return [{ about: raft.about, begin: () => raft, end: () => undefined }, raft];
}

export function runCase(one: Case, path: Path = 'fast', options: RunOptions = {}): TestResult {
  const given = one.given.split('; ');
  const text = [...given, ...(one.lines ?? 'tick').split('; ')].join('\n');
  const { tests, diagnostics } = parseFile('case.raft', text);
  if (tests.length === 0) throw new Error(`${diagnostics[0].message} in\n${text}`);
  const [raft, calls] = implementationOf(one, path);
  const sound = { ...calls };
  let hasBegun = false;
  const run: TestRun = new TestRun(tests[0], {
    raft,
    ...(one.isOnHost && { stateMachine: STATELESS }),
    plan: true,
    lenient: one.isStrict !== true,
    disabled: one.off ?? [],
    waive: one.waive,
    onStatement: ({ statement }) => {
      if (hasBegun || statement.span.line <= given.length) return;
      hasBegun = true;
      Object.assign(calls, one.bug);
      one.hostBug?.(run.scope.world);
    },
    ...options,
  });
  const guest = { called: () => undefined, copy: () => guest };
  if (path === 'general') run.scope.world.listen(guest);
  try {
    while (!run.advance(1_000)) continue;
    return run.result();
  } finally {
    Object.assign(calls, sound);
  }
}

/** The rule that a run reports, or else what else went wrong, or its verdict. */
export function outcomeOf({ failure, verdict }: TestResult): string {
  return failure?.finding?.rule ?? failure?.message ?? verdict;
}
