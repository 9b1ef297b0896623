// The defects on the page. Entries with the same title share a section.

import { basename } from 'node:path';
import { grouped } from '../../sim/view/index.ts';
import { brokenBy, commandOf, LEVELS, type Listed, scenarioOf, worstLevel } from './known.ts';
import { commands, distinct, linked, table } from './markdown.ts';
import { measuredOf } from './measure.ts';

export function defectsText(known: readonly Listed[]): string {
  const defects = distinct(known.map(({ title }) => title))
    .map((title) => {
      const entries = known.filter((entry) => entry.title === title);
      return { title, entries, level: worstLevel(entries) };
    })
    .sort((one, other) => LEVELS.indexOf(one.level) - LEVELS.indexOf(other.level));
  return [
    '## Defects',
    table(
      ['defect', 'level', 'in'],
      defects.map(({ title, level, entries }) => [
        linked(title),
        level,
        entries.map(({ program }) => program.id).join(', '),
      ]),
    ),
    'To watch a defect on [the page](page.md), type `view` instead of `run`, without `--trace`.',
    ...defects.flatMap(({ title, entries }) => section(title, entries)),
  ].join('\n\n');
}

function section(title: string, entries: readonly Listed[]): string[] {
  const said = (field: 'reason' | 'upstream' | 'certainty'): string =>
    distinct(entries.map((entry) => entry[field])).join(' ');
  const places = entries.map(({ program }) => {
    const { fuzz } = measuredOf(program);
    return fuzz === undefined
      ? program.id
      : `${program.id} (${grouped(fuzz.found[title] ?? 0)} of ${grouped(fuzz.runs)} runs)`;
  });
  const broken = entries.flatMap(brokenBy).map(({ name, level }) => `${name} (${level})`);
  const scenario = scenarioOf(entries[0]);
  return [
    `### ${title}`,
    said('reason'),
    [
      `- **In**: ${places.join(', ')}`,
      `- **Breaks**: ${distinct(broken).join(', ')}`,
      `- **Upstream**: ${said('upstream') || 'we know of no issue'}`,
      `- **How sure we are**: ${said('certainty') || 'seen only in Whitewater'}`,
      `- **Scenario**: [${basename(scenario)}](../${scenario})`,
    ].join('\n'),
    commands([commandOf(entries[0])]),
  ];
}
