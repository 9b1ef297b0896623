// The options and output formats of `whitewater diagram`.

import { extname } from 'node:path';
import { UsageError } from '../../system/common/exit.ts';
import type { TestTargetOptions } from '../../command-line/index.ts';

export const DIAGRAM_FORMATS = ['text', 'svg', 'mermaid', 'plantuml', 'shiviz'] as const;
export type DiagramFormat = (typeof DIAGRAM_FORMATS)[number];

const FORMAT_BY_EXTENSION: Readonly<Record<string, DiagramFormat>> = {
  '.txt': 'text',
  '.svg': 'svg',
  '.mmd': 'mermaid',
  '.mermaid': 'mermaid',
  '.puml': 'plantuml',
  '.plantuml': 'plantuml',
  '.log': 'shiviz',
};

export interface DiagramOptions extends TestTargetOptions {
  readonly format?: DiagramFormat | undefined;
  /** The file to write; standard output if undefined. */
  readonly out?: string | undefined;
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  /** Draws only what is near a tick, or near the failure of the test. */
  readonly around?: number | 'failure' | undefined;
  /** How many ticks to draw before and after the tick that `around` names. */
  readonly margin?: number | undefined;
  readonly heartbeats?: true | undefined;
  readonly title?: string | undefined;
  readonly width?: number | undefined;
  readonly grep?: string | undefined;
  readonly seed: string;
}

/**
 * The format from `--format`, or else from the extension of `--out`. Throws a `UsageError` for an
 * unknown extension.
 */
export function chooseDiagramFormat({ format, out }: DiagramOptions): DiagramFormat {
  const found =
    format ?? (out === undefined ? 'text' : FORMAT_BY_EXTENSION[extname(out).toLowerCase()]);
  if (found !== undefined) return found;
  throw new UsageError(
    `the ending of ${out ?? ''} does not say which format to use`,
    `use --format (${DIAGRAM_FORMATS.join(', ')}), or one of these endings: ${Object.keys(FORMAT_BY_EXTENSION).join(' ')}`,
  );
}
