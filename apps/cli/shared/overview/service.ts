// The section of the overview with the outcomes of a service's commands.

import { counted } from '../../../../sim/view/index.ts';
import { markup, type OverviewSection, renderWithInlineCode } from './markup.ts';
import type { ServiceOutcomes } from './model.ts';

export function serviceSection({ table, sometimes, hints }: ServiceOutcomes): OverviewSection {
  const [titles = [], ...rows] = table;
  const head = titles.map((title) => markup`<th scope="col">${title}</th>`);
  const body = rows.map(
    ([name, ...counts]) =>
      markup`<tr><th scope="row">${name}</th>${counts.map((count) => markup`<td>${count}</td>`)}</tr>`,
  );
  const points = sometimes.map(
    ([name, runs]) => markup`
      <li>
        <div class="tags"><span class="tag">${runs === 0 ? 'never' : counted(runs, 'run')}</span></div>
        <div>sometimes ${name}</div>
      </li>`,
  );
  const notes = hints.map((hint) => markup`<li><p>${renderWithInlineCode(hint)}</p></li>`);
  return {
    title: 'Commands',
    body: [
      rows.length > 0 &&
        markup`<div class="card"><table><thead><tr>${head}</tr></thead><tbody>${body}</tbody></table></div>`,
      points.length + notes.length > 0 &&
        markup`<ul class="card pairs narrow">${points}${notes}</ul>`,
    ],
  };
}
