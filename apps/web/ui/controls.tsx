// The controls for time, and the choice between the runs before and after a change.

import { grouped } from '../../../sim/index.ts';
import { stepEvent } from '../state/filter.ts';
import { showVersion, undo } from '../state/session.ts';
import {
  failureMoment,
  goTo,
  goToOutcome,
  isPlaying,
  jump,
  speed,
  SPEEDS,
  START,
  stepTick,
  tick,
  togglePlay,
} from '../state/time.ts';
import { run, shown, timeline, versions } from '../state/versions.ts';
import { stepZoom } from '../state/zoom.ts';
import { Icon, IconButton, Prose, verdictSign, verdictText } from './common.tsx';

export function Controls() {
  return (
    <div class="controls">
      <div class="transport">
        <IconButton
          icon="start"
          label="Go to the start"
          class="roomy"
          onClick={() => goTo(START)}
        />
        <IconButton icon="tickBack" label="Previous tick" onClick={() => stepTick(-1)} />
        <IconButton icon="back" label="Previous event" onClick={() => stepEvent(-1)} />
        <IconButton
          icon={isPlaying.value ? 'pause' : 'play'}
          label={isPlaying.value ? 'Pause' : 'Play'}
          class="primary"
          onClick={togglePlay}
        />
        <IconButton icon="forward" label="Next event" onClick={() => stepEvent(1)} />
        <IconButton icon="tickForward" label="Next tick" onClick={() => stepTick(1)} />
        <select
          aria-label="Speed"
          value={speed.value}
          onChange={({ currentTarget }) => (speed.value = Number(currentTarget.value))}
        >
          {SPEEDS.map((each) => (
            <option value={each}>{each}×</option>
          ))}
        </select>
      </div>
      <Clock />
      <div class="zoom">
        <IconButton icon="zoomOut" label="Zoom out" onClick={() => stepZoom(-1)} />
        <IconButton icon="zoomIn" label="Zoom in" onClick={() => stepZoom(1)} />
      </div>
      <div class="jumps" role="group" aria-label="Go to the next">
        <span class="roomy" aria-hidden="true">
          next
        </span>
        {(['election', 'commit', 'fault'] as const).map((kind) => (
          <button
            disabled={!timeline.value.marks.some((mark) => mark.kind === kind)}
            title={`Next ${kind}; with Shift, the previous one`}
            onClick={({ shiftKey }) => jump(shiftKey ? -1 : 1, kind)}
          >
            <Icon name={kind} />
            {kind}
          </button>
        ))}
        {failureMoment.value !== null && (
          <button class="bad" onClick={goToOutcome}>
            <Icon name="failure" />
            failure
          </button>
        )}
      </div>
    </div>
  );
}

function Clock() {
  return (
    <span class="clock">
      <b>tick {grouped(tick.value)}</b> of{' '}
      {grouped(Math.max(run.value?.ticks ?? 0, timeline.value.events.tick.at(-1) ?? 0))}
    </span>
  );
}

export function Versions() {
  if (versions.value.length < 2) return null;
  return (
    <div class="versions" role="group" aria-label="The runs before and after the last change">
      {versions.value.slice(-2).map((version, at) => (
        <button
          aria-pressed={version === shown.value}
          title={verdictText(version.run)}
          onClick={() => showVersion(at === 0 ? 'previous' : 'latest')}
        >
          <span class={version.run.explanation === null ? '' : 'bad'}>
            {verdictSign(version.run)}
          </span>{' '}
          <Prose text={versionName(at === 0 ? 'previous' : 'latest')} />
        </button>
      ))}
      <IconButton icon="undo" label="Undo the last change" onClick={undo} />
    </div>
  );
}

/** What the runs before and after the last change are called. */
export function versionName(which: 'previous' | 'latest'): string {
  const label = versions.value.at(-1)?.label ?? '';
  if (which === 'latest') return label;
  return label === 'with the bug' && versions.value.at(-2)?.bug === undefined
    ? 'without the bug'
    : 'as it was';
}
