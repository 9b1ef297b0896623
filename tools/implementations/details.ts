// `adapters/NAME/BUGS.md` as text: the findings and the figures of one library.

import { basename, posix } from 'node:path';
import { grouped } from '../../sim/view/index.ts';
import { FIXES, fixFiles, loadFix } from '../detection/known-bugs/fix.ts';
import { type Finding, findingsOf, KINDS } from './findings.ts';
import { optionsOf } from './known.ts';
import { FINDERS } from './labels/index.ts';
import { commands, distinct, table } from './markdown.ts';
import { measuredOf } from './measure.ts';
import type { Program } from './programs.ts';

export function detailsText(programs: readonly Program[]): string {
  const [{ library, isServer }] = programs;
  const findings = findingsOf(programs);
  return [
    `# Bugs found in ${library}`,
    '<!-- Written by `npm run implementations`. -->',
    `An AI model traced the causes and classified the findings, and we have reported nothing upstream.
[Bugs found](../../docs/bugs-found.md) explains what counts as a defect, the classes, and how to set up the commands below. The figures beside each version
say how often the finding came up in [a fuzz session](#what-was-tested).`,
    ...(findings.length === 0 ? ['The list is empty.'] : []),
    ...KINDS.flatMap((kind) => {
      const some = findings.filter((finding) => finding.kind === kind);
      const heading = isServer && kind === 'other defects' ? 'other findings' : kind;
      return some.length === 0 ? [] : [`## ${capitalized(heading)}`, ...some.flatMap(section)];
    }),
    ...figures(programs),
  ].join('\n\n');
}

function section({ title, entries, shown }: Finding): string[] {
  const [{ program, exempt, report, found }] = entries;
  const said = (field: 'reason' | 'upstream' | 'certainty'): string =>
    distinct(entries.map((entry) => entry[field])).join(' ');
  const seen = entries.map(({ program: one }) => {
    const { fuzz } = measuredOf(one);
    if (fuzz === undefined) return one.version;
    return `${one.version} (${grouped(fuzz.found[title] ?? 0)} of ${grouped(fuzz.runs)} runs)`;
  });
  const scenario = `[${basename(shown.file)}](${posix.relative(program.folder, shown.file)})`;
  const fix = fixOf(program, title);
  const facts = [
    ['Versions', seen.join(', ')],
    ['Found by', FINDERS[found]],
    exempt && ['Not counted', exempt[1]],
    report && [
      'Report',
      `[${report}](reports/${report}/README.md), with a test on the ${nounOf(program)} alone`,
    ],
    fix && [
      'Fix',
      `[${basename(fix)}](${posix.relative(program.folder, fix)}), written by an AI model`,
    ],
    ['Upstream', said('upstream') || 'We know of no report.'],
    ['Evidence', said('certainty')],
    ['Scenario', scenario],
  ];
  return [
    `### ${title}`,
    said('reason'),
    facts.flatMap((fact) => (fact ? `- **${fact[0]}:** ${fact[1]}` : [])).join('\n'),
    commands(['run', shown.target, ...shown.options]),
  ];
}

/** The file of our fix for a finding, if it has one. */
function fixOf({ folder }: Program, title: string): string | undefined {
  const fix = fixFiles('.')
    .map(loadFix)
    .find(({ library, bug, isHalf }) => library === basename(folder) && bug === title && !isHalf);
  return fix && `${FIXES}/${fix.id}.json`;
}

function nounOf({ isServer }: Program): string {
  return isServer ? 'server' : 'library';
}

function capitalized(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

function figures(programs: readonly Program[]): string[] {
  const [first] = programs;
  const rows = programs.map((program) => {
    const { suite, fuzz } = measuredOf(program);
    const counts = [suite?.ran, suite?.known, suite?.skipped, fuzz?.runs, fuzz?.ended];
    return [
      program.version,
      ...counts.map((count) => (count === undefined ? '–' : grouped(count))),
      fuzz?.seed ?? '–',
    ];
  });
  const { seed = '1' } = measuredOf(first).fuzz ?? {};
  if (rows.every((row) => row.slice(1).every((cell) => cell === '–')))
    return ['## What was tested', "[The adapter's README](README.md) says what has run."];
  return [
    '## What was tested',
    table(
      ['version', 'suite tests', 'known to fail', 'skipped', 'runs', 'known to fail', 'seed'],
      rows,
    ),
    commands(['suite', ...optionsOf(first)], ['fuzz', '--seed', seed, ...optionsOf(first)]),
    `No other test or run failed. A test is skipped if it needs a feature that the ${nounOf(first)} or its adapter lacks.
A run counts for a finding if it matches the finding's entry in the list. We did not trace every run, so some may have another cause.
An entry accepts only the circumstances of its scenarios, so a longer fuzz session can report a listed defect as new.`,
    first.lacksWideSession
      ? "[The adapter's README](README.md) says which runs were traced."
      : 'The list was also built from what `fuzz --runs 10000 --seed wide` found in the newest version. We traced the smallest run of each group of failures.',
  ];
}
