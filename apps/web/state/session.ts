// The scenario that the user works on. Every change to it is a new text, which runs again from the start.

import { batch, computed, signal } from '@preact/signals';
import type { Diagnostic } from '../../../dsl/index.ts';
import type { CarriedRun, Scenario } from '../../page-data/index.ts';
import { Engine } from '../engine/client.ts';
import type { Point, Run, Subject } from '../engine/protocol.ts';
import type { Offer, Target } from '../fork/index.ts';
import { toggleLine } from '../fork/switches.ts';
import { VERSION } from '../common/host.ts';
import { endOfTick, momentAt, momentOf, translated } from '../model/queries.ts';
import type { Edit } from '../engine/edit-store.ts';
import { edits } from './edits.ts';
import { notify, notifyError, notifyOnce } from './notices.ts';
import { hidesPanels, showPanel, tab } from './preferences.ts';
import { travelTo } from './story.ts';
import { goTo, goToOutcome, moment, row, tick } from './time.ts';
import {
  divergence,
  other,
  run,
  shown,
  showsPrevious,
  timeline,
  type Version,
  versions,
} from './versions.ts';

/** Seconds that a run may take before the user asks for more. */
const RUN_SECONDS = 10;
const TYPING_PAUSE_MS = 250;
const PREVIEW_MS = 500;
const VERSIONS_MAX = 12;
const EDITED = 'with your edit';

/** What the editor and the header hold. It is ahead of the shown version while it runs or has errors. */
export const draft = signal<Subject>({
  scenario: { file: 'scenario.raft', text: '', used: [], test: 0, seed: '1' },
  bug: undefined,
});
export const diagnostics = signal<readonly Diagnostic[]>([]);
export const activity = signal<'running' | 'explaining' | 'idle'>('running');
/** What an HTML file or a trace file says about its run. */
export const origin = signal<
  (Omit<CarriedRun, 'recorded'> & { readonly isRecorded: boolean }) | null
>(null);
/** Whether an HTML file has opened an edit or a link, instead of its own run. */
export const isInPlaceOfCarried = signal(false);
/** The scenario as it was opened. */
export const opened = signal(draft.value.scenario);

export const isRecorded = computed(() => origin.value?.isRecorded === true);
/** Whether the picture is that of another text than the editor's. */
export const isStale = computed(() => !isSame(draft.value, shown.value));

/** The last change of the draft since it was opened. */
export const lastEdit = signal<Edit | undefined>(undefined);

let engine = new Engine(undefined);
/** Counts requests for runs. Only the answer to the last one is shown. */
let latest = 0;
let typing: ReturnType<typeof setTimeout> | undefined;

export function isSame({ scenario, bug }: Subject, version: Subject | undefined): boolean {
  const fields = ['file', 'text', 'seed', 'test'] as const;
  return (
    version !== undefined &&
    bug === version.bug &&
    fields.every((field) => scenario[field] === version.scenario[field]) &&
    String(scenario.used) === String(version.scenario.used)
  );
}

/** Every change of the draft goes through here, so that it is saved before it runs. */
function setDraft(subject: Subject, isTyped = false): void {
  batch(() => {
    if (!isSame(subject, draft.value)) {
      const isChanged = subject.scenario.text !== opened.value.text;
      lastEdit.value = edits.save(subject, { isTyped, isChanged });
    }
    draft.value = subject;
  });
}

/** Puts another scenario into the editor. What was typed into the previous one stays saved. */
function startOver(subject: Subject): void {
  edits.begin();
  batch(() => {
    draft.value = subject;
    opened.value = subject.scenario;
    lastEdit.value = undefined;
  });
}

function engineFor(bug: string | undefined, seconds = RUN_SECONDS): Engine {
  if (engine.bug !== bug) {
    engine.close();
    engine = new Engine(bug);
  }
  engine.seconds = seconds;
  return engine;
}

/** Starts the worker while the scenario is still loading. */
export function warmUp(): void {
  engine.hasWorker().catch(notifyError);
}

/** Does some work in place of any earlier work, and reports its errors. */
async function work(task: (isWanted: () => boolean) => Promise<void>): Promise<boolean> {
  const mine = (latest += 1);
  const isWanted = (): boolean => mine === latest;
  clearTimeout(typing);
  activity.value = 'running';
  await task(isWanted).catch((error: unknown) => isWanted() && notifyError(error));
  if (isWanted()) activity.value = 'idle';
  return isWanted();
}

