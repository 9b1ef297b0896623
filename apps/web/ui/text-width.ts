// The width of small labels in the pictures, in the font that the browser has chosen.

let pen: CanvasRenderingContext2D | null | undefined;

/** The width of a text at 10.5 pixels, the size of such labels in pictures.css. */
export function textWidth(text: string): number {
  if (pen === undefined) {
    pen = document.createElement('canvas').getContext('2d');
    if (pen) pen.font = `10.5px ${getComputedStyle(document.body).fontFamily}`;
  }
  return pen?.measureText(text).width ?? 6.5 * text.length;
}

/** A text, or its longest start with `…` that fits into `room`. Empty if too little is left. */
export function fitted(text: string, room: number): string {
  if (textWidth(text) <= room) return text;
  const letters = [...text];
  // No usual letter is narrower than this.
  for (let count = Math.min(letters.length - 1, Math.floor(room / 2.5)); count >= 4; count--) {
    const start = `${letters.slice(0, count).join('').trimEnd()}…`;
    if (textWidth(start) <= room) return start;
  }
  return '';
}
