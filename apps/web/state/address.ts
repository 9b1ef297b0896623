// Links and files: what the page opens, and how its state becomes a link again.

import { effect, signal, untracked } from '@preact/signals';
import { migratedLink } from '../../../dsl/migrations/index.ts';
import { GALLERY, STORIES } from '../content/index.ts';
import { decoderFor } from '../../page-data/decoding.ts';
import {
  decodeLink,
  encodeLink,
  type Link,
  otherRunSentence,
  type Scenario,
  shareText,
  withMoment,
} from '../../page-data/index.ts';
import { carriedText, HOMEPAGE, loadScenario, VERSION } from '../common/host.ts';
import type { Subject } from '../engine/protocol.ts';
import type { Edit } from '../engine/edit-store.ts';
import { momentOf } from '../model/queries.ts';
import type { Moment } from '../model/timeline.ts';
import { edits, guardUnsavedText } from './edits.ts';
import { type EntryState, followHistory, setEntry } from './history.ts';
import { notices, notify, notifyError } from './notices.ts';
import { hidesPanels, isEmbedded } from './preferences.ts';
import {
  activity,
  draft,
  isSame,
  isStale,
  lastEdit,
  open,
  openCarried,
  opened,
  origin,
  setBug,
  warmUp,
} from './session.ts';
import { goToStep } from './story.ts';
import { goTo, moment, row, tick } from './time.ts';
import { run, timeline } from './versions.ts';

const FILE_BYTES_MAX = 1_000_000;
/** Browsers limit how often a page may change its address. */
const ADDRESS_PAUSE_MS = 200;
const BLANK = `test "my scenario"
cluster of 3
tick until one leader
client 1 writes x = 1
tick 30
`;

/** The current entry of the history, as it was opened. */
interface Entry {
  readonly state: EntryState;
  /** Undefined if the link is older than the edit. */
  fragment: string | undefined;
  /** The scenario that was open before. While it still is, the entry has not been loaded. */
  previous: Scenario | undefined;
  subject?: Subject;
  arrival?: Moment;
}

/** Whether this is a file with one run, which cannot load stories or the gallery. */
export const isViewer = signal(false);

let entry: Entry | undefined;
/** The key of the edit in the history's current entry. */
let recordedKey: string | undefined;
let pending: ReturnType<typeof setTimeout> | undefined;

/** Opens what the file or the address holds, and keeps the address up to date. */
export function start(): void {
  warmUp();
  guardUnsavedText();
  isViewer.value = carriedText() !== null;
  followHistory((fragment, state) => void openEntry(fragment, state));
  addEventListener('beforeunload', cancelUpdate);
  effect(() => {
    const edit = lastEdit.value;
    untracked(() => recordEdit(edit));
  });
  effect(() => {
    void [draft.value, activity.value, moment.value];
    cancelUpdate();
    pending = setTimeout(() => void updateAddress(), ADDRESS_PAUSE_MS);
  });
}

function cancelUpdate(): void {
  clearTimeout(pending);
  pending = undefined;
}

function isLoaded(given: Entry | undefined): given is Entry {
  return given !== undefined && given.previous !== opened.value;
}

function stateOf(edit: Edit): EntryState {
  return { edit, isUnsaved: edits.isRefused(edit) };
}

/** Lets a reload find an edit. If the storage has it, its key is enough, and that rarely changes. */
function recordEdit(edit: Edit | undefined): void {
  if (edit === undefined || !isLoaded(entry)) return;
  if (edit.key !== recordedKey || !edits.has(edit)) setEntry('replaceState', stateOf(edit));
  recordedKey = edit.key;
}

async function updateAddress(): Promise<void> {
  const [mine, timer] = [entry, pending];
  if (!isLoaded(mine)) return;
  const edit = lastEdit.value;
  const isAsOpened = edit === undefined || isSame(draft.value, mine.subject);
  const state = isAsOpened ? mine.state : stateOf(edit);
  let { fragment } = mine;
  // A story keeps its short link, and a link keeps the hash that it was made with.
  if (!isAsOpened || fragment === undefined) fragment = await fragmentOfMoment().catch(() => '');
  else if (!isStale.value && moment.value !== mine.arrival)
    fragment = withMoment(fragment, linkedMoment());
  if (mine !== entry || timer !== pending) return;
  setEntry('replaceState', state, fragment);
  recordedKey = state.edit?.key;
}

/** Opens a link within the page. The browser's back button returns. */
export function visit(fragment: string, state: EntryState = {}): void {
  setEntry('pushState', state, fragment);
  void openEntry(fragment, state);
}

/** Opens a copy of a saved edit. */
export function visitEdit(edit: Edit): void {
  visit('', { edit: { ...edit, key: '' } });
}

function visitScenario(file: string, text: string): void {
  const scenario = scenarioOf(file, text);
  visitEdit({ key: '', time: Date.now(), version: VERSION, scenario, bug: undefined });
}

export function visitBlank(): void {
  visitScenario('scenario.raft', BLANK);
}

function beginEntry(fragment: string, state: EntryState): Entry {
  activity.value = 'running';
  recordedKey = state.edit?.key;
  return (entry = { state, fragment, previous: opened.peek() });
}

