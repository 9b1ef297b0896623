// Renders the HTML overview's card for each bug: what happened, its scenario, and what to type
// next.

import { counted } from '../../../../sim/view/index.ts';
import { type CommonCause, commonCauseHeadline, remediesOf } from '../report/common-cause.ts';
import {
  relativeUrlOf,
  renderCopyableCommand,
  type Markup,
  markup,
  type MarkupPart,
  renderWithInlineCode,
} from './markup.ts';
import type { BugCard, LabelAndText, ScenarioLine } from './model.ts';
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
const CARD_SCENARIO_LINES_MAX = 60;

/** The HTML id of a bug's card, from the bug's offset in the list. */
export function bugCardId(place: number): string {
  return `bug-${place + 1}`;
}

export function bugCards(bugs: readonly BugCard[]): MarkupPart {
  return bugs.map((bug, place) => {
    const subtitle = subtitleOf(bug, bugs);
    const { title, count, tags, story, steps, facts, commands, page } = bug;
    const viewer =
      page && markup`<a class="open" href="${relativeUrlOf(page)}">Open in the viewer</a>`;
    const isOpen = place === 0 || bugs.length <= EXPANDED_CARDS_MAX;
    const more = markup`<details><summary>More</summary>${renderDefinitionList(facts)}</details>`;
    return markup`
      <details class="card bug" id="${bugCardId(place)}"${isOpen && ' open'}>
        <summary>
          <span class="number">${place + 1}</span><h3>${renderWithInlineCode(title)}${subtitle && markup`<small>${subtitle}</small>`}</h3>
          <span class="tags">
            <span class="tag failed">${count}</span>
            ${tags.map((tag) => markup`<span class="tag">${tag}</span>`)}
          </span>
        </summary>
        <div class="columns">
          <div>
            ${story.map((sentence) => markup`<p>${renderWithInlineCode(sentence)}</p>`)}
            ${renderDefinitionList(steps)}${facts.length > 0 && more}${viewer}
          </div>
          <div>
            ${bug.scenario.length > 0 && renderScenarioFigure(bug)}${bug.shrunk && renderScenarioFigure(bug.shrunk)}
            ${commands.map(([label, line]) => [markup`<small>${label}</small>`, renderCopyableCommand(line)])}
          </div>
        </div>
      </details>`;
  });
}

/** If other cards have the same heading, the first text that tells this card from them. */
function subtitleOf(bug: BugCard, bugs: readonly BugCard[]): string | undefined {
  const twins = bugs.filter(
    (other) => other !== bug && other.title === bug.title && other.subtitle === bug.subtitle,
  );
  if (twins.length === 0) return bug.subtitle;
  const isOwn = twins.every(({ story }) => story.at(0) !== bug.story.at(0));
  return [bug.subtitle, (isOwn && bug.story.at(0)) || bug.caption].filter(Boolean).join(' · ');
}

/** The card for a common cause of many failures, with its remedies. */
export function commonCauseCard(cause: CommonCause): Markup {
  const seen = cause.declarations?.map(({ name, seen: text }) => markup`<p>${name}: ${text}</p>`);
  const remedies = remediesOf(cause).map(([advice, line]) => [
    markup`<p>${renderWithInlineCode(advice)}</p>`,
    line !== '' && renderCopyableCommand(line),
  ]);
  return markup`
    <details class="card advice">
      <summary><h3>${renderWithInlineCode(commonCauseHeadline(cause))}</h3><small>what to try</small></summary>
      <div>${seen}<p>The smallest case is ${cause.smallest.place}.</p>${remedies}</div>
    </details>`;
}

function renderDefinitionList(pairs: readonly LabelAndText[]): MarkupPart {
  const rows = pairs.map(([label, text]) => {
    const lines = text.split('\n').map((line) => markup`<div>${line.replaceAll('\t', '  ')}</div>`);
    return markup`<dt>${label}</dt><dd>${lines}</dd>`;
  });
  return rows.length > 0 && markup`<dl>${rows}</dl>`;
}

function renderScenarioFigure({
  caption,
  scenario: all,
}: Pick<BugCard, 'caption' | 'scenario'>): Markup {
  const lines = all.filter(
    ({ mark, isFailing }, at) => at < CARD_SCENARIO_LINES_MAX || isFailing || mark,
  );
  const rest = all.length - lines.length;
  return markup`
    <figure class="scenario">
      <figcaption>${caption}${rest > 0 && `, without ${counted(rest, 'line')}`}</figcaption>
      <ol>${lines.map(renderScenarioLine)}</ol>
    </figure>`;
}

function renderScenarioLine(line: ScenarioLine): Markup {
  const { number, text, mark, isFailing = false } = line;
  const note = mark ?? (isFailing ? 'fails here' : undefined);
  return markup`
    <li value="${number}"${note && markup` class="${isFailing ? 'failed' : 'cause'}"`}>
      <code${isComment(line) && markup` class="comment"`}>${text.replaceAll('\t', '  ')}</code>
      ${note && markup`<em>${note}</em>`}
    </li>`;
}
