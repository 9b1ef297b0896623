// A scenario as one file that gives the same run in the terminal, in any folder.

import {
  mayStandAboveCluster,
  type ParsedFile,
  parseFile,
  printStatements,
  seedText,
  type Span,
  type Statement,
} from '../../../dsl/index.ts';
import { NEWEST_EDITION } from '../../../sim/index.ts';
import { replayOf, reproduceCommandLine } from '../../command-line/index.ts';
import type { Scenario } from '../../page-data/index.ts';
import { GALLERY } from '../content/index.ts';

export interface Download {
  readonly name: string;
  readonly text: string;
  /** The command that repeats the run from that file. */
  readonly command: string;
  /** What the user must know about that run. The file begins with the same, as a comment. */
  readonly notes: readonly string[];
}

const EXPECTED_NOTE =
  'The test expects its violation, so the terminal reports a pass. Without `expect violation`, an assertion fails first.';

/** Replaces the text from one offset to another. */
type Splice = readonly [from: number, to: number, text: string];

export function downloadName({ file }: Scenario): string {
  return `${file.replace(/^.*[\\/]|\.raft$/gi, '').replace(/[^\w.-]|^-/g, '_')}.raft`;
}

/**
 * Adds the seed, the edition of random runs and the definitions of used files to the text. A
 * scenario cannot name code to run, so a `bug` of the gallery is only in the command and a comment.
 */
export function downloadOf(scenario: Scenario, bug?: string): Download {
  const { file, seed, used } = scenario;
  const files = new Map(used);
  const parsed = parseFile(file, scenario.text, { read: (path) => files.get(path) });
  const { tests, statements } = parsed;
  const test = tests.at(scenario.test) ?? tests.at(-1);
  const offsetOf = offsetsIn(parsed.text);
  const splices = inlinedDefinitions(parsed, offsetOf);
  if (test?.seed === null && seed !== '1') {
    const [cluster] = offsetOf(test.clusterSpan);
    splices.push([cluster, cluster, `seed ${seedText(seed)}\n`]);
  }
  // The viewer lets the gallery's scenarios fail, although they expect their violation.
  const exhibit = GALLERY.find(({ path }) => path === file);
  const staysExpected = bug !== undefined && exhibit?.breaksAssertion === true;
  if (exhibit !== undefined && !staysExpected) {
    for (const { action, span } of statements)
      if (action.kind === 'expectViolation') splices.push([...offsetOf(span), '']);
  }
  let text = splices
    .sort(([one], [other]) => other - one)
    .reduce((all, [from, to, part]) => all.slice(0, from) + part + all.slice(to), parsed.text);
  if (test !== undefined && test.edition === undefined && /\brun random\b/i.test(text))
    text = `edition ${NEWEST_EDITION}\n${text}`;

  const name = downloadName(scenario);
  const tested = { bug: bug && `fixtures/bugs/${bug}` };
  const notes = [
    ...(tested.bug === undefined
      ? []
      : [`This run needs \`--bug ${tested.bug}\`, in a clone of Whitewater.`]),
    ...(staysExpected ? [EXPECTED_NOTE] : []),
  ];
  if (notes.length > 0) text = `# ${notes.join('\n# ')}\n\n${text}`;
  const all = text === parsed.text ? tests : parseFile(name, text).tests;
  const own = all.at(test?.index ?? 0);
  const replay = own
    ? { ...replayOf({ file: name, seed }, own, all, tested), seed: null }
    : { file: name, seed, line: null, name: null, tested };
  return { name, text, command: reproduceCommandLine(replay), notes };
}

/** Returns the function that gives the start and the end of a span in a text. */
function offsetsIn(text: string): (span: Span) => [number, number] {
  const starts = [0, ...[...text.matchAll(/\r\n|\n|\r/g)].map((end) => end.index + end[0].length)];
  return ({ line, column, endLine, endColumn }) => [
    starts[line - 1] + column - 1,
    starts[endLine - 1] + endColumn - 1,
  ];
}

/**
 * Replaces each `use` with the definitions that it imports. Above one test, a name may be imported
 * again, and the last definition wins, but it may be defined only once. So the others are left out.
 */
function inlinedDefinitions(
  { text, statements, imports, tests }: ParsedFile,
  offsetOf: (span: Span) => [number, number],
): Splice[] {
  const splices: Splice[] = [];
  const later = new Map<string, Statement['action']['kind']>();
  for (const [at, { action, span }] of [...statements.entries()].reverse()) {
    if (!mayStandAboveCluster(action.kind)) later.clear();
    else if (action.kind === 'define') {
      const name = action.name.text.toLowerCase();
      if (later.get(name) === 'use') {
        const [from] = offsetOf(span);
        const [to] = offsetOf(statements[at + 1].span);
        splices.push([from, to, `${text.slice(from, to).trimEnd().replace(/^/gm, '# ')}\n`]);
      } else later.set(name, 'define');
    } else if (action.kind === 'use') {
      const all = imports.get(action.path.text) ?? [];
      // A `use` of a missing file stays, so that the terminal reports it too.
      if (all.length === 0 && tests.length === 0) continue;
      const kept = all.filter(({ name }) => !later.has(name.text.toLowerCase()));
      for (const { name } of kept) later.set(name.text.toLowerCase(), 'use');
      const lines = printStatements(
        kept.map((definition) => ({ action: { ...definition, kind: 'define' }, span })),
      );
      splices.push([...offsetOf(span), lines.join('\n')]);
    }
  }
  return splices;
}
