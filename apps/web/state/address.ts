// Links and files: what the page opens, and how its state becomes a link again.

import { effect, signal } from '@preact/signals';
import { GALLERY, STORIES } from '../content/index.ts';
import { decoderFor } from '../../page-data/decoding.ts';
import {
  decodeLink,
  encodeLink,
  type Link,
  otherRunSentence,
  type Scenario,
} from '../../page-data/index.ts';
import { carriedText, loadScenario, VERSION } from '../common/host.ts';
import { momentOf } from '../model/queries.ts';
import { notices, notify, notifyError } from './notices.ts';
import { hidesPanels, isEmbedded, remember } from './preferences.ts';
import {
  activity,
  draft,
  isStale,
  open,
  openCarried,
  opened,
  origin,
  setBug,
  warmUp,
} from './session.ts';
import { goToStep } from './story.ts';
import { goTo, row, tick } from './time.ts';
import { run, timeline } from './versions.ts';

const FILE_BYTES_MAX = 1_000_000;
const BLANK = `test "my scenario"
cluster of 3
tick until one leader
client 1 writes x = 1
tick 30
`;

/** Whether this is a file with one run, which cannot load stories or the gallery. */
export const isViewer = signal(false);

/** Counts the links that were opened, so that a slow one does not replace a later one. */
let visits = 0;

/** Opens what the file or the address holds, and keeps the address up to date. */
export function start(): void {
  warmUp();
  const carried = carriedText();
  isViewer.value = carried !== null;
  if (carried !== null) return void openCarried(carried);
  addEventListener('hashchange', () => void openFragment(location.hash));
  void openFragment(location.hash);
  let saved: Scenario | undefined;
  effect(() => {
    const { scenario, bug } = draft.value;
    if (activity.value !== 'idle' || (scenario === opened.value && saved !== opened.value)) return;
    saved = opened.value;
    encodeLink({ scenario, bug, embed: isEmbedded.peek(), hash: hashOfDraft() }, VERSION).then(
      (fragment) => {
        setAddress('replaceState', fragment);
        remember('draft', fragment);
      },
      notifyError,
    );
  });
}

/** The hash of the run that the editor's text gives. Undefined unless that run has ended. */
function hashOfDraft(): string | undefined {
  const made = run.peek();
  return isStale.peek() || made?.verdict === 'interrupted' ? undefined : made?.hash;
}

function setAddress(how: 'pushState' | 'replaceState', fragment: string): void {
  if (!isEmbedded.peek()) history[how](null, '', `#${fragment}`);
}

/** Opens a link within the page. The browser's back button returns. */
export function visit(fragment: string): void {
  setAddress('pushState', fragment);
  void openFragment(fragment);
}

export async function visitBlank(): Promise<void> {
  visit(await encodeLink({ scenario: scenarioOf('scenario.raft', BLANK) }, VERSION));
}

async function openFragment(fragment: string): Promise<void> {
  activity.value = 'running';
  const { link, problem } = await decodeLink(fragment, VERSION);
  notices.value = problem === null ? [] : [problem.sentence];
  isEmbedded.value ||= link.embed === true;
  await openLink(link);
}

async function openLink(link: Link): Promise<void> {
  const mine = (visits += 1);
  const galleryBug = GALLERY.find(({ bug }) => bug === link.bug);
  const story = STORIES.find(({ id }) => id === link.story);
  if (link.bug !== galleryBug?.bug)
    notify(
      'The bug gallery does not have the bug in this link, so the built-in Raft runs without it.',
    );
  if (link.story !== story?.id) notify('This version does not have the story in this link.');
  const path = link.shipped ?? story?.path ?? galleryBug?.path ?? STORIES[0].path;
  const scenario = link.scenario ?? (await shippedScenario(path));
  if (mine !== visits) return;
  origin.value = null;
  const isGuided = (link.scenario ?? link.shipped ?? galleryBug) === undefined;
  // Also before the run is there, so that the panels do not flash up.
  hidesPanels.value = isGuided;
  const arrive = (): void => {
    hidesPanels.value = isGuided;
    if (link.at !== undefined)
      goTo(momentOf(timeline.value, link.at - 1 - timeline.value.skipped, link.tick));
    else if (isGuided) goToStep(0);
  };
  // A bug of the gallery runs on the correct engine first, so that both runs are there to compare.
  if (galleryBug === undefined || link.at !== undefined)
    await open({ scenario, bug: galleryBug?.bug }, arrive);
  else if (await open({ scenario, bug: undefined })) await setBug(galleryBug.bug);
  // A run without the link's bug differs for a reason that has its own notice.
  const isComparable = mine === visits && link.bug === galleryBug?.bug;
  const other = isComparable ? otherRunSentence(link, hashOfDraft()) : undefined;
  if (other !== undefined) notify(other);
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
  if (!/\.raft$/i.test(file.name)) await openCarried(file);
  else if (file.size > FILE_BYTES_MAX)
    notify('This scenario is larger than 1 MB. Open it with `whitewater view`.');
  else {
    const bytes = new Uint8Array(await file.arrayBuffer());
    await openLink({ scenario: scenarioOf(file.name, decoderFor(bytes).decode(bytes)) });
  }
}

/** The fragment of a link to this moment. Errors: see `encodeLink`. */
export function fragmentOfMoment(extra: Link = {}): Promise<string> {
  const { skipped, events } = timeline.value;
  const later = tick.value > (events.tick[row.value] ?? 0) ? tick.value : undefined;
  return encodeLink(
    { ...draft.value, hash: hashOfDraft(), at: skipped + row.value + 1, tick: later, ...extra },
    VERSION,
  );
}
