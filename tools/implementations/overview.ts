// `docs/bugs-found.md` as text.

import { byAdapter, type Finding, findingsOf, type Kind, KINDS } from './findings.ts';
import { optionsOf } from './known.ts';
import { EXEMPTIONS, IMPACTS } from './labels.ts';
import { commands, distinct, linked, table } from './markdown.ts';
import type { Program } from './programs.ts';

const CLASSES = `A row counts each finding once, by the worst result that a scenario shows. Versions share defects, so the rows add up to more than the total.
The two rows of etcd raft 3.7.0 are alike because tests and random runs can turn on asynchronous writes themselves. The classes are model-labelled:

- **Lost write or divergence, stale read, crash and stall** are user-visible. A stall is a connected majority that elects
  no leader or commits no write, or a follower that never catches up.
- **Other defects** violate an invariant or cause a needless election or wait, but we have no scenario in which they do more.
- **By design** means that the library's documentation allows the behaviour, or that it is a limit of the library's variant of Raft.
- **Needs an unusual host** means that it takes a call, setting, transport or disk that an ordinary deployment does not have.

The table is not a ranking. A library with more features runs more tests, and we have searched some libraries for longer than
others. Most of them run in production, inside servers that avoid some of these conditions. raft-rs and @coaty/consensus.raft
are ports of etcd's raft, and share several of its defects.`;

export function overviewText(programs: readonly Program[]): string {
  const findings = findingsOf(programs);
  const [worst] = findings;
  const reported = findings.filter(reportOf);
  const reports = distinct(reported.map(reportOf));
  const unreported = findings.filter((one) => one.kind === IMPACTS[0] && !reportOf(one));
  const count = (kinds: readonly Kind[]): number =>
    findings.filter(({ kind }) => kinds.includes(kind)).length;
  return [
    '# Bugs found',
    '<!-- Written by `npm run implementations`. -->',
    `Whitewater has found ${findings.length - count(EXEMPTIONS)} distinct defects in ${byAdapter(programs).length} unmodified Raft libraries, and ${count(IMPACTS)} of them are user-visible.
Some were already known upstream, or are fixed in later versions. Not counted as defects are ${count([EXEMPTIONS[0]])} findings that are by design, and
${count([EXEMPTIONS[1]])} that need an unusual host.`,
    `An AI model traced the causes, and we have reported nothing upstream. Each library's name links to its findings, with
the cause, the conditions, any upstream issue, the evidence and a command for each.`,
    table(['library', 'version', ...KINDS], programs.map(counts)),
    CLASSES,
    '## The worst defects',
    `For the worst defects in the newest versions, we have written ${reports.length} reports for the maintainers. Each has a test that uses the library alone and fails
while the bug exists, and a fix that we have tried.`,
    table(['library', 'defect', 'result', 'report'], reported.map(reportRow)),
    'These defects also lose a write or make replicas diverge, and have no report:',
    unreported.map(listItem).join('\n'),
    '## Reproduce a finding',
    `In a clone of this repository, run \`npm ci\` and then \`npm run adapters\`, which builds the adapters and needs Go, Rust, Java, Python and C.
Type \`node bin/whitewater.js\` for \`whitewater\`. This command shows the ${worst.kind} in ${worst.entries[0].program.library}:`,
    commands(['run', worst.shown.target, ...worst.shown.options]),
    `With \`--fail-on outcome\`, a run continues past invariant violations, which become warnings, and ends at the failure that a user would see.
Type \`view\` instead of \`run\` to step through the run in [the viewer](debugging.md#the-viewer). Every scenario passes on the built-in Raft, so drop \`--adapter\` to see the correct behaviour.`,
    'To search for new bugs, give the library its list of [known bugs](ci.md#known-bugs). The lists are probably incomplete, so a long fuzz session may find more:',
    commands(['suite', ...optionsOf(programs[0])], ['fuzz', ...optionsOf(programs[0])]),
    '`adapters/reports.sh` runs the tests of the reports. `npm run implementations -- --check` checks that the command of every user-visible finding still ends at its failure.',
  ].join('\n\n');
}

function counts(program: Program): string[] {
  const kinds = findingsOf([program]).map(({ kind }) => kind);
  return [
    `[${program.library}](../${program.folder}/BUGS.md)`,
    program.version,
    ...KINDS.map((kind) => String(kinds.filter((one) => one === kind).length)),
  ];
}

function reportOf({ entries: [{ program, report }] }: Finding): string | undefined {
  return report && `${program.folder}/reports/${report}/README.md`;
}

function reportRow(finding: Finding): string[] {
  const [{ program, report = '' }] = finding.entries;
  return [
    program.library,
    detailsLink(finding),
    finding.kind,
    `[${report}](../${reportOf(finding) ?? ''})`,
  ];
}

function listItem(finding: Finding): string {
  const programs = finding.entries.map(({ program }) => program);
  const versions = new Intl.ListFormat('en-GB').format(programs.map(({ version }) => version));
  return `- ${programs[0].library} ${versions}: ${detailsLink(finding)}`;
}

function detailsLink({ title, entries: [{ program }] }: Finding): string {
  return linked(title, `../${program.folder}/BUGS.md`);
}
