// The card of each bug: what happened, its scenario, and what to type next.

import { counted } from '../../../sim/view/index.ts';
import { type CommonCause, headlineOf, remediesOf } from '../report/common-cause.ts';
import { addressOf, command, type Markup, markup, type Part, prose } from './markup.ts';
import type { Bug, Labelled, Line } from './model.ts';
import { isComment } from './outcome.ts';

/** Of more cards, only the first is open, so that their headlines read as a list. */
const OPEN_MAX = 3;
/** Of a longer scenario, only the first lines and those with a mark are shown. */
const LINES_MAX = 60;

/** The id of a bug's card, by its place in the list. */
export function bugId(place: number): string {
  return `bug-${place + 1}`;
}

export function bugCards(bugs: readonly Bug[]): Part {
  return bugs.map((bug, place) => {
    const { title, subtitle, count, tags, story, steps, facts, commands, page } = bug;
    const viewer = page && markup`<a class="open" href="${addressOf(page)}">Open in the viewer</a>`;
    const isOpen = place === 0 || bugs.length <= OPEN_MAX;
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

/** One cause behind many failures, and what to do about it. */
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

function labelled(pairs: readonly Labelled[]): Part {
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

function scenarioLine(line: Line): Markup {
  const { number, text, mark, isFailing = false } = line;
  const note = mark ?? (isFailing ? 'fails here' : undefined);
  return markup`
    <li value="${number}"${note && markup` class="${isFailing ? 'failed' : 'cause'}"`}>
      <code${isComment(line) && markup` class="comment"`}>${text.replaceAll('\t', '  ')}</code>
      ${note && markup`<em>${note}</em>`}
    </li>`;
}
