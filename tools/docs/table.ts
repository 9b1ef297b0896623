// Tables in Markdown.

export type Cells = readonly string[];

export function table(head: Cells, rows: readonly Cells[]): string {
  const lines = [head, head.map(() => '---'), ...rows];
  return lines.map((cells) => `| ${cells.join(' | ')} |\n`).join('');
}

export function code(text: string): string {
  return `\`${text.replaceAll('|', '\\|')}\``;
}

export function list(items: readonly string[]): string {
  return items.map(code).join('<br>');
}
