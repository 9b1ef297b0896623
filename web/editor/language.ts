// Highlighting, completion and help, from the same tables as the command.

import {
  autocompletion,
  type CompletionContext,
  type CompletionResult,
} from '@codemirror/autocomplete';
import { Decoration, MatchDecorator, ViewPlugin, type ViewUpdate } from '@codemirror/view';
import { type CommandHelp, commands, complete } from '../../dsl/index.ts';
import { timeline } from '../state/versions.ts';

const firstWordOf = ({ forms }: CommandHelp): string => forms[0].split(' ', 1)[0];
const KEYWORDS = new Set(commands.map(firstWordOf));

/** The statement that a line most likely is: the one whose name shares the most words with it. */
export function helpFor(line: string): CommandHelp | undefined {
  const words = line
    .trim()
    .toLowerCase()
    .split(/[\s:]+/);
  const score = ({ name }: CommandHelp): number =>
    name.split(' ').reduce((sum, word) => sum + (words.includes(word) ? 1 : -1), 0);
  return commands
    .filter((command) => firstWordOf(command) === words[0])
    .sort((one, other) => score(other) - score(one))
    .at(0);
}

const tokens = new MatchDecorator({
  regexp:
    /(?<comment>#.*)|(?<output>^\s*>.*)|(?<value>"(?:\\.|[^"\\])*"|\$\w+|\b[nc]?\d+\b)|(?<keyword>(?<=^\s*|:\s+)[a-z]+)/gi,
  decoration: ({ 0: text, groups = {} }) => {
    const kind = Object.keys(groups).find((name) => groups[name] === text);
    return kind === 'keyword' && !KEYWORDS.has(text.toLowerCase())
      ? null
      : Decoration.mark({ class: `token-${kind ?? ''}` });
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
  if (before.includes('#')) return null;
  const named = (pattern: RegExp): string[] =>
    [...state.doc.toString().matchAll(pattern)].map(([, name]) => name);
  const { word, candidates } = complete(before, {
    nodes: [...timeline.value.lanes.keys()],
    names: named(/^define ([\w-]+)/gm),
    keys: named(/\bwrites (\w+)/g),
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
