// Renders the overview as one HTML file. It needs no network, and uses its script only for the
// filter and the buttons.

import { createHash } from 'node:crypto';
import { grouped } from '../../../../sim/view/index.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import {
  type OtherCommandOverview,
  writeOverviewFile,
} from '../../../system/page/overview-file.ts';
import { packageVersion } from '../../../system/common/version.ts';
import { notCheckedSection, knownBugsSection, ruleSection, warningSection } from './account.ts';
import { bugCards, commonCauseCard } from './bugs.ts';
import { discoveryPlots } from './growth.ts';
import {
  relativeUrlOf,
  renderCopyableCommand,
  type Markup,
  markup,
  type MarkupPart,
  renderWithInlineCode,
  type OverviewSection,
} from './markup.ts';
import type { Overview } from './model.ts';
import { OVERVIEW_SCRIPT } from './script.ts';
import { serviceSection } from './service.ts';
import { OVERVIEW_CSS } from './style.ts';
import { renderStatusBar, renderTestList } from './tests.ts';

/** The most problems that are listed above the sections. */
const LISTED_PROBLEMS_MAX = 20;

/**
 * Writes the overview into the `--html` folder. Returns its path, or undefined if no file name is
 * free. Throws a `UsageError` if it cannot be written.
 */
export function writeOverview(
  overview: Overview,
  pages: string,
  host: CommandHost,
): string | undefined {
  const time = `${new Date().toISOString().slice(0, 16).replace('T', ' ')} UTC`;
  const { kind, title, isPassed } = overview;
  return writeOverviewFile({ kind, title, isPassed, time }, pages, host, (neighbours) =>
    overviewHtml(overview, time, neighbours),
  );
}

function overviewHtml(
  overview: Overview,
  time: string,
  neighbours: readonly OtherCommandOverview[],
): string {
  const { kind, title, isPassed, facts, counts } = overview;
  const sections = sectionsOf(overview);
  const script = `'sha256-${createHash('sha256').update(OVERVIEW_SCRIPT).digest('base64')}'`;
  const policy = `default-src 'none'; script-src ${script}; style-src 'unsafe-inline'; img-src data:`;
  const links = sections.map(
    (one) => markup`<a href="#${sectionAnchorId(one)}">${one.title}${renderSectionCount(one)}</a>`,
  );
  return markup`
    <html lang="en">
    <head>
      <meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="${policy}">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>${title} · Whitewater</title>
      <link rel="icon" href="data:,">
      <style>${{ html: OVERVIEW_CSS }}</style>
    </head>
    <body>
      <header>
        <small>Whitewater ${packageVersion()} · ${kind} · ${time}</small>
        <h1 class="${isPassed ? 'passed' : 'failed'}">${title}</h1>
        <p>${facts.join(' · ')}</p>
        ${counts.length > 0 && renderStatusBar(counts)}${renderCopyableCommand(overview.command)}
        ${problemList(overview)}${earlierOverviewLinks(neighbours)}
      </header>
      <nav><div>${links}</div></nav>
      <main>${sections.map(renderOverviewSection)}</main>
      <script>${{ html: OVERVIEW_SCRIPT }}</script>
    </body>
    </html>`.html;
}

/** The sections of the overview in order, without the empty ones. */
function sectionsOf(overview: Overview): OverviewSection[] {
  const { kind, bugs, tests, growth, account } = overview;
  const isFuzz = kind === 'fuzz';
  const cause = account.commonCause && commonCauseCard(account.commonCause);
  const plots = growth && { title: 'Progress', body: discoveryPlots(growth, bugs) };
  return [
    ...(plots === undefined ? [] : [plots]),
    { title: isFuzz ? 'Bugs' : 'Failures', count: bugs.length, body: [cause, bugCards(bugs)] },
    ...(overview.service === undefined ? [] : [serviceSection(overview.service)]),
    warningSection(overview),
    {
      title: isFuzz ? 'Saved scenarios' : 'Tests',
      count: tests.length,
      body: [bugs.length === 0 && cause, renderTestList(tests)],
    },
    knownBugsSection(account),
    ruleSection(overview),
    notCheckedSection(account),
  ].filter(({ count }: OverviewSection) => count !== 0);
}

function renderOverviewSection(one: OverviewSection): Markup {
  return markup`<section id="${sectionAnchorId(one)}"><h2>${one.title}${renderSectionCount(one)}</h2>${one.body}</section>`;
}

function sectionAnchorId({ title }: OverviewSection): string {
  return title.toLowerCase().replace(' ', '-');
}

function renderSectionCount({ count }: OverviewSection): MarkupPart {
  return count !== undefined && markup` <small>${grouped(count)}</small>`;
}

function problemList({ problems }: Overview): MarkupPart {
  const rest = problems.length - LISTED_PROBLEMS_MAX;
  const lines = [
    ...problems.slice(0, LISTED_PROBLEMS_MAX),
    ...(rest > 0 ? [`… and ${grouped(rest)} more`] : []),
  ].map((line) => markup`<li>${renderWithInlineCode(line)}</li>`);
  return lines.length > 0 && markup`<ul class="problems failed">${lines}</ul>`;
}

/**
 * Renders links to the earlier overviews in the `--html` folder. `writeOverviewFile` removes this
 * `<aside>` when a newer overview makes it move this file.
 */
function earlierOverviewLinks(neighbours: readonly OtherCommandOverview[]): MarkupPart {
  const links = neighbours.map(
    ({ file, kind, title, isPassed, time }) => markup`
      <p class="${isPassed ? 'passed' : 'failed'}">
        <a href="${relativeUrlOf(file)}">${kind}: ${title}</a> <small>${time}</small>
      </p>`,
  );
  return links.length > 0 && markup`<aside><small>Earlier in this folder</small>${links}</aside>`;
}