/** Runs a subject, calls `show` with the run, and then looks for the cause of a failure. False if later work replaced it. */
function compute(
  subject: Subject,
  show: (made: Run) => void,
  seconds = RUN_SECONDS,
): Promise<boolean> {
  return work(async (isWanted) => {
    setDraft(subject);
    const simulator = engineFor(subject.bug, seconds);
    if (!(await simulator.hasWorker()))
      notifyOnce(
        'This browser allows no workers here, so the viewer responds slowly during long runs.',
      );
    const { run: made, diagnostics: found } = await simulator.call('run', subject, seconds);
    if (!isWanted()) return;
    diagnostics.value = found;
    if (made === null) return batch(showErrors);
    batch(() => show(made));
    // On an engine of the gallery, the cause is its bug and not a line.
    if (made.explanation === null || subject.bug !== undefined) return;
    activity.value = 'explaining';
    const explanation = await simulator.call('findCause', seconds);
    if (explanation === null || !isWanted()) return;
    versions.value = versions.value.map((each) =>
      each.run === made ? { ...each, run: { ...made, explanation } } : each,
    );
  });
}

/** The last run that worked stays in sight, unless it belongs to another scenario. */
function showErrors(): void {
  showPanel('scenario');
  if (draft.value.scenario !== opened.value) return;
  versions.value = [];
  goToOutcome();
}

function showOnly(version: Version): void {
  showsPrevious.value = false;
  versions.value = [version];
  goToOutcome();
  showPanel(version.run.explanation === null ? 'scenario' : 'why');
}

/** Starts over with a subject. `arrive` moves to the first moment, if that is not the outcome. */
export function open(
  subject: Subject,
  arrive?: () => void,
  seconds = RUN_SECONDS,
): Promise<boolean> {
  const show = (made: Run): void => {
    showOnly({ ...subject, run: made, label: '' });
    arrive?.();
  };
  return batch(() => {
    startOver(subject);
    return compute(subject, show, seconds);
  });
}

/**
 * Opens the packed run of an HTML file, or a trace file. If `wanted` is another subject than the
 * file's, that is opened instead. `arrive` is as for `open`.
 */
export function openCarried(
  source: string | Blob,
  arrive: () => void,
  wanted?: Subject,
): Promise<boolean> {
  return work(async (isWanted) => {
    // The user's own files get more time than a stranger's link.
    const seconds = 6 * RUN_SECONDS;
    const { carried, run: recorded } = await engineFor(undefined, seconds).call(
      'read',
      source,
      VERSION,
    );
    if (!isWanted()) return;
    const subject = { scenario: carried.scenario, bug: undefined };
    isInPlaceOfCarried.value = wanted !== undefined && !isSame(wanted, subject);
    if (wanted !== undefined && isInPlaceOfCarried.value) {
      origin.value = null;
      return void (await open(wanted, arrive, seconds));
    }
    origin.value = { ...carried, isRecorded: recorded !== null && carried.isPreview !== true };
    carried.notices.forEach(notify);
    if (recorded === null) return void (await open(subject, arrive, seconds));
    batch(() => {
      startOver(subject);
      diagnostics.value = [];
      showOnly({ ...subject, run: recorded, label: '' });
      arrive();
    });
    if (carried.isPreview !== true) return;
    // The preview is drawn first. Its events are the same, so the moment stays.
    await new Promise((drawn) => setTimeout(drawn, PREVIEW_MS));
    const replace = (made: Run): void => {
      if (made.hash === recorded.hash) versions.value = [{ ...subject, run: made, label: '' }];
    };
    if (isWanted()) await compute(subject, replace, seconds);
  });
}

/** Runs a changed subject, and keeps the shown run beside it. */
function change(subject: Subject, label: string, arrive: () => void): Promise<boolean> {
  return compute(subject, (made) => {
    const kept = versions.value.slice(-VERSIONS_MAX, showsPrevious.value ? -1 : undefined);
    const isReverted = isSame(subject, kept.at(-2));
    if (isReverted || (label === EDITED && kept.at(-1)?.label === EDITED)) kept.pop();
    const same = isSame(subject, kept.at(-1)) ? kept.pop() : undefined;
    showsPrevious.value = false;
    hidesPanels.value = false;
    versions.value = [...kept, { ...subject, run: made, label: same?.label ?? label }];
    arrive();
  });
}

function withScenario(fields: Partial<Scenario>): Subject {
  return { ...draft.value, scenario: { ...draft.value.scenario, ...fields } };
}

export function edit(text: string): void {
  latest += 1;
  activity.value = 'running';
  setDraft(withScenario({ text }), true);
  clearTimeout(typing);
  typing = setTimeout(() => void change(draft.value, EDITED, goToOutcome), TYPING_PAUSE_MS);
}

