// `docs/implementations.md` as text.

import { counted } from '../../view/index.ts';
import type { Finding, Known, KnownFailure, Program } from './known.ts';
import type { Bug, Campaign, Tested } from './measure.ts';

/** What an implementation did. */
export interface Measured {
  readonly program: Program;
  readonly tests: readonly Tested[];
  readonly campaign: Campaign;
}

/** Reasons that skip fewer tests than this in every program are only summed up. */
const FREQUENT = 5;

const INTRODUCTION = `# Other implementations

This page shows what Whitewater finds when it runs other Raft libraries. It is written by
\`npm run implementations\`, and each result has the command that repeats it.

Read it with care. A failed scenario is not always a defect: Raft leaves choices to its
implementations, and the adapter can be wrong. So each failure has a cause that a person has traced,
and each finding says how sure we are. Most of these libraries run in production, behind servers that
avoid some of what random runs do.`;

export function pageText(all: readonly Measured[], known: Known): string {
  return [
    INTRODUCTION,
    ...scenarioSections(all, known),
    ...campaignSections(all, known),
    ...findingSections(known),
  ].join('\n\n');
}

function scenarioSections(all: readonly Measured[], { failures }: Known): string[] {
  const folders = [...new Set(all.flatMap(({ tests }) => tests.map(folderOf)))].sort();
  const rows = [...folders, ''].map((folder) => [
    folder === '' ? '**all**' : folder,
    ...all.map(({ tests }) => {
      const here = tests.filter((test) => folder === '' || folderOf(test) === folder);
      const skipped = here.filter(({ verdict }) => verdict === 'skipped').length;
      const failed = here.filter(isFailed).length;
      return `${here.length - skipped - failed} / ${failed} / ${skipped}`;
    }),
  ]);
  return [
    '## Scenarios',
    'Tests passed / failed / skipped, by folder of `scenarios/`:',
    table(['', ...all.map(({ program }) => program.id)], rows),
    'To repeat a column:',
    commands(all.map(({ program }) => `run scenarios --adapter ${typed(program)}`)),
    '### Why tests fail',
    failures.map(failureLine).join('\n'),
    '### Why tests are skipped',
    'A test is skipped if it needs what a library or its adapter cannot do. It counts for one reason only.',
    skipTable(all),
  ];
}

function failureLine({ programs, files, cause }: KnownFailure): string {
  const names = files.map((file) => `\`${file}\``).join(', ');
  return `- **${programs.join(', ')}**: ${cause} (${names})`;
}

/** How many tests are skipped for each reason. Programs with the same numbers share a column. */
function skipTable(all: readonly Measured[]): string {
  const skipped = all.map(({ tests }) => tests.flatMap(skipReason));
  const total = (reason: string): number => count(skipped.flat(), reason);
  const reasons = [...new Set(skipped.flat())]
    .filter((reason) => skipped.some((here) => count(here, reason) >= FREQUENT))
    .sort((one, other) => total(other) - total(one));

  const columns = new Map<string, { readonly ids: string[]; readonly counts: readonly number[] }>();
  for (const [at, { program }] of all.entries()) {
    const others = skipped[at].filter((reason) => !reasons.includes(reason)).length;
    const counts = [...reasons.map((reason) => count(skipped[at], reason)), others];
    const column = columns.get(counts.join()) ?? { ids: [], counts };
    column.ids.push(program.id);
    columns.set(counts.join(), column);
  }
  return table(
    ['', ...[...columns.values()].map(({ ids }) => ids.join('<br>'))],
    [...reasons, 'other reasons'].map((reason, at) => [
      reason,
      ...[...columns.values()].map(({ counts }) => String(counts[at])),
    ]),
  );
}

/** Why a test was skipped, without details such as the value of an option. */
function skipReason({ skipped }: Tested): string[] {
  if (skipped === undefined) return [];
  const reason = skipped.reason
    .replace(/^(its `\w+`) cannot be .+/, '$1 cannot be changed')
    .replace(/the event .+/, 'an event that the test waits for');
  return [reason];
}

