// Reports ambiguous lines, such as `crash 2 followers`, as errors.
//
// In a recorded run, a line in standard form only gets a warning, because the recording has lost the variables
// and later lines that made it unambiguous. So does a line that ran in the edition which its file names.

import { ranWithWarning } from '../migrations/scenarios.ts';
import type { Definition } from '../syntax/ast.ts';
import { type Diagnostic, type DiagnosticSink, makeDiagnostic } from '../syntax/diagnostics.ts';
import { reachableStatements } from '../syntax/each-statement.ts';
import { NODE_OR_COUNT_CODE } from '../syntax/node-words.ts';
import { AMBIGUOUS_LINE_CODE, CLIENT_NAME_CODE } from '../syntax/operand-checker.ts';
import type { TestGrouper } from './test-grouper.ts';
import type { TestCase, TestTemplate } from '../syntax/test-case.ts';
import { EDITION_OF_UNDATED_RUNS } from '../migrations/changed-runs.ts';
import type { Ambiguity } from './line-reader.ts';

/** Whether a diagnostic reports an ambiguous line. */
export function isAmbiguity({ code }: Diagnostic): boolean {
  return [AMBIGUOUS_LINE_CODE, NODE_OR_COUNT_CODE, CLIENT_NAME_CODE, 'has-stage'].includes(code);
}

/** The ambiguous lines and the definitions of a file and of the files that it imports with `use`. */
interface LoadedSources {
  readonly ambiguities: readonly Ambiguity[];
  definitions(): readonly Definition[];
}

/** Reports each ambiguous line once for each test that reaches it. */
export class AmbiguityReporter {
  private readonly grouper: TestGrouper;
  private readonly sink: DiagnosticSink;
  /** The ambiguous lines of each definition and test. A line also stays in `unreached` until it is reported. */
  private readonly byOwner = new Map<Definition['body'] | TestTemplate | undefined, Ambiguity[]>();
  private readonly unreached: Set<Ambiguity>;
  /** The warnings of each test, keyed by the line number of its `cluster of`. */
  private readonly warnings = new Map<number, readonly Diagnostic[]>();

  constructor(loaded: LoadedSources, grouper: TestGrouper, sink: DiagnosticSink) {
    this.grouper = grouper;
    this.sink = sink;
    const { path } = grouper.source;
    this.unreached = new Set(loaded.ambiguities.filter(({ file }) => file === path));
    const definitions = loaded.ambiguities.length === 0 ? [] : loaded.definitions();
    for (const ambiguity of loaded.ambiguities) {
      const { file, span } = ambiguity;
      const owner =
        definitions.find((definition) => isInsideDefinition(definition, ambiguity))?.body ??
        grouper.templates.findLast((test) => file === path && test.clusterSpan.line <= span.line);
      if (!this.byOwner.has(owner)) this.byOwner.set(owner, []);
      this.byOwner.get(owner)?.push(ambiguity);
    }
  }

  /**
   * Reports the ambiguous lines of a test and of the definitions that it calls. `checked` adds the
   * ambiguities that `TestValidator` found.
   */
  reportFor(
    test: TestTemplate,
    checked: readonly Ambiguity[],
    called: readonly Definition[],
  ): void {
    const { path, linesAbove = 0 } = this.grouper.source;
    const owners = [test, ...called.map(({ body }) => body)];
    const reviewed = owners.flatMap((owner) => this.byOwner.get(owner) ?? []);
    for (const ambiguity of reviewed) this.unreached.delete(ambiguity);
    const found = mergedByLine(reviewed, checked)
      // In the REPL, earlier lines were reported when they were typed.
      .filter(({ file, span }) => file !== path || span.line > linesAbove)
      .map((ambiguity) => this.report(ambiguity, test.writtenIn, test.plan));
    if (found.length > 0) this.warnings.set(test.clusterSpan.line, found);
  }

  /** Reports the ambiguous lines that no test reaches, such as those in an unused definition. */
  reportRest(): void {
    for (const ambiguity of this.unreached) this.report(ambiguity, this.grouper.edition);
  }

  /** Returns the test with its ambiguity warnings attached, so that `--strict` can fail it. */
  addTo(test: TestCase): TestCase {
    const ambiguities = this.warnings.get(test.clusterSpan.line);
    return ambiguities === undefined ? test : { ...test, ambiguities };
  }

  private report(
    ambiguity: Ambiguity,
    writtenIn: TestTemplate['writtenIn'],
    isPlan = false,
  ): Diagnostic {
    const { file, code, span, message, hint, readAs, isReworded = false } = ambiguity;
    const isRecorded = isPlan && !isReworded;
    const severity =
      isRecorded || ranWithWarning(ambiguity.family, writtenIn) ? 'warning' : 'error';
    const read = readAs === undefined || severity === 'error' ? '' : `; ${readAsText(readAs)}`;
    const { literal, span: replaced = span } = typeof hint === 'object' ? hint : {};
    const diagnostic = {
      ...makeDiagnostic(severity, file, code, span, `${message}${read}`, hint),
      ...(literal !== undefined &&
        ranWithWarning(ambiguity.family, writtenIn ?? EDITION_OF_UNDATED_RUNS) && {
          formerReading: { span: replaced, text: literal },
        }),
    };
    this.sink.add(diagnostic);
    return diagnostic;
  }
}

/**
 * Joins both lists. `client get x` is in both, because it reads as a statement, and `client` itself
 * suspects its words. It gets the hint with that statement.
 */
function mergedByLine(
  reviewed: readonly Ambiguity[],
  checked: readonly Ambiguity[],
): readonly Ambiguity[] {
  const lineOf = ({ file, span }: Ambiguity): string => `${file}:${span.line}`;
  const readsAsStatement = (one: Ambiguity): boolean => one.family === 'data';
  const isOfCommands = ({ code }: Ambiguity): boolean =>
    code === AMBIGUOUS_LINE_CODE || code === CLIENT_NAME_CODE;
  const suspected = new Map(checked.filter(isOfCommands).map((one) => [lineOf(one), one.code]));
  const explained = new Set(reviewed.filter(readsAsStatement).map(lineOf));
  return [
    ...reviewed.map((one) => {
      const code = readsAsStatement(one) ? suspected.get(lineOf(one)) : undefined;
      return code === undefined ? one : { ...one, code, family: undefined };
    }),
    ...checked.filter((one) => !(isOfCommands(one) && explained.has(lineOf(one)))),
  ];
}

function readAsText(standard: string): string {
  if (standard.startsWith('#')) return 'this line is read as a comment';
  return `this line is read as \`${standard.replaceAll('\n', '`, then `')}\``;
}

function isInsideDefinition(
  { file, name, body }: Definition,
  { file: other, span }: Ambiguity,
): boolean {
  if (file !== other || span.line <= name.span.line) return false;
  return span.line <= (reachableStatements(body).at(-1)?.span.line ?? 0);
}
