// Writes a diagram as a sequence diagram for Mermaid, which GitHub and many wikis can draw.

import { type Endpoint, endpointName, isClient } from '../../index.ts';
import type { Diagram } from './model.ts';
import { type SequenceArrow, sequenceText, type SequenceSyntax } from './sequence.ts';
import { printable } from '../text/printable.ts';

/** The longest text that Mermaid draws by default. Source: `maxTextSize` of its configuration. */
export const MERMAID_TEXT_MAX = 50_000;

/** Everything but the characters that are never special in Mermaid. */
const MERMAID_SPECIAL_CHARACTERS = /[^\p{L}\p{N} .,()@=+_/·→-]/gu;

/** Escapes all special characters by their codes: `;` becomes `#59;`. */
export function escapeForMermaid(text: string): string {
  return printable(text).replace(
    MERMAID_SPECIAL_CHARACTERS,
    (character) => `#${character.codePointAt(0) ?? 0};`,
  );
}

/** The text of a Mermaid diagram. */
export function renderMermaid(diagram: Diagram): string {
  return sequenceText(diagram, MERMAID);
}

const MERMAID: SequenceSyntax = {
  head: (title, lanes) => [
    'sequenceDiagram',
    ...(title === '' ? [] : [`  title ${escapeForMermaid(title)}`]),
    ...lanes.map((lane) => `  ${isClient(lane) ? 'actor' : 'participant'} ${endpointName(lane)}`),
  ],
  arrow: (arrow) =>
    `  ${endpointName(arrow.from)}${mermaidArrowOf(arrow)}${endpointName(arrow.to)}: ${escapeForMermaid(arrow.text)}`,
  note: (lane, texts) => [`  Note over ${endpointName(lane)}: ${joined(texts)}`],
  broad: (lanes, texts) => [`  Note over ${laneRangeText(lanes)}: ${joined(texts)}`],
  leads: (lane, doesLead) => `  ${doesLead ? 'activate' : 'deactivate'} ${endpointName(lane)}`,
  foot: [],
};

function mermaidArrowOf({ fate, isResponse }: SequenceArrow): string {
  const line = isResponse ? '--' : '-';
  if (fate === 'arrives') return `${line}>>`;
  return fate === 'lost' ? `${line}x` : `${line})`;
}

function joined(texts: readonly string[]): string {
  return texts.map(escapeForMermaid).join('<br/>');
}

function laneRangeText(lanes: readonly Endpoint[]): string {
  const ends = [lanes[0], lanes.at(-1)].map((lane) => endpointName(lane ?? -1));
  return [...new Set(ends)].join(',');
}