function count(reasons: readonly string[], reason: string): number {
  return reasons.filter((one) => one === reason).length;
}

function campaignSections(all: readonly Measured[], known: Known): string[] {
  const rows = all.map(({ program, campaign: { runs, failed, bugs } }) => {
    const found = bugs.map((bug) => {
      const { property, ticket } = bug.smallest;
      const traced = findingOf(program, bug, known);
      return traced === undefined
        ? `${property}, not traced yet (\`${ticket}\`)`
        : `[${traced.title}](#${anchorOf(traced)})`;
    });
    return [program.id, String(runs), String(failed), [...new Set(found)].join('; ') || 'nothing'];
  });
  return [
    '## Random runs',
    'Each campaign has the default profile and seed 1. A run is assigned to a known cause if it violates the property that this cause violates. We did not trace each run, so some may have another cause. Findings without a cause may be the fault of the adapter or of Whitewater.',
    table(['', 'runs', 'failed', 'found'], rows),
    'To repeat a row:',
    commands(
      all.map(
        ({ program, campaign: { runs } }) => `fuzz --runs ${runs} --adapter ${typed(program)}`,
      ),
    ),
  ];
}

function findingOf(program: Program, { smallest }: Bug, known: Known): Finding | undefined {
  return known.findings.find(
    ({ programs, breaks }) => programs.includes(program.id) && breaks.includes(smallest.property),
  );
}

function findingSections({ findings, programs }: Known): string[] {
  return [
    '## Findings',
    'To watch a finding on [the page](page.md), type `view` instead of `run`.',
    ...findings.flatMap((finding) => {
      const { title, cause, issue, certainty, file } = finding;
      const affected = programs.filter(({ id }) => finding.programs.includes(id));
      const [first] = affected;
      return [
        `### ${title}`,
        [
          `- **In**: ${affected.map(({ library }) => library).join(', ')}`,
          `- **Cause**: ${cause}`,
          `- **Known**: ${issue ?? 'we know of no issue'}`,
          `- **How sure we are**: ${certainty}`,
        ].join('\n'),
        commands(first === undefined ? [] : [`run ${file} --adapter ${typed(first)}`]),
      ];
    }),
  ];
}

export function isFailed({ verdict }: Tested): boolean {
  return verdict !== 'passed' && verdict !== 'skipped';
}

/** Tests that fail without a known cause, and files that pass although a cause is known. */
export function differences({ id }: Program, tests: readonly Tested[], known: Known): string[] {
  const expected = known.failures.flatMap(({ programs, files }) =>
    programs.includes(id) ? files : [],
  );
  const failed = tests.filter(isFailed);
  return [
    ...failed
      .filter(({ file }) => !expected.includes(file))
      .map(({ file, line, failure }) => `${id}: ${file}:${line}: ${failure?.message ?? ''}`),
    ...expected
      .filter((file) => failed.every((test) => test.file !== file))
      .map((file) => `${id}: ${file} passes, but it should fail`),
  ];
}

export function summaryOf({ id }: Program, tests: readonly Tested[]): string {
  const skipped = tests.filter(({ verdict }) => verdict === 'skipped').length;
  return `${id}: ${counted(tests.length, 'test')}, ${tests.filter(isFailed).length} failed, ${skipped} skipped`;
}

function folderOf({ file }: Tested): string {
  return file.split('/')[1] ?? '';
}

function anchorOf({ title }: Finding): string {
  return title
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .replaceAll(' ', '-');
}

function typed({ adapter }: Program): string {
  return adapter.includes(' ') ? `"${adapter}"` : adapter;
}

function commands(lines: readonly string[]): string {
  return ['```console', ...lines.map((line) => `$ npx whitewater ${line}`), '```'].join('\n');
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  return [line(head), line(head.map(() => '---')), ...rows.map(line)].join('\n');
}
