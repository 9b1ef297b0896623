// Highlighting, completion and help, from the same tables as the command.

import {
  autocompletion,
  type CompletionContext,
  type CompletionResult,
} from '@codemirror/autocomplete';
import { Decoration, MatchDecorator, ViewPlugin, type ViewUpdate } from '@codemirror/view';
import {
  complete,
  endsInCode,
  helpFor,
  type Highlight,
  highlightPattern,
  kindOfMatch,
  completionNamesIn,
} from '../../../dsl/index.ts';
import { timeline } from '../state/versions.ts';

/** The page has few colours, so that the marks of a run stand out. */
const CLASSES: Partial<Record<Highlight['kind'], string>> = {
  comment: 'token-comment',
  output: 'token-output',
  string: 'token-value',
  variable: 'token-value',
  number: 'token-value',
  statement: 'token-keyword',
};

const tokens = new MatchDecorator({
  regexp: highlightPattern(),
  decoration: (match) => {
    const name = CLASSES[kindOfMatch(match)];
    return name === undefined ? null : Decoration.mark({ class: name });
  },
});

const highlighting = ViewPlugin.define(
  (view) => ({
    marks: tokens.createDeco(view),
    update(update: ViewUpdate) {
      this.marks = tokens.updateDeco(update, this.marks);
    },
  }),
  { decorations: ({ marks }) => marks },
);

function completions({ state, pos, explicit }: CompletionContext): CompletionResult | null {
  const before = state.sliceDoc(state.doc.lineAt(pos).from, pos);
  if (!endsInCode(before)) return null;
  const nodes = [...timeline.value.lanes.keys()];
  const { word, candidates } = complete(before, {
    nodes,
    ...completionNamesIn(state.doc.toString()),
  });
  // After a complete word, Enter must start a new line.
  if (!explicit && (word === '' || candidates.includes(word))) return null;
  const options = candidates.map((label) => {
    const info = before.trim() === word ? helpFor(label)?.help : undefined;
    return info === undefined ? { label } : { label, info };
  });
  return { from: pos - word.length, options };
}

export const language = [highlighting, autocompletion({ override: [completions], icons: false })];
