// The elements of an SVG as text. Every text from a scenario must go through `escapeForXml`.

import { printable } from '../text/printable.ts';

/** Escapes a text for XML, as content or in an attribute. */
export function escapeForXml(text: string): string {
  return printable(text)
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
    .replaceAll("'", '&#39;');
}

/** A number of pixels, rounded to a tenth. */
export function px(pixels: number): string {
  return String(Math.round(pixels * 10) / 10);
}

export function rect(
  kind: string,
  x: number,
  y: number,
  width: number,
  height: number,
  radius = 0,
): string {
  const round = radius === 0 ? '' : ` rx="${radius}"`;
  return `<rect class="${kind}" x="${px(x)}" y="${px(y)}" width="${px(width)}" height="${px(height)}"${round}/>`;
}

export function line(kind: string, x1: number, y1: number, x2: number, y2: number): string {
  return `<path class="${kind}" d="M${px(x1)} ${px(y1)}L${px(x2)} ${px(y2)}"/>`;
}

export function label(kind: string, x: number, y: number, text: string): string {
  return `<text class="${kind}" x="${px(x)}" y="${px(y)}">${escapeForXml(text)}</text>`;
}

/** Lines of text, the last one at `y`. */
export function labels(kind: string, x: number, y: number, texts: readonly string[]): string {
  return texts.map((text, at) => label(kind, x, y - (texts.length - 1 - at) * 12, text)).join('');
}

/** The tip of an arrow that arrives at a point. The direction has length 1. */
export function arrowTip(kind: string, x: number, y: number, dx: number, dy: number): string {
  const length = 8;
  const half = 3.6;
  const backX = x - dx * length;
  const backY = y - dy * length;
  const left = `${px(backX - dy * half)} ${px(backY + dx * half)}`;
  const right = `${px(backX + dy * half)} ${px(backY - dx * half)}`;
  return `<path class="${kind}" d="M${px(x)} ${px(y)}L${left}L${right}Z"/>`;
}

/** The dot at the end of a message that is still in flight. */
export function dot(family: string, x: number, y: number): string {
  return `<circle class="${family}-tip" cx="${px(x)}" cy="${px(y)}" r="2.5"/>`;
}

/** The cross at the end of a lost message. */
export function cross(x: number, y: number): string {
  const a = 4.5;
  const b = 4.5;
  return (
    `<path class="cross" d="M${px(x - a)} ${px(y - b)}L${px(x + a)} ${px(y + b)}` +
    `M${px(x + a)} ${px(y - b)}L${px(x - a)} ${px(y + b)}"/>`
  );
}

/** Adds a tooltip to some elements. */
export function withTooltip(text: string, elements: string): string {
  return `<g><title>${escapeForXml(text)}</title>${elements}</g>`;
}
