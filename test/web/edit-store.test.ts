// No edit overwrites another.

import { expect, it } from 'vitest';
import { EditStore } from '../../apps/web/engine/edit-store.ts';

/** A storage with room for some entries, and a function that opens a tab on it. */
function browser(room = Infinity) {
  const entries = new Map<string, string>();
  const storage = {
    get length() {
      return entries.size;
    },
    key: (at: number) => [...entries.keys()][at],
    getItem: (key: string) => entries.get(key) ?? null,
    removeItem: (key: string) => void entries.delete(key),
    setItem(key: string, value: string) {
      if (!entries.has(key) && entries.size >= room) throw new Error('full');
      entries.set(key, value);
    },
  };
  const open = () =>
    new EditStore(
      () => storage,
      '2.0.0',
      () => undefined,
    );
  return { entries, open };
}

function save(tab: EditStore, text: string, isTyped = true, isChanged = true) {
  const scenario = { file: 'a.raft', text, used: [], test: 0, seed: '1' };
  return tab.save({ scenario, bug: undefined }, { isTyped, isChanged });
}

const textsIn = (tab: EditStore) =>
  tab
    .list()
    .map(({ scenario }) => scenario.text)
    .sort();

it('each tab and each scenario has its own edit', () => {
  const { open } = browser();
  const [one, other] = [open(), open()];
  const first = save(one, 'a');
  save(other, 'b');
  save(one, 'aa');
  one.begin();
  save(one, 'c');
  expect(textsIn(open())).toEqual(['aa', 'b', 'c']);
  expect(open().newest(first).scenario.text).toBe('aa');
});

it('an undo keeps typed text, and forgets a click', () => {
  const tab = browser().open();
  for (const isTyped of [true, false]) {
    save(tab, isTyped ? 'typed' : 'clicked', isTyped);
    tab.keepTyped();
    save(tab, 'as it was', false, false);
  }
  expect(textsIn(tab)).toEqual(['typed']);
});

it('a full storage evicts nothing, and takes the refused edit once there is room', () => {
  const { open } = browser(1);
  const old = save(open(), 'old');
  const tab = open();
  save(tab, 'new');
  expect(textsIn(tab)).toEqual(['new', 'old']);
  expect(tab.hasUnsavedText).toBe(true);
  tab.delete(old);
  expect(textsIn(open())).toEqual(['new']);
  expect(tab.hasUnsavedText).toBe(false);
});

it('damaged entries are not listed', () => {
  const { entries, open } = browser();
  for (const [at, text] of ['{', 'null', '7', '{"scenario":{}}'].entries())
    entries.set(`whitewater-edit-${at}`, text);
  expect(open().list()).toEqual([]);
});
