// Trace events as lines, for `--trace`.

import {
  endpointName,
  eventNumber,
  eventPlace,
  eventText,
  type EventWidths,
  eventWidths,
  type TraceEvent,
} from '../../index.ts';
import { hardWrapped, printable } from './printable.ts';
import { PLAIN, type Style } from './style.ts';

/**
 * Writes the events of a trace as they come. Its columns can only become wider, because later
 * events are unknown.
 */
export class EventStream {
  private readonly style: Style;
  private readonly width: number;
  private widths: EventWidths = { number: 6, tick: 4, node: 2 };
  private above = -1;

  /** `width` is the width of a line, in characters. */
  constructor(style: Style = PLAIN, width = Infinity) {
    this.style = style;
    this.width = width;
  }

  /** The lines of the next event: one, unless it is wider than `width`. */
  lines(event: TraceEvent): string[] {
    const own = eventWidths([event]);
    const { number, tick, node } = this.widths;
    if (own.number > number || own.tick > tick || own.node > node) {
      this.widths = {
        number: Math.max(number, own.number),
        tick: Math.max(tick, own.tick),
        node: Math.max(node, own.node),
      };
    }
    const { widths, width, style } = this;
    const layout = { widths, width, style };
    const namesCause = event.cause >= 0 && event.cause !== this.above;
    this.above = event.i;
    return renderLine(event, layout, namesCause);
  }
}

interface Layout {
  readonly widths: EventWidths;
  readonly width: number;
  readonly style: Style;
}

function renderLine(event: TraceEvent, layout: Layout, namesCause: boolean): string[] {
  const { widths, width, style } = layout;
  const number = style.faint(eventNumber(event, widths));
  const place = eventPlace(event, widths);
  const cause = namesCause ? style.faint(`  <- #${event.cause}`) : '';
  const indent = widths.number + place.length + 4;
  if (width - indent < EVENT_WIDTH_MIN) return narrowLines(event, layout, namesCause);
  const room = Math.max(EVENT_WIDTH_MIN, width - indent - (namesCause ? widths.number + 5 : 0));
  const mark = eventHighlighter(event, style);
  const text = printable(eventText(event));
  const [first = '', ...rest] = hardWrapped(text, room, width - indent - 2);
  const more = rest.map((part) => `${' '.repeat(indent + 2)}${mark(part)}`);
  return [`${number}  ${place}  ${mark(first)}${cause}`, ...more];
}

/**
 * The minimum width for an event's text beside its number, tick and node. With less room, the text goes below.
 */
const EVENT_WIDTH_MIN = 24;

/** For narrow terminals: an event's number, tick and node on one line, and its text below. */
function narrowLines(event: TraceEvent, { width, style }: Layout, namesCause: boolean): string[] {
  const cause = namesCause ? ` <- #${event.cause}` : '';
  const place = `#${event.i} tick ${event.tick} ${endpointName(event.node)}${cause}`;
  const text = hardWrapped(printable(eventText(event)), width - 2);
  const mark = eventHighlighter(event, style);
  return [
    ...hardWrapped(place, width, width - 2).map((line, at) =>
      style.faint(at === 0 ? line : `  ${line}`),
    ),
    ...text.map((line) => `  ${mark(line)}`),
  ];
}

function eventHighlighter(event: TraceEvent, style: Style): (text: string) => string {
  if (event.said !== undefined) return style.faint;
  switch (event.kind) {
    case 'violation':
      return style.bad;
    case 'fault':
    case 'lose':
    case 'refuse':
      return style.remark;
    case 'role':
    case 'commit':
    case 'phase':
      return style.strong;
    default:
      return (text) => text;
  }
}
