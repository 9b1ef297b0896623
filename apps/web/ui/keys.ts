// The keys of the page. The help lists this table.

import { stepEvent } from '../state/filter.ts';
import { dialog, showPanel, type Tab, toggleTheme } from '../state/preferences.ts';
import { showVersion, undo } from '../state/session.ts';
import { turnStep } from '../state/story.ts';
import {
  changeSpeed,
  type Direction,
  goTo,
  goToOutcome,
  jump,
  selected,
  START,
  stepTick,
  togglePlay,
} from '../state/time.ts';
import { showsPrevious, timeline } from '../state/versions.ts';
import { stepZoom } from '../state/zoom.ts';

/** Of two keys, the first goes back and the second forward. */
type Shortcut = readonly [
  keys: readonly string[],
  help: string,
  act: (direction: Direction) => unknown,
];

export const SHORTCUTS: readonly Shortcut[] = [
  [['Space'], 'play or pause', togglePlay],
  [['←', '→'], 'previous or next tick', stepTick],
  [['↑', '↓'], 'previous or next event in the list', stepEvent],
  [['[', ']'], 'previous or next election, commit or fault', jump],
  [[',', '.'], 'previous or next step of the story', turnStep],
  [
    ['Home', 'End'],
    'start or end of the run',
    (direction) => goTo(direction < 0 ? START : timeline.value.end),
  ],
  [['-', '+'], 'zoom the timeline out or in, as the wheel does', stepZoom],
  [['<', '>'], 'slower or faster', changeSpeed],
  [['v'], 'go to the failure, and fit the timeline to it', goToOutcome],
  [['n'], 'next node; Enter changes it or its links', () => focusNext('.node')],
  [['m'], 'next message; Enter drops or holds it', () => focusNext('.message')],
  [['w'], 'write, read, or add any statement', () => document.getElementById('write')?.click()],
  [
    ['b'],
    'the run before or after the last change',
    () => showVersion(showsPrevious.value ? 'latest' : 'previous'),
  ],
  [['u'], 'undo the last change', undo],
  [['e'], 'edit the scenario', () => focusIn('scenario', '.cm-content')],
  [['/'], 'filter the events', () => focusIn('events', '#filter')],
  [['t'], 'light or dark', toggleTheme],
  [['Escape'], 'leave a field, or clear the selection', () => (selected.value = -1)],
  [['?'], 'this help', () => (dialog.value = 'help')],
];

const NAMES: Readonly<Record<string, string>> = {
  ' ': 'Space',
  ArrowLeft: '←',
  ArrowRight: '→',
  ArrowUp: '↑',
  ArrowDown: '↓',
  '=': '+',
};

function focusNext(selector: string): void {
  const all = [...document.querySelectorAll<SVGElement>(selector)];
  all.at((all.indexOf(document.activeElement as SVGElement) + 1) % all.length)?.focus();
}

function focusIn(panel: Tab, selector: string): void {
  showPanel(panel);
  // The panel must be drawn before it can take the focus.
  queueMicrotask(() => document.querySelector<HTMLElement>(selector)?.focus());
}

export function onKey(event: KeyboardEvent): void {
  const target = event.target as HTMLElement;
  const key = NAMES[event.key] ?? event.key;
  // Some keyboards need Alt or AltGr for brackets.
  const isModified = event.metaKey || (event.altKey ? !'[]'.includes(key) : event.ctrlKey);
  if (event.defaultPrevented || isModified || document.querySelector('dialog[open]') !== null)
    return;
  if (target.matches('input, select, textarea, .cm-content')) {
    if (key === 'Escape') target.blur();
    return;
  }
  const isNative =
    key === 'Space'
      ? target.matches('button')
      : '↑↓'.includes(key) && target.matches('section, .captions');
  const shortcut = SHORTCUTS.find(([keys]) => keys.includes(key));
  if (shortcut === undefined || isNative) return;
  event.preventDefault();
  const [keys, , act] = shortcut;
  act(key === keys.at(-1) ? 1 : -1);
}
