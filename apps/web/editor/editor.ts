// The editor, kept in step with the draft and the moment.

import { acceptCompletion } from '@codemirror/autocomplete';
import {
  deleteCharBackward,
  deleteCharBackwardStrict,
  history,
  historyKeymap,
  insertNewlineKeepIndent,
  standardKeymap,
} from '@codemirror/commands';
import {
  type ChangeSpec,
  EditorState,
  type Extension,
  type Text,
  Transaction,
} from '@codemirror/state';
import {
  type Command,
  Decoration,
  EditorView,
  highlightSpecialChars,
  keymap,
  lineNumbers,
} from '@codemirror/view';
import { effect } from '@preact/signals';
import { type CommandHelp, helpFor } from '../../../dsl/index.ts';
import { clamp } from '../model/queries.ts';
import {
  diagnostics,
  draft,
  edit,
  isRecorded,
  isStale,
  opened,
  switchLine,
} from '../state/session.ts';
import { currentLine, goToLine, hoveredLine } from '../state/time.ts';
import {
  lineMarks,
  lineNotes,
  momentLayer,
  problemLayer,
  runLayer,
  switchGutter,
} from './annotations.ts';
import { language } from './language.ts';

type ShowHelp = (help: CommandHelp | undefined) => void;

/** The standard keys, with plain forms of the two commands that need a syntax tree, which this editor lacks. */
const EDITING_KEYS = standardKeymap.map((binding) => {
  const newline: Command = (view) => view.state.readOnly || insertNewlineKeepIndent(view);
  if (binding.key === 'Enter') return { ...binding, run: newline, shift: newline };
  if (binding.run !== deleteCharBackward) return binding;
  return { ...binding, run: deleteCharBackwardStrict, shift: deleteCharBackwardStrict };
});

/** Creates the editor, which lives as long as the page. */
export function mountEditor(parent: HTMLElement, showHelp: ShowHelp): void {
  const view = new EditorView({ parent });
  let loaded: unknown;
  effect(() => {
    const text = draft.value.scenario.text.replace(/\r\n?/g, '\n');
    // Another scenario starts with an empty history of edits.
    if (loaded !== opened.value)
      view.setState(
        EditorState.create({ doc: opened.value.text, extensions: extensionsOf(showHelp) }),
      );
    loaded = opened.value;
    const before = view.state.doc.toString();
    if (text !== before)
      view.dispatch({
        changes: changeBetween(before, text),
        annotations: Transaction.remote.of(true),
      });
    if (!isStale.value)
      view.dispatch({ effects: runLayer.set.of(lineMarks(view.state, lineNotes.value)) });
  });
  effect(() => {
    const { doc } = view.state;
    const own = diagnostics.value.filter(({ file }) => file === draft.peek().scenario.file);
    const marks = own.flatMap(({ span, severity, message, hint = '' }) => {
      const to = offsetOf(doc, span.endLine, span.endColumn);
      // Where something is missing, the character before it is marked.
      const from = Math.min(offsetOf(doc, span.line, span.column), to - 1);
      const attributes = { class: `token-${severity}`, title: `${message}\n${hint}` };
      return from < 0 ? [] : Decoration.mark({ attributes }).range(from, to);
    });
    view.dispatch({ effects: problemLayer.set.of(Decoration.set(marks, true)) });
    const error = own.find(({ severity }) => severity === 'error');
    if (error !== undefined && !view.hasFocus) reveal(view, error.span.line);
  });
  const showCurrentLine = (): void => {
    const line = isStale.value || lineNotes.value.length === 0 ? 0 : currentLine.value;
    view.dispatch({
      effects: momentLayer.set.of(
        lineMarks(view.state, [{ line, attributes: { class: 'current' } }]),
      ),
    });
    if (line > 0 && !view.hasFocus) reveal(view, line);
  };
  effect(showCurrentLine);
  new ResizeObserver(showCurrentLine).observe(parent);
}

/** Scrolls the editor to a line. Unlike `scrollIntoView`, it never scrolls the page. */
function reveal(view: EditorView, line: number): void {
  const { scrollDOM } = view;
  view.requestMeasure({
    read: () => view.lineBlockAt(offsetOf(view.state.doc, line, 1)),
    write: ({ top, bottom }) => {
      const { scrollTop, clientHeight } = scrollDOM;
      if (top < scrollTop || bottom + 16 > scrollTop + clientHeight)
        scrollDOM.scrollTop = top - clientHeight / 2;
    },
  });
}

function extensionsOf(showHelp: ShowHelp): Extension {
  const cursorLine = ({ doc, selection }: EditorState) => doc.lineAt(selection.main.head);
  const atCursor =
    (act: (line: number) => void) =>
    ({ state }: EditorView): boolean => {
      act(cursorLine(state).number);
      return true;
    };
  return [
    lineNumbers({
      domEventHandlers: {
        click({ state }, { from }) {
          goToLine(state.doc.lineAt(from).number);
          return true;
        },
      },
    }),
    switchGutter,
    runLayer.field,
    momentLayer.field,
    problemLayer.field,
    language,
    history(),
    highlightSpecialChars(),
    EditorView.lineWrapping,
    EditorState.readOnly.of(isRecorded.peek()),
    EditorView.contentAttributes.of({ 'aria-label': 'The text of the scenario', tabindex: '0' }),
    keymap.of([
      { key: 'Mod-/', run: atCursor(switchLine) },
      { key: 'Mod-Enter', run: atCursor(goToLine) },
      { key: 'Tab', run: acceptCompletion },
      ...EDITING_KEYS,
      ...historyKeymap,
    ]),
    EditorView.domEventObservers({
      click: (_, { state }) =>
        state.selection.main.empty && !isStale.value && goToLine(cursorLine(state).number),
      mousemove: ({ clientY }, view) =>
        void (hoveredLine.value = view.state.doc.lineAt(
          view.lineBlockAtHeight(clientY - view.documentTop).from,
        ).number),
      mouseleave: () => void (hoveredLine.value = 0),
    }),
    EditorView.updateListener.of(({ transactions, state, view }) => {
      if (
        transactions.some((each) => each.docChanged && each.annotation(Transaction.remote) !== true)
      )
        edit(state.doc.toString());
      showHelp(view.hasFocus ? helpFor(cursorLine(state).text) : undefined);
    }),
  ];
}

function offsetOf(doc: Text, line: number, column: number): number {
  const { from, to } = doc.line(clamp(1, line, doc.lines));
  return clamp(from, from + column - 1, to);
}

/** The smallest single change from one text to another, so that the cursor stays where it is. */
function changeBetween(before: string, after: string): ChangeSpec {
  const shorter = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < shorter && before[start] === after[start]) start++;
  while (start + end < shorter && before.at(-1 - end) === after.at(-1 - end)) end++;
  return { from: start, to: before.length - end, insert: after.slice(start, after.length - end) };
}
