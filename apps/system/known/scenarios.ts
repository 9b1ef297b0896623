// The scenarios of a list of known findings: where they are, and what they show today.

import { createHash } from 'node:crypto';
import { dirname, isAbsolute, join, parse, relative, resolve } from 'node:path';
import type { TestCase, TestResult } from '../../../dsl/index.ts';
import type { FindingPattern } from '../../../sim/index.ts';
import type { Modules } from '../engine-loader.ts';
import { systemReason, UsageError } from '../exit.ts';
import { makeFolder } from '../files/make-folder.ts';
import { portFor, shownPath, withSlashes } from '../files/port.ts';
import { readText } from '../files/read.ts';
import { replaceFile } from '../files/replace.ts';
import { breathe } from '../host.ts';
import { inSlices } from '../time-slices.ts';
import { packageRoot } from '../version.ts';
import type { KnownCase } from './format.ts';

/** Stands for the scenarios that ship, wherever the package is installed. */
const SHIPPED = 'whitewater:scenarios/';

/** `commit/figure-8.raft`; undefined for a scenario that does not ship. */
export function shippedName({ scenario }: KnownCase): string | undefined {
  return scenario.startsWith(SHIPPED) ? scenario.slice(SHIPPED.length) : undefined;
}

export class Scenarios {
  private readonly list: string;
  private readonly folder: string;
  private readonly shipped = join(packageRoot(), 'scenarios');

  /** Takes the absolute paths of the list and of the current folder. */
  constructor(list: string, folder: string) {
    this.list = list;
    this.folder = folder;
  }

  pathOf({ scenario }: KnownCase): string {
    if (scenario.startsWith(SHIPPED)) return join(this.shipped, scenario.slice(SHIPPED.length));
    return resolve(dirname(this.list), scenario);
  }

  /** How the list names a test that stays where it is. */
  referTo({ file, name, edition, seed: own }: TestCase, seed: string): Omit<KnownCase, 'property'> {
    const path = resolve(this.folder, file);
    const inside = shownPath(path, this.shipped);
    const scenario = isAbsolute(inside)
      ? withSlashes(relative(dirname(this.list), path))
      : `${SHIPPED}${inside}`;
    return {
      scenario,
      test: name,
      ...(own === null && seed !== '1' && { seed }),
      ...(edition && { edition }),
    };
  }

  /** Saves a scenario in a folder that is named after the list. Errors: a `UsageError`. */
  copy(text: string, property: string): Omit<KnownCase, 'property'> {
    const { dir, name, ext } = parse(this.list);
    const hash = createHash('sha256').update(text).digest('hex').slice(0, 8);
    const scenario = `${name}${ext === '' ? '-scenarios' : ''}/${property}-${hash}.raft`;
    const path = join(dir, scenario);
    const shown = shownPath(path, this.folder);
    try {
      makeFolder(dirname(path));
    } catch (error) {
      throw new UsageError(`cannot write ${shown}: ${systemReason(error, 'write')}`);
    }
    replaceFile(path, text, shown);
    return { scenario };
  }

  /** Runs the test of a case, as the suite would if it ships. Returns a sentence if it cannot be run. */
  async run(
    one: KnownCase,
    modules: Modules,
    known: readonly FindingPattern[],
    knownLines: readonly FindingPattern[],
  ): Promise<TestResult | string> {
    const found = this.testOf(one, modules);
    if (typeof found === 'string') return found;
    const test = shippedName(one) === undefined ? found : { ...found, suite: { knownLines } };
    const { seed = '1', edition } = one;
    const { raft, TestRun, createRandomPort } = modules;
    const run = new TestRun(test, { seed, edition, known, raft, random: createRandomPort() });
    const slice = inSlices((ticks) => run.advance(ticks));
    while (!slice()) await breathe();
    return run.result();
  }

  private testOf(one: KnownCase, { parseFile }: Modules): TestCase | string {
    const path = this.pathOf(one);
    const shown = shownPath(path, this.folder);
    const read = readText(path, shown);
    if (!read.ok) return read.problem;
    const root = one.scenario.startsWith(SHIPPED) ? this.shipped : this.folder;
    const { tests, diagnostics } = parseFile(withSlashes(path), read.text, portFor({ path }, root));
    const mistake = diagnostics.find(({ severity }) => severity === 'error');
    if (mistake !== undefined) return `line ${mistake.span.line}: ${mistake.message}`;
    // A test without a name is called after its line, which a new comment moves.
    if (tests.length === 1 && /^test at line \d+$/.test(one.test ?? '')) return tests[0];
    const test = tests.find(
      ({ name }) => one.test === undefined || name.normalize() === one.test.normalize(),
    );
    return test ?? `it has no test${one.test === undefined ? '' : ` "${one.test}"`}`;
  }
}
