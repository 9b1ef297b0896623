// The middle of the page: the story, the ring, and how to change the run.

import { computed } from '@preact/signals';
import { counted, printable } from '../../../sim/view/index.ts';
import { STORIES } from '../content/index.ts';
import { cutsAt, lastWhere, momentOf, sentenceOf } from '../model/queries.ts';
import { isViewer, visit } from '../state/address.ts';
import { hidesPanels, showPanel } from '../state/preferences.ts';
import { activity, isRecorded } from '../state/session.ts';
import { currentStep, outdatedFrom, steps, travelTo, turnStep } from '../state/story.ts';
import { goToLine, hasFailedYet, isPlaying, row, selected } from '../state/time.ts';
import { run, shown, timeline, versions } from '../state/versions.ts';
import { Icon, IconButton, pressable, Prose } from './common.tsx';
import { changesMembers, Configurations } from './configurations.tsx';
import { Versions } from './controls.tsx';
import { openClusterMenu, openNextMenu } from './menu.tsx';
import { Faults } from './faults.tsx';
import { wave } from './ring/link.tsx';
import { Ring } from './ring/ring.tsx';
import { Cell, PendingDot } from './symbols.tsx';
import { Contrast } from './why.tsx';

const CAUSES_MAX = 3;

export function Stage() {
  return (
    <section class="stage" aria-label="Cluster">
      {steps.value.length > 0 ? <Story /> : <LatestEvent />}
      <Goal />
      {isViewer.value && <Contrast facts={run.value?.explanation?.contrast ?? []} />}
      <Causes />
      <Ring />

      <Configurations />
      {partition.value !== '' && <p class="voters">{partition.value}</p>}
      <Faults />
      <Key />
      <div class="stage-foot">
        <Versions />
        {hidesPanels.value && (
          <button id="panels" class="outlined" onClick={() => showPanel('scenario')}>
            Scenario<span class="roomy"> and events</span>
          </button>
        )}
        {versions.value.length === 1 && (
          <p>
            {isRecorded.value
              ? 'This run is a recording. To change it, edit the scenario and type the command above.'
              : 'Pick a node or a message, or drag across links.'}
          </p>
        )}
        {!isRecorded.value && (
          <button
            id="write"
            class="outlined"
            aria-haspopup="dialog"
            onClick={({ currentTarget }) => openClusterMenu(currentTarget.getBoundingClientRect())}
          >
            Write, read…
          </button>
        )}
        {!isRecorded.value && (
          <button
            class="outlined"
            aria-haspopup="dialog"
            onClick={({ currentTarget }) => openNextMenu(currentTarget.getBoundingClientRect())}
          >
            What next?
          </button>
        )}
      </div>
    </section>
  );
}

/** The lines that cause the failure, for a screen on which the scenario is out of sight. */
function Causes() {
  const blamed = run.value?.explanation?.blamed ?? [];
  if (blamed.length === 0) return null;
  const lines = shown.value?.scenario.text.split(/\r\n|\n|\r/) ?? [];
  return (
    <ul class="causes">
      {blamed.slice(0, CAUSES_MAX).map((line) => (
        <li>
          <a {...pressable(() => goToLine(line))}>
            <small>line {line}</small> <code>{printable(lines[line - 1]?.trim() ?? '')}</code>{' '}
            <b>← cause</b>
          </a>
        </li>
      ))}
      {blamed.length > CAUSES_MAX && (
        <li>and {counted(blamed.length - CAUSES_MAX, 'more line')}</li>
      )}
    </ul>
  );
}

function Key() {
  return (
    <p class="key">
      {!isRecorded.value && <span>Arc: election timer.</span>}
      <span>Box: log entry with its term.</span>
      {(['committed', 'uncommitted', 'lost'] as const).map((look) => (
        <span>
          <svg viewBox="-9 -9 18 18" aria-hidden="true">
            <Cell term={1} size={14} look={look} />
          </svg>
          {look === 'lost' ? 'overwritten' : look}
        </span>
      ))}
      {changesMembers.value && (
        <span>
          <svg viewBox="-9 -9 18 18" aria-hidden="true">
            <Cell term={1} size={14} look="committed" isConfiguration />
          </svg>
          configuration
        </span>
      )}
      {timeline.value.slowLinks.some(({ links, others }) => links.size > 0 || others) && (
        <span>
          <svg class="slow" viewBox="-9 -9 18 18" aria-hidden="true">
            <path class="wire" d={`M-10 0${wave(20)}`} />
          </svg>
          slow link
        </span>
      )}
      {hasPending.value && (
        <span>
          <svg viewBox="-9 -9 18 18" aria-hidden="true">
            <PendingDot />
          </svg>
          pending
        </span>
      )}
    </p>
  );
}

