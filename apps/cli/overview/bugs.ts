// Renders the HTML overview's card for each bug: what happened, its scenario, and what to type
// next.

import { counted } from '../../../sim/view/index.ts';
import { type CommonCause, headlineOf, remediesOf } from '../report/common-cause.ts';
import { relativeUrlOf, command, type Markup, markup, type MarkupPart, prose } from './markup.ts';
import type { Bug, Labelled, ScenarioLine } from './model.ts';
import { isComment } from './outcome.ts';

/**
 * If the overview has more bug cards than this, only the first card starts expanded, so that the
 * headlines read as a list.
 */
const EXPANDED_CARDS_MAX = 3;
/**
 * The number of lines of a scenario that a bug's card shows. Later lines are shown only if they are
 * marked, such as the line that failed.
 */
const LINES_MAX = 60;

/** The HTML id of a bug's card, from the bug's offset in the list. */
export function bugId(place: number): string {
  return `bug-${place + 1}`;
}

export function bugCards(bugs: readonly Bug[]): MarkupPart {
  return bugs.map((bug, place) => {
    const { title, subtitle, count, tags, story, steps, facts, commands, page } = bug;
    const viewer =
      page && markup`<a class="open" href="${relativeUrlOf(page)}">Open in the viewer</a>`;
    const isOpen = place === 0 || bugs.length <= EXPANDED_CARDS_MAX;
    const more = markup`<details><summary>More</summary>${labelled(facts)}</details>`;
    return markup`
      <details class="card bug" id="${bugId(place)}"${isOpen && ' open'}>
        <summary>
          <span class="number">${place + 1}</span><h3>${prose(title)}${subtitle && markup`<small>${subtitle}</small>`}</h3>
          <span class="tags">
            <span class="tag failed">${count}</span>
            ${tags.map((tag) => markup`<span class="tag">${tag}</span>`)}
          </span>
        </summary>
        <div class="columns">
          <div>
            ${story.map((sentence) => markup`<p>${prose(sentence)}</p>`)}
            ${labelled(steps)}${facts.length > 0 && more}${viewer}
          </div>
          <div>
            ${bug.scenario.length > 0 && scenario(bug)}${bug.shrunk && scenario(bug.shrunk)}
            ${commands.map(([label, line]) => [markup`<small>${label}</small>`, command(line)])}
          </div>
        </div>
      </details>`;
  });
}

/** The card for a common cause of many failures, with its remedies. */
export function causeCard(cause: CommonCause): Markup {
  const seen = cause.declarations?.map(({ name, seen: text }) => markup`<p>${name}: ${text}</p>`);
  const remedies = remediesOf(cause).map(([advice, line]) => [
    markup`<p>${prose(advice)}</p>`,
    line !== '' && command(line),
  ]);
  return markup`
    <details class="card advice">
      <summary><h3>${prose(headlineOf(cause))}</h3><small>what to try</small></summary>
      <div>${seen}<p>The smallest case is ${cause.smallest.place}.</p>${remedies}</div>
    </details>`;
}

function labelled(pairs: readonly Labelled[]): MarkupPart {
  const rows = pairs.map(([label, text]) => {
    const lines = text.split('\n').map((line) => markup`<div>${line.replaceAll('\t', '  ')}</div>`);
    return markup`<dt>${label}</dt><dd>${lines}</dd>`;
  });
  return rows.length > 0 && markup`<dl>${rows}</dl>`;
}

function scenario({ caption, scenario: all }: Pick<Bug, 'caption' | 'scenario'>): Markup {
  const lines = all.filter(({ mark, isFailing }, at) => at < LINES_MAX || isFailing || mark);
  const rest = all.length - lines.length;
  return markup`
    <figure class="scenario">
      <figcaption>${caption}${rest > 0 && `, without ${counted(rest, 'line')}`}</figcaption>
      <ol>${lines.map(scenarioLine)}</ol>
    </figure>`;
}

function scenarioLine(line: ScenarioLine): Markup {
  const { number, text, mark, isFailing = false } = line;
  const note = mark ?? (isFailing ? 'fails here' : undefined);
  return markup`
    <li value="${number}"${note && markup` class="${isFailing ? 'failed' : 'cause'}"`}>
      <code${isComment(line) && markup` class="comment"`}>${text.replaceAll('\t', '  ')}</code>
      ${note && markup`<em>${note}</em>`}
    </li>`;
}
