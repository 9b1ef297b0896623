// Writes a diagram as a sequence diagram for Mermaid, which GitHub and many wikis can draw.

import { type Endpoint, endpointName, isClient } from '../../index.ts';
import type { Diagram } from './model.ts';
import { type SequenceArrow, sequenceText, type SequenceSyntax } from './sequence.ts';
import { printable } from '../text/printable.ts';

/** The longest text that Mermaid draws by default. Source: `maxTextSize` of its configuration. */
export const MERMAID_TEXT_MAX = 50_000;

/** Everything but the characters that are never special in Mermaid. */
const SPECIAL = /[^\p{L}\p{N} .,()@=+_/·→-]/gu;

/** Escapes all special characters by their codes: `;` becomes `#59;`. */
export function mermaidText(text: string): string {
  return printable(text).replace(SPECIAL, (character) => `#${character.codePointAt(0) ?? 0};`);
}

/** The text of a Mermaid diagram. */
export function renderMermaid(diagram: Diagram): string {
  return sequenceText(diagram, MERMAID);
}

const MERMAID: SequenceSyntax = {
  head: (title, lanes) => [
    'sequenceDiagram',
    ...(title === '' ? [] : [`  title ${mermaidText(title)}`]),
    ...lanes.map((lane) => `  ${isClient(lane) ? 'actor' : 'participant'} ${endpointName(lane)}`),
  ],
  arrow: (arrow) =>
    `  ${endpointName(arrow.from)}${lineOf(arrow)}${endpointName(arrow.to)}: ${mermaidText(arrow.text)}`,
  note: (lane, texts) => [`  Note over ${endpointName(lane)}: ${joined(texts)}`],
  broad: (lanes, texts) => [`  Note over ${span(lanes)}: ${joined(texts)}`],
  leads: (lane, doesLead) => `  ${doesLead ? 'activate' : 'deactivate'} ${endpointName(lane)}`,
  foot: [],
};

function lineOf({ fate, isResponse }: SequenceArrow): string {
  const line = isResponse ? '--' : '-';
  if (fate === 'arrives') return `${line}>>`;
  return fate === 'lost' ? `${line}x` : `${line})`;
}

function joined(texts: readonly string[]): string {
  return texts.map(mermaidText).join('<br/>');
}

function span(lanes: readonly Endpoint[]): string {
  const ends = [lanes[0], lanes.at(-1)].map((lane) => endpointName(lane ?? -1));
  return [...new Set(ends)].join(',');
}
