// How parts of a text are highlighted. The caller supplies the terminal's colours, and `PLAIN` has
// none.

type TextHighlighter = (text: string) => string;

/** Functions that highlight a text. None of them may change its width on the screen. */
export interface Style {
  readonly strong: TextHighlighter;
  readonly faint: TextHighlighter;
  readonly good: TextHighlighter;
  readonly bad: TextHighlighter;
  readonly remark: TextHighlighter;
}

const same: TextHighlighter = (text) => text;

/** No highlighting, for files, pipes and tests. */
export const PLAIN: Style = { strong: same, faint: same, good: same, bad: same, remark: same };
