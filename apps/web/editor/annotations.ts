// What the run says about each line: its tick, its switch, and whether it runs now, failed or is new.

import { type EditorState, RangeSet, StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView, gutter, GutterMarker } from '@codemirror/view';
import { computed } from '@preact/signals';
import { switchesOf } from '../fork/switches.ts';
import { lastLineOf, mainStarts } from '../model/queries.ts';
import { isRecorded, opened, switchLine } from '../state/session.ts';
import { shown } from '../state/versions.ts';
import { classes } from '../common/classes.ts';

interface LineNote {
  readonly line: number;
  readonly attributes: Readonly<Record<string, string>>;
}

/** Decorations that move with the text until `set` replaces them. */
function layer() {
  const set = StateEffect.define<DecorationSet>();
  const field = StateField.define<DecorationSet>({
    create: () => Decoration.none,
    update(marks, { effects, changes }) {
      for (const effect of effects) if (effect.is(set)) return effect.value;
      return marks.map(changes);
    },
    provide: (own) => EditorView.decorations.from(own),
  });
  return { set, field };
}

export const runLayer = layer();
export const momentLayer = layer();
export const problemLayer = layer();

export function lineMarks({ doc }: EditorState, notes: readonly LineNote[]): DecorationSet {
  const present = notes.filter(({ line }) => line >= 1 && line <= doc.lines);
  return Decoration.set(
    present.map(({ line, attributes }) =>
      Decoration.line({ attributes }).range(doc.line(line).from),
    ),
  );
}

/** The notes for `runLayer`. */
export const lineNotes = computed((): readonly LineNote[] => {
  if (shown.value === undefined) return [];
  const {
    scenario,
    run: {
      timeline: { lines, events },
      explanation,
    },
  } = shown.value;
  const ticks = new Map(
    [...mainStarts(shown.value.run.timeline)].map(([line, at]) => [
      line,
      `${lines[at].tick < 1000 ? 'tick ' : ''}${lines[at].tick}`,
    ]),
  );
  const skipped = new Set(
    events.line.filter(
      (_, row) => events.kind[row] === 'note' && events.text[row].startsWith('skipped'),
    ),
  );
  const original = new Set(opened.value.text.split(/\r?\n/));
  const last = lastLineOf(shown.value.run.timeline, explanation);
  const statements = new Set(
    switchesOf(scenario.text).flatMap(({ line, isOn }) => (isOn ? line : [])),
  );
  return scenario.text.split(/\r?\n/).map((text, at) => {
    const line = at + 1;
    const is = {
      failed: explanation?.line === line,
      blamed: explanation?.blamed.includes(line) === true,
      skipped: skipped.has(line) && !/\brun random/.test(text),
      unreached: line > last,
      added: !original.has(text),
    };
    const note = is.failed
      ? '✕ fails'
      : is.skipped
        ? 'skipped'
        : is.blamed
          ? '← cause'
          : (ticks.get(line) ?? (is.unreached && statements.has(line) ? 'not run' : ''));
    return { line, attributes: { class: classes(is), 'data-note': note } };
  });
});

class Switch extends GutterMarker {
  private readonly position: 'on' | 'off';

  constructor(position: 'on' | 'off') {
    super();
    this.position = position;
  }

  override toDOM(): Node {
    const title = `Run ${this.position === 'on' ? 'without' : 'with'} this line (Ctrl+/)`;
    return Object.assign(document.createElement('span'), {
      className: `switch ${this.position}`,
      title,
    });
  }
}

const [ON, OFF] = [new Switch('on'), new Switch('off')];

function switchesIn({ doc }: EditorState): RangeSet<GutterMarker> {
  return RangeSet.of(
    switchesOf(doc.toString()).map(({ line, isOn }) =>
      (isOn ? ON : OFF).range(doc.line(line).from),
    ),
  );
}

const switches = StateField.define({
  create: switchesIn,
  update: (marks, transaction) => (transaction.docChanged ? switchesIn(transaction.state) : marks),
});

export const switchGutter = [
  switches,
  gutter({
    class: 'switches',
    markers: ({ state }) => (isRecorded.peek() ? [] : state.field(switches)),
    domEventHandlers: {
      click({ state }, { from }) {
        switchLine(state.doc.lineAt(from).number);
        return true;
      },
    },
  }),
];
