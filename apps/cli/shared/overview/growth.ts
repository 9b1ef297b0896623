// Plots the distinct bugs and coverage points over the runs of a fuzz session. A curve that is
// still rising shows that more runs may find more.

import { counted, grouped, shortCount } from '../../../../sim/view/index.ts';
import { bugCardId } from './bugs.ts';
import { type Markup, markup, type MarkupPart, renderWithInlineCode } from './markup.ts';
import type { BugCard, DiscoveryProgress } from './model.ts';

/** With more bugs than this, the plot of bugs over runs gets no numbered marker for each bug. */
const BUG_MARKERS_MAX = 12;

interface DiscoveryCurve {
  readonly title: string;
  readonly noun: string;
  /** For each bug or coverage point that was found: the number of runs that it took. */
  readonly finds: readonly number[];
  /**
   * The most that the curve can reach: the number of reachable coverage points. Absent for bugs.
   */
  readonly possible?: number;
}

export function discoveryPlots(growth: DiscoveryProgress, bugs: readonly BugCard[]): Markup {
  const { from, runs, points, firstReached } = growth;
  const took = (run: number | undefined): number[] => (run === undefined ? [] : [run - from + 1]);
  const finds = bugs.flatMap(({ firstRun }) => took(firstRun));
  const found = renderDiscoveryPlot({ title: 'Distinct bugs', noun: 'bug', finds }, runs, true);
  if (firstReached === undefined) {
    const advice = renderWithInlineCode(
      'Some of these runs did not record coverage points: they were made without `--html`, or by an older Whitewater.',
    );
    return markup`
      <div class="plots">
        ${found}<figure class="card plot"><h3>Coverage points</h3><p>${advice}</p></figure>
      </div>`;
  }
  const reached = {
    title: 'Coverage points',
    noun: 'coverage point',
    finds: points.flatMap(({ id }) => took(firstReached[id])),
    possible: points.length,
  };
  const missing = points
    .filter(({ id }) => firstReached[id] === undefined)
    .map(({ id, sentence }) => markup`<li><code>${id}</code><span>${sentence}</span></li>`);
  const list = markup`
    <details class="card">
      <summary><h3>${counted(missing.length, 'coverage point')} that no run reached</h3></summary>
      <ul class="pairs">${missing}</ul>
    </details>`;
  return markup`<div class="plots">${found}${renderDiscoveryPlot(reached, runs)}</div>${missing.length > 0 && list}`;
}

/**
 * Plots the number of bugs or coverage points found against the number of runs. The labels are HTML
 * outside the stretched SVG, so that they keep their size on a phone.
 */
function renderDiscoveryPlot(curve: DiscoveryCurve, runs: number, isOfBugs = false): Markup {
  const { title, finds, possible } = curve;
  const top = possible ?? Math.max(1, finds.length);
  const x = (run: number): string => ((100 * run) / runs).toFixed(2);
  const y = (count: number): string => (100 - (100 * count) / Math.max(1, top)).toFixed(2);
  const sorted = finds.map((run, place) => ({ run, place })).sort((a, b) => a.run - b.run);
  const line = `M0 100${sorted.map(({ run }, at) => `H${x(run)}V${y(at + 1)}`).join('')}H100`;
  const markers = sorted.map(({ run, place }, at) => {
    const where = `left:${x(run)}%;top:${y(at + 1)}%`;
    const hint = `Bug ${place + 1}, found after ${counted(run, 'run')}`;
    return markup`
      <a class="number" href="#${bugCardId(place)}" style="${where}" title="${hint}">${place + 1}</a>`;
  });
  const level = (count: number): Markup =>
    markup`<hr style="top:${y(count)}%"><small class="y" style="top:${y(count)}%">${count}</small>`;
  const tick = (run: number): Markup =>
    markup`<small class="x" style="left:${x(run)}%">${(runs < 100_000 ? grouped : shortCount)(run)}</small>`;
  const amount = `${grouped(finds.length)}${possible === undefined ? '' : ` of ${possible}`}`;
  return markup`
    <figure class="card plot ${isOfBugs && finds.length > 0 ? 'failed' : 'covered'}">
      <h3>${title} <b>${amount}</b></h3>
      <div class="area">
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
          <path class="fill" d="${{ html: line }}V100Z"/><path d="${{ html: line }}"/>
        </svg>
        ${renderAxisLabels(top, level)}
        ${renderAxisLabels(runs, tick)}
        ${isOfBugs && finds.length <= BUG_MARKERS_MAX && markers}
        <small class="unit">runs</small>
      </div>
      <figcaption>${trendCaptionOf(curve, runs)}</figcaption>
    </figure>`;
}

/** Renders an axis's labels: at 0, at `end`, and at up to three round numbers in between. */
function renderAxisLabels(end: number, label: (value: number) => Markup): MarkupPart {
  const power = 10 ** Math.max(0, Math.floor(Math.log10(end / 4)));
  const step = power * ([1, 2, 5].find((factor) => factor * power * 4 >= end) ?? 10);
  const between = [1, 2, 3].map((count) => count * step).filter((value) => value <= end * 0.8);
  return [0, ...between, end].map(label);
}

/** The caption of a curve: whether it is complete, flat or still rising. */
function trendCaptionOf({ noun, finds, possible }: DiscoveryCurve, runs: number): MarkupPart {
  if (finds.length === 0) return `No ${noun} in ${counted(runs, 'run')}.`;
  const last = Math.max(...finds);
  if (finds.length === possible)
    return markup`<b>Complete.</b> All were reached after ${counted(last, 'run')}.`;
  const late = finds.filter((run) => run * 2 > runs).length;
  if (late === 0)
    return markup`<b>Flat.</b> No new ${noun} in the last ${counted(runs - last, 'run')}.`;
  const text = `${late} new in the last ${counted(Math.ceil(runs / 2), 'run')}`;
  return markup`<b>Still rising.</b> ${text}, so more runs may find more.`;
}
