// The legend of an SVG. It explains only the colours and lines that appear in it.

import { isClient } from '../../index.ts';
import type { Diagram } from './model.ts';
import { SVG_SIZES } from './svg-layout.ts';
import { cross, dot, label, line, rect, arrowTip } from './svg-shapes.ts';
import { type MessageColourGroup, colourGroupOf } from './svg-arrow.ts';

interface LegendEntry {
  readonly text: string;
  readonly draw: (x: number, y: number) => string;
}

/** Draws the legend, and returns its elements and the y coordinate below it. */
export function legendElements(
  diagram: Diagram,
  width: number,
  top: number,
): { readonly elements: readonly string[]; readonly bottom: number } {
  const elements: string[] = [];
  let x = 14;
  let y = top;
  for (const { text, draw } of legendEntriesOf(diagram)) {
    const needed = 34 + text.length * SVG_SIZES.character + 16;
    if (x > 14 && x + needed > width) {
      x = 14;
      y += 18;
    }
    elements.push(draw(x, y) + label('faint', x + 30, y + 4, text));
    x += needed;
  }
  return { elements, bottom: y + 12 };
}

function legendEntriesOf(diagram: Diagram): readonly LegendEntry[] {
  const { items, lanes } = diagram;
  const states = diagram.start.copy();
  const looks = new Set<string>();
  const fates = new Set<string>();
  const families = new Set<MessageColourGroup>();
  let hasResponses = false;
  let isDivided = false;
  const look = (): void => {
    for (const lane of lanes) {
      const { role, mode } = states.of(lane);
      if (!isClient(lane)) looks.add(mode === 'up' ? role : mode);
    }
    isDivided ||= states.division.size > 0;
  };
  look();
  for (const item of items) {
    states.take(item);
    if (item.kind === 'message') {
      fates.add(item.fate);
      families.add(colourGroupOf(item.packet.kind));
      hasResponses ||= item.packet.kind.endsWith('-response');
    }
    if (item.kind === 'note' && item.facts.some(({ change }) => change !== null)) look();
  }
  return [
    ...LEGEND_BAR_STATES.filter((name) => looks.has(name)).map(barEntry),
    ...(looks.has('down') ? [{ text: 'down', draw: drawDownSample }] : []),
    ...LEGEND_ARROWS.filter(([family]) => families.has(family)).map(arrowEntry),
    ...(hasResponses ? [{ text: 'responses', draw: drawResponseSample }] : []),
    ...(fates.has('lost') ? [{ text: 'lost', draw: drawLostSample }] : []),
    ...(fates.has('held') ? [{ text: 'held back', draw: drawHeldSample }] : []),
    ...(fates.has('open') ? [{ text: 'still under way', draw: drawInFlightSample }] : []),
    ...(isDivided ? [{ text: 'sides of a partition', draw: drawPartitionSample }] : []),
  ];
}

const LEGEND_BAR_STATES = [
  'leader',
  'candidate',
  'pre-candidate',
  'follower',
  'learner',
  'read-only',
  'paused',
] as const;

function barEntry(name: string): LegendEntry {
  return { text: name, draw: (x, y) => rect(name, x + 10, y - 7, SVG_SIZES.bar, 14, 2) };
}

const LEGEND_ARROWS: readonly (readonly [MessageColourGroup, string])[] = [
  ['vote', 'votes'],
  ['append', 'entries'],
  ['client', 'clients'],
  ['other', 'other messages'],
];

function arrowEntry([family, text]: readonly [MessageColourGroup, string]): LegendEntry {
  return {
    text,
    draw: (x, y) =>
      line(`arrow ${family}`, x, y, x + 20, y) + arrowTip(`${family}-tip`, x + 24, y, 1, 0),
  };
}

function drawResponseSample(x: number, y: number): string {
  return line('arrow other response', x, y, x + 24, y);
}

function drawInFlightSample(x: number, y: number): string {
  return line('arrow other', x, y, x + 20, y) + dot('other', x + 22, y);
}

function drawDownSample(x: number, y: number): string {
  return line('gone', x + 14, y - 8, x + 14, y + 8);
}

function drawLostSample(x: number, y: number): string {
  return line('arrow other', x, y, x + 20, y) + cross(x + 20, y);
}

function drawHeldSample(x: number, y: number): string {
  const bar = (at: number): string => line('arrow other', at, y - 5, at, y + 5);
  return line('arrow other', x, y, x + 18, y) + bar(x + 18) + bar(x + 22);
}

function drawPartitionSample(x: number, y: number): string {
  const walls = line('wall', x + 12, y - 7, x + 12, y + 7);
  return rect('side-0', x, y - 7, 12, 14) + rect('side-1', x + 12, y - 7, 12, 14) + walls;
}