export function switchLine(line: number): void {
  const before = draft.value.scenario.text;
  const text = toggleLine(before, line);
  if (text === before || isRecorded.value) return;
  void change(
    withScenario({ text }),
    `${text.length > before.length ? 'without' : 'with'} line ${line}`,
    () => {
      const [first = -1] = divergence.value ?? [];
      if (first < 0) goToOutcome();
      else goTo(endOfTick(timeline.value, timeline.value.events.tick[first]));
    },
  );
}

export function setSeed(seed: string): void {
  void change(withScenario({ seed }), `with seed ${seed}`, goToOutcome);
}

export function setTest(test: number): void {
  const subject = withScenario({ test });
  void compute(subject, (made) => showOnly({ ...subject, run: made, label: '' }));
}

/** `arrive` is as for `open`. */
export function setBug(bug: string | undefined, arrive?: () => void): Promise<boolean> {
  return change(
    { ...draft.value, bug },
    `${bug === undefined ? 'without' : 'with'} the bug`,
    () => {
      goToOutcome();
      tab.value = 'why';
      arrive?.();
    },
  );
}

/** Runs an interrupted test again, for up to a minute. */
export function runLonger(): void {
  const subject = draft.value;
  void compute(subject, (made) => showOnly({ ...subject, run: made, label: '' }), 60);
}

/** Ends the run, and shows what it has done so far. A worker that does not react is ended. */
export function stop(): void {
  const stuck = engine;
  const force = setTimeout(() => stuck.close(), 3000);
  stuck
    .call('stop')
    .catch(notifyError)
    .finally(() => clearTimeout(force));
}

function here(): Point {
  return { event: row.value + timeline.value.skipped, tick: tick.value };
}

/** The statements that make sense for a target at this moment. */
export function offersFor(target: Target): Promise<readonly Offer[]> {
  return engineFor(draft.value.bug).call('offers', draft.value.scenario, here(), target);
}

/** Forks the run at this moment. */
export function forkWith(...offers: Offer[]): void {
  const point = here();
  void work(async (isWanted) => {
    const forked = await engineFor(draft.value.bug).call(
      'fork',
      draft.value.scenario,
      point,
      offers,
    );
    if (!isWanted()) return;
    if (!forked.ok) return notify(forked.reason);
    await change(
      withScenario({ text: forked.text }),
      `with \`${offers.map(({ statement }) => statement).join('; ')}\``,
      () => {
        const { skipped, events } = timeline.value;
        let last = forked.event - skipped;
        while (forked.lines.includes(events.line[last + 1]) && events.kind[last + 1] === 'fault')
          last++;
        goTo(momentOf(timeline.value, last, point.tick));
        // The change that solves a task plays on to its result.
        const metAt = run.value?.narration.goal?.metAt ?? null;
        if (metAt !== null && other.value?.run.narration.goal?.metAt === null)
          travelTo(momentOf(timeline.value, metAt));
      },
    );
  });
}

/** Runs an `explore` line from this moment. Only a finding changes the scenario. */
export function exploreWith(line: string): void {
  const point = here();
  void work(async (isWanted) => {
    const { bug, scenario } = draft.value;
    const { summary, text } = await engineFor(bug).call(
      'explore',
      scenario,
      point,
      line,
      RUN_SECONDS,
    );
    if (!isWanted()) return;
    notify(summary);
    if (text === null) return;
    edits.keepTyped();
    await change(withScenario({ text, test: 0 }), 'as `explore` found it', goToOutcome);
  });
}

/** Shows the version before the last change, or the one after it, at the same moment. */
export function showVersion(which: 'previous' | 'latest'): void {
  if (versions.value.length < 2) return;
  const before = timeline.value;
  void work(async () =>
    batch(() => {
      showsPrevious.value = which === 'previous';
      const { scenario, bug } = shown.value ?? draft.value;
      if (scenario.text !== draft.value.scenario.text) edits.keepTyped();
      setDraft({ scenario, bug });
      diagnostics.value = [];
      goTo(momentAt(timeline.value, translated(moment.value.x, before, timeline.value)));
    }),
  );
}

/** Takes back the last change. */
export function undo(): void {
  if (versions.value.length < 2) return;
  batch(() => {
    showVersion('previous');
    versions.value = versions.value.slice(0, -1);
    showsPrevious.value = false;
  });
}

/** The command of a file from `view`, while its run is shown. Any other run needs its download. */
export const carriedCommand = computed(() => {
  const carried = origin.value;
  const isShown = carried && isSame({ scenario: carried.scenario, bug: undefined }, shown.value);
  return isShown ? carried.reproduce : undefined;
});
