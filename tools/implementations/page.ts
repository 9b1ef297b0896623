// `docs/bugs-found.md` as text, up to the sizes of the adapters.

import { grouped, quoted } from '../../sim/view/index.ts';
import { defectsText } from './defects.ts';
import { entriesOf, LEVELS, optionsOf, worstLevel } from './known.ts';
import { commands, distinct, table } from './markdown.ts';
import { measuredOf } from './measure.ts';
import type { Program } from './programs.ts';

/** Reasons for skipped tests that are named for each library. */
const LACKS_MAX = 3;

const INTRODUCTION = `The last three columns count the defects that the suite and random runs have shown in each unmodified
library, each at its worst [level](known-findings.md#levels). An application would notice \`harm\`, a \`rule\` is a step of
Raft's safety argument, and an \`expectation\` is what a feature promises.

This is no ranking: a library with more features runs more tests, and we have searched some for longer
than others. Most of them run in production, behind servers that avoid some of what these tests do.
Each cause is model-traced, and its section says which conditions it needs and how sure we are.`;

export function pageText(programs: readonly Program[]): string {
  const options = optionsOf(programs[0]).map(quoted).join(' ');
  return [
    '# Other implementations',
    table(['library', 'version', 'tests that ran', ...LEVELS], programs.map(overview)),
    INTRODUCTION,
    defectsText(programs.flatMap(entriesOf)),
    '## What was tested',
    'With its list of [known findings](known-findings.md), each library passes the suite and the [random runs below](#random-runs). In a clone, after `npm run adapters`:',
    commands([`suite ${options}`, `fuzz ${options}`]),
    `\`npm run implementations -- ${programs[0].id}\` runs them, and writes this page.`,
    '### The suite',
    table(
      ['', 'ended by a defect', 'skipped', 'most frequent reasons (tests)'],
      programs.flatMap(suiteRow),
    ),
    '### Random runs',
    'A run counts for a defect if [its rule and facts match](known-findings.md#what-matches). We did not trace each run, so some may have another cause. The lower rows say in how many runs a check was [excused or left out](gaps.md).',
    sessionTable(programs),
    coverageText(programs),
  ].join('\n\n');
}

function coverageText(programs: readonly Program[]): string {
  const links = programs
    .filter(({ lacksWideCampaign }) => lacksWideCampaign)
    .map(({ library, folder }) => `[${library}](../${folder}/README.md)`);
  const hasOthers = links.length > 0;
  return [
    ...(hasOthers
      ? [`For ${links.join(' and ')}, the adapter's README says which runs were traced.`]
      : []),
    `The ${hasOthers ? 'other ' : ''}lists also cover what \`fuzz --runs 10000 --seed wide\` found in the newest version of each library.`,
    'Of each group of failures, we traced the smallest run. A longer campaign may well find a known defect in new circumstances, or a new one.',
  ].join(' ');
}

function overview(program: Program): string[] {
  const { suite } = measuredOf(program);
  const levels = entriesOf(program).flatMap((entry) =>
    entry.title === undefined ? [] : worstLevel([entry]),
  );
  return [
    program.library,
    program.version,
    suite === undefined ? '–' : `${suite.ran} of ${suite.ran + suite.skipped}`,
    ...LEVELS.map((level) => String(levels.filter((one) => one === level).length)),
  ];
}

function suiteRow(program: Program): string[][] {
  const { suite } = measuredOf(program);
  if (suite === undefined) return [];
  const lacks = Object.entries(suite.lacks)
    .sort(([, one = 0], [, other = 0]) => other - one)
    .slice(0, LACKS_MAX)
    .map(([reason, tests = 0]) => `${reason} (${tests})`);
  return [[program.id, String(suite.known), String(suite.skipped), lacks.join('<br>')]];
}

function sessionTable(programs: readonly Program[]): string {
  const all = programs.flatMap((program) => {
    const { fuzz } = measuredOf(program);
    return fuzz === undefined ? [] : { id: program.id, ...fuzz };
  });
  const codes = distinct(all.flatMap(({ gaps }) => Object.keys(gaps))).sort();
  return table(
    ['', ...all.map(({ id }) => id)],
    [
      ['`--seed`', ...all.map(({ seed }) => seed)],
      ['runs, without skipped ones', ...all.map(({ runs }) => grouped(runs))],
      ['ended by a defect', ...all.map(({ ended }) => grouped(ended))],
      ...codes.map((code) => [`\`${code}\``, ...all.map(({ gaps }) => grouped(gaps[code] ?? 0))]),
    ],
  );
}
