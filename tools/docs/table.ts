// Tables in Markdown.

export type Cells = readonly string[];

/** Before a table, this keeps Prettier from padding each cell to the width of its column. */
export const UNPADDED = '<!-- prettier-ignore -->';

export function table(head: Cells, rows: readonly Cells[]): string {
  const lines = [head, head.map(() => '---'), ...rows];
  return `${UNPADDED}\n${lines.map((cells) => `| ${cells.join(' | ')} |\n`).join('')}`;
}

export function code(text: string): string {
  return `\`${text.replaceAll('|', '\\|')}\``;
}

/** Words as a sentence, each with its remark, if it has one. */
export function inline(words: Readonly<Record<string, string>>): string {
  const items = Object.entries(words).map(([word, remark]) =>
    remark === '' ? code(word) : `${code(word)} (${remark})`,
  );
  return `${items.join(', ')}.\n`;
}

export function codes(items: readonly string[]): string {
  return items.map(code).join(', ');
}

export function list(items: readonly string[]): string {
  return items.map(code).join('<br>');
}
