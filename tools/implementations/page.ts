// `docs/implementations.md` as text.

import { findProperty, levelOf } from '../../sim/index.ts';
import { counted, grouped, quoted } from '../../view/index.ts';
import { commandOf, type Listed, optionsOf } from './known.ts';
import { type Campaign, isFailed, type Tested } from './measure.ts';
import type { Program } from './programs.ts';

/** What an implementation did. */
export interface Measured {
  readonly program: Program;
  readonly tests: readonly Tested[];
  readonly campaign: Campaign;
}

/** Reasons that skip fewer tests than this in every program are only summed up. */
const FREQUENT = 5;
/** Files that are named for each cause. */
const FILES_MAX = 5;

const INTRODUCTION = `# Other implementations

This page shows what Whitewater finds when it runs other Raft libraries. It is written by
\`npm run implementations\` from the [known findings](known-findings.md) in \`adapters/known/\`, and each result has the command that repeats it.

Read it with care. A failed scenario is not always a defect: Raft leaves choices to its
implementations, and the adapter can be wrong. So each failure has a model-traced cause,
and each finding says how sure we are. Most of these libraries run in production, behind servers that
avoid some of what random runs do.`;

export function pageText(all: readonly Measured[], known: readonly Listed[]): string {
  return [
    INTRODUCTION,
    ...scenarioSections(all, known),
    ...campaignSections(all, known),
    findingsText(known),
  ].join('\n\n');
}

function scenarioSections(all: readonly Measured[], known: readonly Listed[]): string[] {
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
    'Tests passed / failed / skipped, by folder of `scenarios/`. A test that goes on past a known finding counts as failed.',
    table(['', ...all.map(({ program }) => program.id)], rows),
    'To repeat a column:',
    commands(all.map(({ program }) => `run scenarios ${typed(program)}`)),
    '### Why tests fail',
    failureLines(all, known).join('\n'),
    '### Why tests are skipped',
    'A test is skipped if it needs what a library or its adapter cannot do. It counts for one reason only.',
    skipTable(all),
  ];
}

/** For each known finding, the programs and files that it fails. */
function failureLines(all: readonly Measured[], known: readonly Listed[]): string[] {
  const failures = all.flatMap(({ program, tests }) =>
    tests.flatMap(({ file, known: reasons }) =>
      reasons.map((reason) => ({ id: program.id, file, reason })),
    ),
  );
  return distinct(failures.map(({ reason }) => reason)).map((reason) => {
    const here = failures.filter((failure) => failure.reason === reason);
    const files = distinct(here.map(({ file }) => `\`${file}\``));
    const more = files.length > FILES_MAX ? ` and ${files.length - FILES_MAX} more` : '';
    const ids = distinct(here.map(({ id }) => id)).join(', ');
    return `- **${ids}**: ${linked(reason, known)} (${files.slice(0, FILES_MAX).join(', ')}${more})`;
  });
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

function campaignSections(all: readonly Measured[], known: readonly Listed[]): string[] {
  const rows = all.map(({ program, campaign }) => {
    const { runs, failed, accepted, skipped, bugs, knownFindings } = campaign;
    const found = [
      ...knownFindings.seen.map((one) => `${linked(one.reason, known)} (${grouped(one.runs)})`),
      ...bugs.map(
        ({ runs, smallest }) =>
          `${smallest.property}, not traced yet (${grouped(runs)}, \`${smallest.ticket}\`)`,
      ),
    ];
    return [
      program.id,
      grouped(runs - skipped),
      grouped(failed + accepted),
      found.join('<br>') || 'nothing',
    ];
  });
  const gaps = all.map(
    ({ campaign }) =>
      new Map(
        campaign.gaps
          .filter(({ kind }) => kind !== 'skipped')
          .map(({ kind, text, runs }) => [`${kind}: ${text}`, runs]),
      ),
  );
  return [
    '## Random runs',
    'Each campaign has the default profile and seed 1. A run goes on past a known rule or expectation, and is assigned to a cause by [its rule and facts](known-findings.md#what-matches). We did not trace each run, so some may have another cause. Findings without a cause may be the fault of the adapter or of Whitewater.',
    table(['', 'runs', 'ended by a finding', 'found (in how many runs)'], rows),
    'To repeat a row:',
    commands(all.map(({ program, campaign: { runs } }) => `fuzz --runs ${runs} ${typed(program)}`)),
    'In how many of these runs a check was excused or left out:',
    table(
      ['', ...all.map(({ program }) => program.id)],
      distinct(gaps.flatMap((here) => [...here.keys()]))
        .sort()
        .map((text) => [text, ...gaps.map((here) => grouped(here.get(text) ?? 0))]),
    ),
  ];
}

/** The end of the page, which follows from the lists alone. Entries with the same title share a section. */
export function findingsText(known: readonly Listed[]): string {
  return [
    '## Findings',
    'To watch a finding on [the page](page.md), type `view` instead of `run`, without `--trace`.',
    ...distinct(known.map(({ title }) => title)).flatMap((title) => {
      const same = known.filter((entry) => entry.title === title);
      const said = (field: 'reason' | 'upstream' | 'certainty'): string =>
        distinct(same.map((entry) => entry[field])).join(' ');
      const broken = same.flatMap(({ cases }) =>
        cases.flatMap(({ property, rule }) => {
          const found = findProperty(property);
          return found === undefined ? [] : { name: found.name, level: levelOf(found.id, rule) };
        }),
      );
      return [
        `### ${title}`,
        [
          `- **In**: ${distinct(same.map(({ program }) => program.library)).join(', ')}`,
          `- **Breaks**: ${distinct(broken.map(({ name, level }) => `${name} (${level})`)).join(', ') || 'a test (expectation)'}`,
          `- **Cause**: ${said('reason')}`,
          `- **Known**: ${said('upstream') || 'we know of no issue'}`,
          `- **How sure we are**: ${said('certainty') || 'seen only in Whitewater'}`,
        ].join('\n'),
        commands([commandOf(same[0])]),
      ];
    }),
  ].join('\n\n');
}

/** A title as a link to its section, and any other reason as it is. */
function linked(reason: string, known: readonly Listed[]): string {
  return known.some(({ title }) => title === reason) ? `[${reason}](#${anchorOf(reason)})` : reason;
}

function distinct(texts: readonly (string | undefined)[]): string[] {
  return [...new Set(texts.filter((text) => text !== undefined))];
}

export function summaryOf({ id }: Program, tests: readonly Tested[]): string {
  const skipped = tests.filter(({ verdict }) => verdict === 'skipped').length;
  return `${id}: ${counted(tests.length, 'test')}, ${tests.filter(isFailed).length} failed, ${skipped} skipped`;
}

function folderOf({ file }: Tested): string {
  return file.split('/')[1] ?? '';
}

function anchorOf(title: string): string {
  return title
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .replaceAll(' ', '-');
}

function typed(program: Program): string {
  return optionsOf(program).map(quoted).join(' ');
}

function commands(lines: readonly string[]): string {
  return ['```console', ...lines.map((line) => `$ npx whitewater ${line}`), '```'].join('\n');
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  return [line(head), line(head.map(() => '---')), ...rows.map(line)].join('\n');
}