const hasPending = computed(() => {
  const { requests, lanes } = timeline.value;
  return requests.length > 0 || lanes.some(({ writing }) => writing.length > 0);
});

/** The groups of the network, in runs that split it. */
const partition = computed(() => {
  if (timeline.value.partitions.length === 0) return '';
  const { groups } = cutsAt(timeline.value, row.value);
  const names = groups.map((group) => `n${group.join(' n')}`);
  return groups.length === 0 ? '\u00a0' : `Partition: ${names.join(' | ')}`;
});

function Story() {
  const [at, count] = [currentStep.value, steps.value.length];
  return (
    <div class="story">
      {count > 1 && (
        <IconButton
          icon="back"
          label="Previous step of the story"
          aria-disabled={at === 0}
          onClick={() => turnStep(-1)}
        />
      )}
      {/* All captions share one place, so that the ring does not move from step to step. */}
      <div class="captions" aria-live="polite" tabindex={0}>
        {steps.value.map(({ text, end, isTask }, step) => (
          <p class={step === at ? 'caption' : 'unseen'}>
            {count > 1 && (
              <small>
                {step + 1}/{count}{' '}
              </small>
            )}
            <Prose text={text} />
            {!isTask && end.row > outdatedFrom.value && (
              <small> (written before your change)</small>
            )}
          </p>
        ))}
      </div>
      {count > 1 && (
        <button
          class="primary"
          aria-label="Next step of the story"
          aria-disabled={at === count - 1}
          onClick={() => turnStep(1)}
        >
          <span class="roomy">Next</span>
          <Icon name="forward" />
        </button>
      )}
    </div>
  );
}

/** The caption of a scenario without comments. */
function LatestEvent() {
  const { marks, events } = timeline.value;
  const told =
    selected.value >= 0
      ? selected.value
      : (marks[lastWhere(marks, (mark) => mark.row <= row.value)]?.row as number | undefined);
  const failed = hasFailedYet.value && selected.value < 0 ? run.value?.explanation : null;
  return (
    <div class="story">
      <p class="caption latest" aria-live={isPlaying.value ? 'off' : 'polite'}>
        {failed ? (
          <>
            <b class="bad">
              ✕ <Prose text={failed.headline} />
            </b>
            {row.value < failed.outcomeRow && <small class="outlook">{failed.outlook}</small>}
          </>
        ) : told === undefined ? (
          (run.value?.test ??
          (activity.value === 'idle'
            ? 'The cluster appears here once the scenario runs.'
            : 'Loading…'))
        ) : (
          <>
            <small>tick {events.tick[told]} </small>
            {sentenceOf(timeline.value, told)}
          </>
        )}
      </p>
    </div>
  );
}

/** The story whose task the user has seen. The task stays in sight while the user goes back to solve it. */
let assigned = '';

function Goal() {
  const goal = run.value?.narration.goal;
  const file = shown.value?.scenario.file ?? '';
  const isTold = steps.value.at(currentStep.value)?.isTask === true;
  if (isTold) assigned = file;
  if (!goal || (assigned !== file && versions.value.length < 2)) return null;
  const { task, condition, metAt } = goal;
  const next = isViewer.value ? undefined : STORIES.find((_, at) => STORIES[at - 1]?.path === file);
  if (metAt === null) {
    return (
      <p class="goal" role="status" title={`The viewer checks: ${condition}`}>
        <span>
          <b>○ Not yet</b>{' '}
          <Prose text={isTold ? 'The viewer checks each change that you make.' : task} />
        </span>
      </p>
    );
  }
  const { marks, events } = timeline.value;
  const result = marks.findLast(
    (mark) => mark.row <= metAt && events.tick[mark.row] === events.tick[metAt],
  );
  return (
    <p class="goal met" role="status">
      {row.value < metAt ? (
        <>
          <span>
            <b>That will work.</b>
          </span>
          <button class="outlined" onClick={() => travelTo(momentOf(timeline.value, metAt))}>
            Watch it
          </button>
        </>
      ) : (
        <>
          <span>
            <b>✓ Done</b> at tick {events.tick[metAt] ?? 0}
            {result && `: ${sentenceOf(timeline.value, result.row)}`}
          </span>
          {next && (
            <button class="outlined" title={next.title} onClick={() => visit(`story=${next.id}`)}>
              Next story
            </button>
          )}
        </>
      )}
    </p>
  );
}