async function openEntry(fragment: string, state: EntryState): Promise<void> {
  const mine = beginEntry(fragment, state);
  const decoded = await decodeLink(fragment, VERSION);
  if (mine !== entry) return;
  let { link, problem } = decoded;
  isEmbedded.value ||= link.embed === true;
  if (state.edit !== undefined) {
    const { scenario, bug, version } = edits.newest(state.edit);
    const edited = {
      scenario: { ...scenario, text: migratedLink(scenario.text, version).text },
      bug,
    };
    if (!isSame(edited, subjectOf(link)))
      [link, problem, mine.fragment] = [edited, null, undefined];
  }
  notices.value = problem === null ? [] : [problem.sentence];
  if (state.edit !== undefined && state.isUnsaved === true) edits.saveAgain(state.edit);
  if (state.trace !== undefined)
    notify(`The viewer does not keep trace files. To see ${state.trace}, open it again.`);
  const carried = carriedText();
  const arrive = arrivalAt(link, mine);
  if (carried === null) await openLink(link, mine, arrive);
  else await openCarried(carried, arrive, subjectOf(link));
  // A run without the link's bug differs for a reason that has its own notice.
  const isComparable =
    mine === entry && isSame(draft.value, mine.subject) && draft.value.bug === link.bug;
  const other = isComparable ? otherRunSentence(link, hashOfDraft()) : undefined;
  if (other !== undefined) notify(other);
}

function subjectOf({ scenario, bug }: Link): Subject | undefined {
  return scenario && { scenario, bug };
}

/** Returns the function that goes to a link's moment, once its run is there. */
function arrivalAt({ at, tick: later }: Link, mine: Entry): () => void {
  return () => {
    if (at !== undefined) goTo(momentOf(timeline.value, at - 1 - timeline.value.skipped, later));
    mine.subject = draft.value;
    mine.arrival = moment.value;
  };
}

async function openLink(link: Link, mine: Entry, arrive: () => void): Promise<void> {
  const galleryBug = GALLERY.find(({ bug }) => bug === link.bug);
  const story = STORIES.find(({ id }) => id === link.story);
  if (link.bug !== galleryBug?.bug)
    notify(
      'The bug gallery does not have the bug in this link, so the built-in Raft runs without it.',
    );
  if (link.story !== story?.id) notify('This version does not have the story in this link.');
  const path = link.shipped ?? story?.path ?? galleryBug?.path ?? STORIES[0].path;
  const scenario = link.scenario ?? (await shippedScenario(path));
  if (mine !== entry) return;
  origin.value = null;
  const isGuided = (link.scenario ?? link.shipped ?? galleryBug) === undefined;
  // Also before the run is there, so that the panels do not flash up.
  hidesPanels.value = isGuided;
  const show = (): void => {
    hidesPanels.value = isGuided;
    if (isGuided) goToStep(0);
    arrive();
  };
  mine.subject = { scenario, bug: galleryBug?.bug };
  // A bug of the gallery runs on the correct engine first, so that both runs are there to compare.
  if (galleryBug === undefined || link.scenario !== undefined) await open(mine.subject, show);
  else if (await open({ scenario, bug: undefined })) await setBug(galleryBug.bug, arrive);
}

async function shippedScenario(path: string): Promise<Scenario> {
  try {
    return scenarioOf(path, await loadScenario(path));
  } catch (error) {
    notifyError(error);
    return scenarioOf('scenario.raft', BLANK);
  }
}

function scenarioOf(file: string, text: string): Scenario {
  return { file, text, used: [], test: 0, seed: '1' };
}

/** Opens a scenario or a trace from the user's disk. */
export async function openFile(file: File): Promise<void> {
  notices.value = [];
  if (!/\.raft$/i.test(file.name)) await openTrace(file);
  else if (file.size > FILE_BYTES_MAX)
    notify('This scenario is larger than 1 MB. Open it with `whitewater view`.');
  else {
    const bytes = new Uint8Array(await file.arrayBuffer());
    visitScenario(file.name, decoderFor(bytes).decode(bytes));
  }
}

/** A file that is refused leaves the page and its address as they are. */
function openTrace(file: File): Promise<unknown> {
  return openCarried(file, () => {
    entry = undefined;
    setEntry('pushState', { trace: file.name }, '');
  });
}

/** The hash of the run that the editor's text gives. Undefined unless that run has ended. */
function hashOfDraft(): string | undefined {
  return isStale.value || run.value?.verdict === 'interrupted' ? undefined : run.value?.hash;
}

/** The moment for a link. There is none while the picture is that of another text. */
function linkedMoment(): Link {
  if (isStale.value) return {};
  const { skipped, events } = timeline.value;
  const later = tick.value > (events.tick[row.value] ?? 0) ? tick.value : undefined;
  return { at: skipped + row.value + 1, tick: later };
}

/** The fragment of a link to this moment. Errors: see `encodeLink`. */
export function fragmentOfMoment(extra: Link = {}): Promise<string> {
  return encodeLink({ ...draft.value, hash: hashOfDraft(), ...linkedMoment(), ...extra }, VERSION);
}

/** The public playground if there is one, and otherwise this page. */
export function pageAddress(): string {
  return HOMEPAGE || location.href.replace(/[?#].*/, '');
}

/** The URL of this moment. Errors: see `encodeLink`. */
export async function linkToMoment(): Promise<string> {
  return shareText(pageAddress(), await fragmentOfMoment());
}
