// The common part of sequence diagrams in Mermaid and PlantUML: participants, arrows, notes, and a
// bar while a node leads. Arrows cannot slope in either, so each is drawn when its message arrives
// or is lost.

import { type Endpoint, isClient, WORLD } from '../../index.ts';
import type { LaneStates } from './lane-states.ts';
import type { Diagram, DiagramItem, ArrowOutcome, MessageItem, NoteItem } from './model.ts';
import {
  fateText,
  foldText,
  leftOutText,
  noteLines,
  shortMessage,
  laneStateText,
  ticksText,
} from './words.ts';

/** An arrow of a sequence diagram. */
export interface SequenceArrow {
  readonly from: Endpoint;
  readonly to: Endpoint;
  readonly fate: ArrowOutcome;
  readonly isResponse: boolean;
  /** The arrow's label, not yet escaped. */
  readonly text: string;
}

/**
 * The syntax of a diagram language, such as Mermaid. Its functions get single lines of text, and must escape
 * them.
 */
export interface SequenceSyntax {
  readonly head: (title: string, lanes: readonly Endpoint[]) => readonly string[];
  readonly arrow: (arrow: SequenceArrow) => string;
  readonly note: (lane: Endpoint, texts: readonly string[], isBad: boolean) => readonly string[];
  /** Writes a note over all lanes. */
  readonly broad: (lanes: readonly Endpoint[], texts: readonly string[]) => readonly string[];
  readonly leads: (lane: Endpoint, doesLead: boolean) => string;
  readonly foot: readonly string[];
}

/** Renders a diagram in the given sequence-diagram language. */
export function sequenceText(diagram: Diagram, syntax: SequenceSyntax): string {
  return `${new SequenceDiagramWriter(diagram, syntax).lines().join('\n')}\n`;
}

class SequenceDiagramWriter {
  private readonly diagram: Diagram;
  private readonly syntax: SequenceSyntax;
  private readonly states: LaneStates;
  private readonly leading = new Set<Endpoint>();
  private lastTick = -1;

  constructor(diagram: Diagram, syntax: SequenceSyntax) {
    this.diagram = diagram;
    this.syntax = syntax;
    this.states = diagram.start.copy();
  }

  lines(): string[] {
    const { diagram, syntax } = this;
    const { lanes, items, leftOut, window } = diagram;
    const out = [...syntax.head(diagram.title, lanes)];
    const left = leftOutText(leftOut, window);
    if (left !== '') out.push(...syntax.broad(lanes, [left]));
    out.push(...this.standing(), ...this.bars());
    for (const item of items) {
      out.push(...this.item(item));
      this.states.take(item);
      out.push(...this.bars());
    }
    for (const lane of this.leading) out.push(syntax.leads(lane, false));
    return [...out, ...syntax.foot];
  }

  /** The state of the nodes when the window opens. */
  private standing(): string[] {
    const { lanes, window } = this.diagram;
    if (window.from === 0) return [];
    return lanes.flatMap((lane) => {
      if (isClient(lane)) return [];
      return this.syntax.note(lane, [laneStateText(this.states.of(lane))], false);
    });
  }

  private item(item: DiagramItem): readonly string[] {
    const { syntax } = this;
    const { lanes } = this.diagram;
    if (item.kind === 'fold') {
      this.lastTick = item.tick;
      const text = `${foldText(item)}, ${ticksText(item.firstTick, item.tick)}`;
      return syntax.broad(lanes, [text]);
    }
    const tick = this.tickOf(item.tick);
    if (item.kind === 'message') return [syntax.arrow(arrowOf(item, tick))];
    const lines = noteLines(item);
    const texts = [`${tick}${lines[0] ?? ''}`, ...lines.slice(1)];
    if (item.node === WORLD || !lanes.includes(item.node)) return syntax.broad(lanes, texts);
    return syntax.note(item.node, texts, showsViolationOrCrash(item));
  }

  /** The tick, if it differs from that of the previous line. */
  private tickOf(tick: number): string {
    const isSame = tick === this.lastTick;
    this.lastTick = tick;
    return isSame ? '' : `(${tick}) `;
  }

  /** Starts or ends a bar where leadership starts or ends. */
  private bars(): string[] {
    const lines: string[] = [];
    for (const lane of this.diagram.lanes) {
      const { role, mode } = this.states.of(lane);
      const doesLead = role === 'leader' && mode !== 'down';
      if (doesLead === this.leading.has(lane)) continue;
      if (doesLead) this.leading.add(lane);
      else this.leading.delete(lane);
      lines.push(this.syntax.leads(lane, doesLead));
    }
    return lines;
  }
}

function arrowOf(item: MessageItem, tick: string): SequenceArrow {
  const { packet, fate } = item;
  const { from, to } = packet;
  const fared = fateText(item);
  const text = `${tick}${shortMessage(packet).join(' · ')}${fared === '' ? '' : ` (${fared})`}`;
  return { from, to, fate, isResponse: packet.kind.endsWith('-response'), text };
}

function showsViolationOrCrash({ facts }: NoteItem): boolean {
  return facts.some(({ sort }) => sort === 'violation' || sort === 'down');
}
