// The sections of the HTML overview with the caveats of a result: warnings, known bugs, the status
// of each rule, and what was not checked.

import { findRule, type RuleCoverage } from '../../../../sim/index.ts';
import { counted } from '../../../../sim/view/index.ts';
import {
  type ResultCaveats,
  caveatLines,
  NOT_CHECKED_LABELS,
  adapterNextStepLine,
} from '../report/account.ts';
import { tooFrequentBugBlocks, staleCasesIn } from '../report/known-lines.ts';
import {
  renderCopyableCommand,
  type Markup,
  markup,
  type MarkupPart,
  renderWithInlineCode,
  type OverviewSection,
} from './markup.ts';
import type { Overview } from './model.ts';

/** The most warnings about scenario lines that are listed. */
const LISTED_WARNINGS_MAX = 200;

const RULE_STATUS_DESCRIPTIONS = {
  off: 'not checked in any run',
  waived: 'on, but did not apply in some runs',
  checked: 'on in every run, and never waived',
};

export function warningSection({
  account: { ruleWarnings = [] },
  warnings,
}: Overview): OverviewSection {
  const rest = warnings.length - LISTED_WARNINGS_MAX;
  const rows = [
    ...ruleWarnings.map(({ rule, guardsSafety, runs, message, command: line, onlyWarns }) =>
      renderLabelledRow(
        [
          markup`<code>${rule}</code>`,
          renderBadge(counted(runs, 'run')),
          guardsSafety && renderBadge('guards safety', 'known'),
        ],
        markup`<p>${message}</p><small>${onlyWarns ? 'To see it' : 'To make it fail'}</small>${renderCopyableCommand(line)}`,
      ),
    ),
    ...warnings
      .slice(0, LISTED_WARNINGS_MAX)
      .map((text) => markup`<li><p>${renderWithInlineCode(text)}</p></li>`),
    rest > 0 && markup`<li><p>… and ${counted(rest, 'more warning')}</p></li>`,
  ];
  return {
    title: 'Warnings',
    count: ruleWarnings.length + warnings.length,
    body: renderListCard(rows),
  };
}

export function knownBugsSection({ knownFindings: known }: ResultCaveats): OverviewSection {
  const seen = known?.seen.toSorted((one, other) => other.runs - one.runs) ?? [];
  const stale = known ? staleCasesIn(known) : [];
  const others = caveatLines({ gaps: [], knownFindings: known && { ...known, seen: [] } });
  const rows = [
    ...seen.map(({ runs, reason }) =>
      renderLabelledRow(renderBadge(counted(runs, 'run'), 'known'), renderWithInlineCode(reason)),
    ),
    ...tooFrequentBugBlocks(known).map((lines) => markup`<li><pre>${lines.join('\n')}</pre></li>`),
    ...others.map((text) => markup`<li><p>${renderWithInlineCode(text)}</p></li>`),
  ];
  return {
    title: 'Known bugs',
    count:
      seen.length + stale.length + (known?.fixed?.length ?? 0) + (known?.undecided?.length ?? 0),
    body: [markup`<p>From <code>${known?.file}</code>.</p>`, renderListCard(rows, 'narrow')],
  };
}

export function notCheckedSection({ gaps, nextStep }: ResultCaveats): OverviewSection {
  const rows = gaps.map(({ kind, runs, text }) =>
    renderLabelledRow(
      markup`<small>${NOT_CHECKED_LABELS[kind]} in ${counted(runs, 'run')}</small>`,
      renderWithInlineCode(text),
    ),
  );
  const next =
    nextStep && markup`<li><p>${renderWithInlineCode(adapterNextStepLine(nextStep))}</p></li>`;
  return {
    title: 'Not checked',
    count: rows.length + (next ? 1 : 0),
    body: renderListCard([...rows, next]),
  };
}

export function ruleSection(overview: Overview): OverviewSection {
  const { rules } = overview.account;
  if (rules === undefined) {
    const why = 'Some of these runs were made by an older Whitewater, which did not count waivers.';
    return { title: 'Rules', body: markup`<p>${why}</p>` };
  }
  const body = Object.entries(RULE_STATUS_DESCRIPTIONS).map(([status, meaning]) => {
    const rows = rules
      .filter((rule) => rule.status === status)
      .map((rule) => ruleRow(rule, overview));
    return (
      rows.length > 0 &&
      markup`
        <details class="card" id="rules-${status}">
          <summary><h3>${rows.length} ${status}</h3><small>${meaning}</small></summary>
          <ul class="pairs">${rows}</ul>
        </details>`
    );
  });
  return { title: 'Rules', count: rules.length, body };
}

function ruleRow(
  { rule, reason, waivers = [] }: RuleCoverage,
  { account, bugs }: Overview,
): Markup {
  const own = account.waivers?.find((one) => one.rule === rule && one.reason !== undefined);
  const reasons = waivers.map(({ waiver, runs, reason: why }) => {
    const given = waiver === 'by-adapter' && own !== undefined && `: ${own.reason ?? ''}`;
    return markup`<p class="why">Waived in ${counted(runs, 'run')}: ${renderWithInlineCode(why)}${given}</p>`;
  });
  const name = [
    markup`<code>${rule}</code>`,
    bugs.some((bug) => bug.rule === rule) && renderBadge('violated', 'failed'),
    account.ruleWarnings?.some((one) => one.rule === rule) && renderBadge('warned', 'known'),
  ];
  const off = reason && markup`<p class="why">Off: ${renderWithInlineCode(reason)}</p>`;
  return renderLabelledRow(name, [
    markup`<p>${renderWithInlineCode(findRule(rule)?.says ?? '')}</p>`,
    off,
    reasons,
  ]);
}

function renderListCard(rows: MarkupPart, look = ''): Markup {
  return markup`<ul class="card pairs ${look}">${rows}</ul>`;
}

function renderLabelledRow(name: MarkupPart, text: MarkupPart): Markup {
  return markup`<li><div class="tags">${name}</div><div>${text}</div></li>`;
}

function renderBadge(text: string, look = ''): Markup {
  return markup`<span class="tag ${look}">${text}</span>`;
}
