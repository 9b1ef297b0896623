// The sections of the HTML overview with the caveats of a result: warnings, known bugs, the status
// of each rule, and what was not checked.

import { findRule, type RuleCoverage } from '../../../sim/index.ts';
import { counted } from '../../../sim/view/index.ts';
import { type ResultCaveats, caveatLines, GAP_LABELS, nextStepLine } from '../report/account.ts';
import { tooFrequentBugBlocks, staleCasesIn } from '../report/known-lines.ts';
import { command, type Markup, markup, type MarkupPart, prose, type Section } from './markup.ts';
import type { Overview } from './model.ts';

/** The most warnings about scenario lines that are listed. */
const WARNINGS_MAX = 200;

const RULE_GROUPS = {
  off: 'not checked in any run',
  waived: 'on, but did not apply in some runs',
  checked: 'on in every run, and never waived',
};

export function warningSection({ account: { ruleWarnings = [] }, warnings }: Overview): Section {
  const rest = warnings.length - WARNINGS_MAX;
  const rows = [
    ...ruleWarnings.map(({ rule, guardsSafety, runs, message, command: line, onlyWarns }) =>
      pair(
        [
          markup`<code>${rule}</code>`,
          tag(counted(runs, 'run')),
          guardsSafety && tag('guards safety', 'known'),
        ],
        markup`<p>${message}</p><small>${onlyWarns ? 'To see it' : 'To make it fail'}</small>${command(line)}`,
      ),
    ),
    ...warnings.slice(0, WARNINGS_MAX).map((text) => markup`<li><p>${prose(text)}</p></li>`),
    rest > 0 && markup`<li><p>… and ${counted(rest, 'more warning')}</p></li>`,
  ];
  return { title: 'Warnings', count: ruleWarnings.length + warnings.length, body: card(rows) };
}

export function knownSection({ knownFindings: known }: ResultCaveats): Section {
  const seen = known?.seen.toSorted((one, other) => other.runs - one.runs) ?? [];
  const stale = known ? staleCasesIn(known) : [];
  const others = caveatLines({ gaps: [], knownFindings: known && { ...known, seen: [] } });
  const rows = [
    ...seen.map(({ runs, reason }) => pair(tag(counted(runs, 'run'), 'known'), prose(reason))),
    ...tooFrequentBugBlocks(known).map((lines) => markup`<li><pre>${lines.join('\n')}</pre></li>`),
    ...others.map((text) => markup`<li><p>${prose(text)}</p></li>`),
  ];
  return {
    title: 'Known bugs',
    count:
      seen.length + stale.length + (known?.fixed?.length ?? 0) + (known?.undecided?.length ?? 0),
    body: [markup`<p>From <code>${known?.file}</code>.</p>`, card(rows, 'narrow')],
  };
}

export function gapSection({ gaps, nextStep }: ResultCaveats): Section {
  const rows = gaps.map(({ kind, runs, text }) =>
    pair(markup`<small>${GAP_LABELS[kind]} in ${counted(runs, 'run')}</small>`, prose(text)),
  );
  const next = nextStep && markup`<li><p>${prose(nextStepLine(nextStep))}</p></li>`;
  return { title: 'Not checked', count: rows.length + (next ? 1 : 0), body: card([...rows, next]) };
}

export function ruleSection(overview: Overview): Section {
  const { rules } = overview.account;
  if (rules === undefined) {
    const why = 'Some of these runs were made by an older Whitewater, which did not count waivers.';
    return { title: 'Rules', body: markup`<p>${why}</p>` };
  }
  const body = Object.entries(RULE_GROUPS).map(([status, meaning]) => {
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
    return markup`<p class="why">Waived in ${counted(runs, 'run')}: ${prose(why)}${given}</p>`;
  });
  const name = [
    markup`<code>${rule}</code>`,
    bugs.some((bug) => bug.rule === rule) && tag('violated', 'failed'),
    account.ruleWarnings?.some((one) => one.rule === rule) && tag('warned', 'known'),
  ];
  const off = reason && markup`<p class="why">Off: ${prose(reason)}</p>`;
  return pair(name, [markup`<p>${prose(findRule(rule)?.says ?? '')}</p>`, off, reasons]);
}

function card(rows: MarkupPart, look = ''): Markup {
  return markup`<ul class="card pairs ${look}">${rows}</ul>`;
}

function pair(name: MarkupPart, text: MarkupPart): Markup {
  return markup`<li><div class="tags">${name}</div><div>${text}</div></li>`;
}

function tag(text: string, look = ''): Markup {
  return markup`<span class="tag ${look}">${text}</span>`;
}
