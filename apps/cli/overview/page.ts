// Renders the overview as one HTML file. It needs no network, and uses its script only for the
// filter and the buttons.

import { createHash } from 'node:crypto';
import { grouped } from '../../../sim/view/index.ts';
import type { Host } from '../../system/host.ts';
import { type OtherOverview, writeOverviewFile } from '../../system/page/overview-file.ts';
import { packageVersion } from '../../system/version.ts';
import { gapSection, knownSection, ruleSection, warningSection } from './account.ts';
import { bugCards, causeCard } from './bugs.ts';
import { discoveryPlots } from './growth.ts';
import {
  relativeUrlOf,
  command,
  type Markup,
  markup,
  type MarkupPart,
  prose,
  type Section,
} from './markup.ts';
import type { Overview } from './model.ts';
import { SCRIPT } from './script.ts';
import { STYLE } from './style.ts';
import { countBar, testList } from './tests.ts';

/** The most problems that are listed above the sections. */
const PROBLEMS_MAX = 20;

/**
 * Writes the overview into the `--html` folder. Returns its path, or undefined if no file name is
 * free. Throws a `UsageError` if it cannot be written.
 */
export function writeOverview(overview: Overview, pages: string, host: Host): string | undefined {
  const time = `${new Date().toISOString().slice(0, 16).replace('T', ' ')} UTC`;
  const { kind, title, isPassed } = overview;
  return writeOverviewFile({ kind, title, isPassed, time }, pages, host, (neighbours) =>
    overviewHtml(overview, time, neighbours),
  );
}

function overviewHtml(
  overview: Overview,
  time: string,
  neighbours: readonly OtherOverview[],
): string {
  const { kind, title, isPassed, facts, counts } = overview;
  const sections = sectionsOf(overview);
  const script = `'sha256-${createHash('sha256').update(SCRIPT).digest('base64')}'`;
  const policy = `default-src 'none'; script-src ${script}; style-src 'unsafe-inline'; img-src data:`;
  const links = sections.map(
    (one) => markup`<a href="#${idOf(one)}">${one.title}${countOf(one)}</a>`,
  );
  return markup`
    <html lang="en">
    <head>
      <meta charset="utf-8">
      <meta http-equiv="Content-Security-Policy" content="${policy}">
      <meta name="viewport" content="width=device-width, initial-scale=1">
      <title>${title} · Whitewater</title>
      <link rel="icon" href="data:,">
      <style>${{ html: STYLE }}</style>
    </head>
    <body>
      <header>
        <small>Whitewater ${packageVersion()} · ${kind} · ${time}</small>
        <h1 class="${isPassed ? 'passed' : 'failed'}">${title}</h1>
        <p>${facts.join(' · ')}</p>
        ${counts.length > 0 && countBar(counts)}${command(overview.command)}
        ${problemList(overview)}${earlierOverviewLinks(neighbours)}
      </header>
      <nav><div>${links}</div></nav>
      <main>${sections.map(section)}</main>
      <script>${{ html: SCRIPT }}</script>
    </body>
    </html>`.html;
}

/** The sections of the overview in order, without the empty ones. */
function sectionsOf(overview: Overview): Section[] {
  const { kind, bugs, tests, growth, account } = overview;
  const isFuzz = kind === 'fuzz';
  const cause = account.commonCause && causeCard(account.commonCause);
  const plots = growth && { title: 'Progress', body: discoveryPlots(growth, bugs) };
  return [
    ...(plots === undefined ? [] : [plots]),
    { title: isFuzz ? 'Bugs' : 'Failures', count: bugs.length, body: [cause, bugCards(bugs)] },
    warningSection(overview),
    {
      title: isFuzz ? 'Saved scenarios' : 'Tests',
      count: tests.length,
      body: [bugs.length === 0 && cause, testList(tests)],
    },
    knownSection(account),
    ruleSection(overview),
    gapSection(account),
  ].filter(({ count }: Section) => count !== 0);
}

function section(one: Section): Markup {
  return markup`<section id="${idOf(one)}"><h2>${one.title}${countOf(one)}</h2>${one.body}</section>`;
}

function idOf({ title }: Section): string {
  return title.toLowerCase().replace(' ', '-');
}

function countOf({ count }: Section): MarkupPart {
  return count !== undefined && markup` <small>${grouped(count)}</small>`;
}

function problemList({ problems }: Overview): MarkupPart {
  const rest = problems.length - PROBLEMS_MAX;
  const lines = [
    ...problems.slice(0, PROBLEMS_MAX),
    ...(rest > 0 ? [`… and ${grouped(rest)} more`] : []),
  ].map((line) => markup`<li>${prose(line)}</li>`);
  return lines.length > 0 && markup`<ul class="problems failed">${lines}</ul>`;
}

/**
 * Renders links to the earlier overviews in the `--html` folder. `writeOverviewFile` removes this
 * `<aside>` when a newer overview makes it move this file.
 */
function earlierOverviewLinks(neighbours: readonly OtherOverview[]): MarkupPart {
  const links = neighbours.map(
    ({ file, kind, title, isPassed, time }) => markup`
      <p class="${isPassed ? 'passed' : 'failed'}">
        <a href="${relativeUrlOf(file)}">${kind}: ${title}</a> <small>${time}</small>
      </p>`,
  );
  return links.length > 0 && markup`<aside><small>Earlier in this folder</small>${links}</aside>`;
}
