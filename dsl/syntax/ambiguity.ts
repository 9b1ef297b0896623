// Lines that have several meanings. They are errors from edition 0.7 on. In older editions they run with the meaning that
// they always had, and get a warning. So does a usual form in a recorded run, which has lost the variables and later lines
// that made it clear. Some wordings are errors only from a later edition on.

import { DEFAULT_EDITION, type EditionName, EDITIONS } from '../../sim/index.ts';
import type { Definition } from './ast.ts';
import {
  type Diagnostic,
  type DiagnosticSink,
  type Hint,
  makeDiagnostic,
  type Span,
} from './diagnostics.ts';
import { reachable } from './each-statement.ts';
import { COUNT } from './node-words.ts';
import { AMBIGUOUS, SINGULAR } from './operand-checker.ts';
import type { LaterRejection } from './review/suspicion.ts';
import type { TestCase, TestGrouper, TestTemplate } from './test-case.ts';

/** A line with several meanings, before its edition is known. */
export interface Ambiguity {
  readonly file: string;
  readonly code: string;
  readonly span: Span;
  readonly message: string;
  readonly hint?: string | Hint | undefined;
  /** The usual form that older editions run, unless the message says that. */
  readonly readAs?: string;
  /** Whether it is in other words than the usual form, which Whitewater never writes. */
  readonly isReworded?: boolean;
  readonly rejectedBy?: LaterRejection | undefined;
}

/** Whether a diagnostic is about a line with several meanings that older editions run. */
export function isAmbiguity({ code }: Diagnostic): boolean {
  return [AMBIGUOUS, SINGULAR, COUNT, 'client-name', 'has-stage'].includes(code);
}

/** What was found while a file and those that it uses were read. */
interface Loaded {
  readonly ambiguities: readonly Ambiguity[];
  definitions(): readonly Definition[];
}

/** Reports each such line in the edition of the tests that reach it. */
export class AmbiguousLines {
  private readonly grouper: TestGrouper;
  private readonly sink: DiagnosticSink;
  /** Those that no test has reached so far are left in `unreached`. */
  private readonly byOwner = new Map<Definition['body'] | TestTemplate | undefined, Ambiguity[]>();
  private readonly unreached: Set<Ambiguity>;
  /** By the line of the test's `cluster of`. */
  private readonly warnings = new Map<number, readonly Diagnostic[]>();

  constructor(loaded: Loaded, grouper: TestGrouper, sink: DiagnosticSink) {
    this.grouper = grouper;
    this.sink = sink;
    const { path } = grouper.source;
    this.unreached = new Set(loaded.ambiguities.filter(({ file }) => file === path));
    const definitions = loaded.ambiguities.length === 0 ? [] : loaded.definitions();
    for (const ambiguity of loaded.ambiguities) {
      const { file, span } = ambiguity;
      const owner =
        definitions.find((definition) => contains(definition, ambiguity))?.body ??
        grouper.templates.findLast((test) => file === path && test.clusterSpan.line <= span.line);
      if (!this.byOwner.has(owner)) this.byOwner.set(owner, []);
      this.byOwner.get(owner)?.push(ambiguity);
    }
  }

  /** `checked` are those that the checks of the test have found. */
  reportFor(
    test: TestTemplate,
    checked: readonly Ambiguity[],
    called: readonly Definition[],
  ): void {
    const { path, linesAbove = 0 } = this.grouper.source;
    const owners = [test, ...called.map(({ body }) => body)];
    const found = [...owners.flatMap((owner) => this.byOwner.get(owner) ?? []), ...checked]
      // Those above were reported when they were typed.
      .filter(({ file, span }) => file !== path || span.line > linesAbove)
      .flatMap((ambiguity) => {
        const diagnostic = this.report(ambiguity, test.edition, test.plan);
        return ambiguity.rejectedBy === undefined ? diagnostic : [];
      });
    if (found.length > 0) this.warnings.set(test.clusterSpan.line, found);
  }

  /** Reports those in definitions that no test calls. */
  reportRest(): void {
    for (const ambiguity of this.unreached) this.report(ambiguity, this.grouper.edition);
  }

  /** A test with the warnings that fail a strict run. */
  addTo(test: TestCase): TestCase {
    const ambiguities = this.warnings.get(test.clusterSpan.line);
    return ambiguities === undefined ? test : { ...test, ambiguities };
  }

  private report(
    ambiguity: Ambiguity,
    edition: EditionName = DEFAULT_EDITION,
    isPlan = false,
  ): Diagnostic {
    const { file, code, span, message, hint, readAs, isReworded = false } = ambiguity;
    const isRecorded = isPlan && !isReworded;
    const isRejected = EDITIONS[edition][ambiguity.rejectedBy ?? 'rejectsAmbiguity'] === true;
    const severity = isRejected && !isRecorded ? 'error' : 'warning';
    const read = readAs === undefined || severity === 'error' ? '' : `; ${readingOf(readAs)}`;
    const diagnostic = makeDiagnostic(severity, file, code, span, `${message}${read}`, hint);
    this.sink.add(diagnostic);
    this.unreached.delete(ambiguity);
    return diagnostic;
  }
}

function readingOf(usual: string): string {
  if (usual.startsWith('#')) return 'this line is read as a comment';
  return `this line is read as \`${usual.replaceAll('\n', '`, then `')}\``;
}

function contains({ file, name, body }: Definition, { file: other, span }: Ambiguity): boolean {
  if (file !== other || span.line <= name.span.line) return false;
  return span.line <= (reachable(body).at(-1)?.span.line ?? 0);
}
