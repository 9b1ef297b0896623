// `docs/bugs-found.md` as text.

import { basename, dirname } from 'node:path';
import { byAdapter, type Finding, findingsOf, type Kind } from './findings.ts';
import type { Listed } from './known.ts';
import { EXEMPTIONS, FIRST_REPORTS, IMPACTS } from './labels/index.ts';
import { commands, distinct, table } from './markdown.ts';
import type { Program } from './programs.ts';

const DEFECTS = [...IMPACTS, 'other defects'] as const;

const RULE = `A finding counts as a defect if it breaks a rule of Raft or a promise of the library's manual, and can be reached through the public API
by a host that the manual allows. Some need a rare setting or timing, which their entries state. One cause counts once, even if several versions have it. So does a
defect that raft-rs or @coaty/consensus.raft has inherited from etcd's raft; the latter port has no defect of its own. KRaft has no public API, so Kafka's controller stands for the allowed host.`;

const CLASSES = `A row counts each defect by the worst result that a scenario or a test on the library alone shows. Versions and ports share defects, so the rows add up to more than the total.
The first four classes are user-visible. A stall is a connected majority that elects no leader or commits no write, or a follower that never catches up.
Other defects violate an invariant, fail a debug assertion, or cause a needless election, error or wait.

The table is not a ranking. A library with more features runs more tests, and we have searched some libraries for longer than
others. Most of them run in production, inside servers that avoid some of these conditions.`;

const SERVER_RULE = `These servers run unedited, and \`npm run adapters\` builds each only by name. Their findings are not in the counts above, and some come from the Raft library inside.
A server's finding is a defect only if its page links to a report, with a test that shows it without Whitewater. The README beside each page has the published bugs that Whitewater shows in an older release.`;

export function overviewText(libraries: readonly Program[], servers: readonly Program[]): string {
  const findings = findingsOf(libraries);
  const [worst] = findings;
  return [
    '# Bugs found',
    '<!-- Written by `npm run implementations`. -->',
    `Whitewater reproduces ${count(findings, DEFECTS)} distinct defects in ${byAdapter(libraries).length} unmodified Raft libraries, and ${count(findings, IMPACTS)} of them are user-visible.
They range from needless elections to lost writes, and some are in old versions, such as libraft 0.15.0 of 2022.
An AI model traced the causes, and all judgements are model-labelled. We have reported nothing upstream, so no maintainer has reviewed this list.`,
    ...reports(findings),
    '## What is counted',
    RULE,
    tallies(findings),
    "Each library's name links to its findings, with the cause, the conditions, any upstream report, the evidence and a command for each.",
    table(['library', 'version', ...DEFECTS, 'not counted'], libraries.map(counts)),
    CLASSES,
    '## Whole servers',
    SERVER_RULE,
    table(['server', 'version', ...IMPACTS, 'other findings', 'not counted'], servers.map(counts)),
    '## Reproduce a finding',
    `In a clone of this repository, run \`npm ci\` and then \`npm run adapters\`, which builds the adapters and needs bash, Go, Rust, Java, Python and C.
Type \`node bin/whitewater.js\` for \`whitewater\`. This command shows the ${worst.kind} in ${worst.entries[0].program.library}:`,
    commands(['run', worst.shown.target, ...worst.shown.options]),
    `With \`--fail-on outcome\`, a run continues past invariant violations, which become warnings, and ends at the failure that a user would see.
Type \`view\` instead of \`run\` to step through the run in [the viewer](debugging.md#the-viewer). Drop \`--adapter\` to see the correct behaviour on the built-in Raft, which skips the scenarios that call a library's own operations.`,
    "To search for new bugs, give the library its list of [known bugs](ci.md#known-bugs). The lists are probably incomplete, so a long fuzz session may find more. Each library's page has the commands.",
    '`adapters/reports.sh` runs the tests of the reports. `npm run implementations -- --check etcd-3.7.0` checks that the command of every user-visible finding of that library still ends at its failure.',
  ].join('\n\n');
}

function count(findings: readonly Finding[], kinds: readonly Kind[]): number {
  return findings.filter(({ kind }) => kinds.includes(kind)).length;
}

function reports(findings: readonly Finding[]): string[] {
  const all = distinct(findings.map(reportOf));
  const rows = FIRST_REPORTS.map((path) => {
    const finding = findings.find((one) => reportOf(one) === path);
    if (finding === undefined)
      throw new Error(
        `FIRST_REPORTS has ${basename(dirname(path))}, but no label names that report`,
      );
    return [finding.entries[0].program.library, `[${finding.title}](../${path})`, finding.kind];
  });
  const unreported = findings.filter((one) => reportOf(one) === undefined);
  return [
    '## The worst defects',
    `These ${rows.length} reports most deserve to be sent to the maintainers. Each has a test that uses the library alone and fails while the bug exists, and a fix that we have tried.`,
    table(['library', 'report', 'result'], rows),
    `The libraries' pages link to ${all.length - rows.length} more reports. They also have ${count(unreported, [IMPACTS[0]])} defects that lose a write or make replicas diverge, and have no report.`,
  ];
}

function tallies(findings: readonly Finding[]): string {
  const kinds: readonly Kind[] = DEFECTS;
  const defects = findings
    .filter(({ kind }) => kinds.includes(kind))
    .map(({ entries }) => entries[0]);
  const found = (...finders: readonly Listed['found'][]): number =>
    defects.filter((one) => finders.includes(one.found)).length;
  const upstream = (status: Listed['status']): number =>
    defects.filter((one) => one.status === status).length;
  const [byDesign, outOfReach, elsewhere] = EXEMPTIONS.map((kind) => count(findings, [kind]));
  return `- **Not counted** are ${byDesign} findings that are by design, ${outOfReach} that are out of such a host's reach, and ${elsewhere} whose cause is counted elsewhere.
- **Whitewater found ${found('suite', 'fuzz', 'suite or fuzz')} of the defects,** with its suite or random runs. An AI model found ${found('reading')} by reading the source or a public report.
  The other ${found('not recorded')} are in neither count, because how they were found is not recorded.
- **Others know of ${upstream('fixed') + upstream('reported')}:** ${upstream('fixed')} are fixed in a later version or a fork, and ${upstream('reported')} more have a public report. We searched stored copies of GitHub's
  issues, pull requests and commits, which are incomplete. We did not search Kafka's commits, or the Jira of Kafka and Ratis.`;
}

function counts(program: Program): string[] {
  const findings = findingsOf([program]);
  const columns = [...DEFECTS.map((kind) => [kind]), EXEMPTIONS];
  return [
    `[${program.library}](../${program.folder}/BUGS.md)`,
    program.version,
    ...columns.map((kinds) => String(count(findings, kinds))),
  ];
}

function reportOf({ entries: [{ program, report }] }: Finding): string | undefined {
  return report && `${program.folder}/reports/${report}/README.md`;
}
