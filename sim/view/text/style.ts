// How parts of a text are highlighted. The caller supplies the terminal's colours, and `PLAIN` has
// none.

type Mark = (text: string) => string;

/** Functions that highlight a text. None of them may change its width on the screen. */
export interface Style {
  readonly strong: Mark;
  readonly faint: Mark;
  readonly good: Mark;
  readonly bad: Mark;
  readonly remark: Mark;
}

const same: Mark = (text) => text;

/** No highlighting, for files, pipes and tests. */
export const PLAIN: Style = { strong: same, faint: same, good: same, bad: same, remark: same };
