// The page as a whole. The style sheets decide which panels fit side by side.

import { useSignalEffect } from '@preact/signals';
import { useRef } from 'preact/hooks';
import { grouped } from '../../../sim/index.ts';
import { printable } from '../../../sim/view/index.ts';
import { openFile, visit } from '../state/address.ts';
import { dismiss, notices } from '../state/notices.ts';
import { hidesPanels, type Tab, tab } from '../state/preferences.ts';
import { activity, isInPlaceOfCarried, isRecorded, isStale, runLonger } from '../state/session.ts';
import { run, timeline } from '../state/versions.ts';
import { IconButton, Prose, useSize } from './common.tsx';
import { classes } from '../common/classes.ts';
import { Controls } from './controls.tsx';
import { Dialogs } from './dialogs.tsx';
import { Events } from './events.tsx';
import { Header } from './header.tsx';
import { Menu } from './menu.tsx';
import { TimelineView } from './timeline/timeline.tsx';
import { ScenarioPanel } from './scenario.tsx';
import { Stage } from './stage.tsx';
import { StatePanel } from './state-panel.tsx';
import { hasWhy, Why } from './why.tsx';

/** The width above which the scenario and the explanation are always in sight. As in layout.css, in pixels at normal text size. */
const WIDE = 1120;

export function App() {
  const main = useRef<HTMLElement>(null);
  const { width, zoom } = useSize(main);
  const tabs: readonly Tab[] =
    width / zoom > WIDE
      ? ['events', 'state']
      : hasWhy.value
        ? ['scenario', 'why', 'events', 'state']
        : ['scenario', 'events', 'state'];
  const front = tabs.includes(tab.value) ? tab.value : tabs[0];
  useSignalEffect(() => {
    document.title = run.value === undefined ? 'Whitewater' : `${run.value.test} · Whitewater`;
  });
  return (
    <div
      class={classes({
        page: true,
        plain: hidesPanels.value,
        stale: isStale.value && activity.value === 'idle',
      })}
      data-activity={activity.value}
      onDragOver={(event) => event.preventDefault()}
      onDropCapture={onDrop}
    >
      <Header />
      <Notices />
      <main ref={main} data-tab={front}>
        <ScenarioPanel />
        <Stage />
        <section class="time" aria-label="Time">
          <Controls />
          <TimelineView />
        </section>
        <div class="inspector">
          <Why />
          <nav class="tabs" aria-label="Panels">
            {tabs.map((name) => (
              <button key={name} aria-pressed={name === front} onClick={() => (tab.value = name)}>
                {name}
              </button>
            ))}
          </nav>

          {front === 'events' && <Events />}
          {front === 'state' && <StatePanel />}
        </div>
      </main>
      <Menu />
      <Dialogs />
    </div>
  );
}

function onDrop(event: DragEvent): void {
  const file = event.dataTransfer?.files.item(0);
  if (!file) return;
  event.preventDefault();
  void openFile(file);
}

/** What went wrong around the run, and what the page leaves out of it. */
function Notices() {
  const { skipped, end, beats, nodes, lanes } = timeline.value;
  return (
    <aside class="notices" aria-label="Notices" aria-live="polite">
      {notices.value.map((sentence) => (
        <p>
          <span>
            <Prose text={printable(sentence.slice(0, 600))} />
          </span>
          <IconButton icon="close" label="Dismiss" onClick={() => dismiss(sentence)} />
        </p>
      ))}
      {isInPlaceOfCarried.value && (
        <p>
          <span>This run differs from the one that the page was written with.</span>
          <button class="outlined" onClick={() => visit('')}>
            Open the original
          </button>
        </p>
      )}
      {run.value?.verdict === 'interrupted' && !isRecorded.value && (
        <p>
          <span>
            This run was stopped at tick {grouped(run.value.ticks)}, because it takes too long. The
            viewer shows what happened until then.
          </span>
          <button class="outlined" onClick={runLonger}>
            Run for a minute
          </button>
        </p>
      )}
      {skipped > 0 && (
        <p>
          <span>
            The viewer shows the last {grouped(end.row + 1)} events, from tick{' '}
            {grouped(beats[0].tick)} on, and leaves out the {grouped(skipped)} before them.{' '}
            <code>--trace</code> prints all of them in the terminal.
          </span>
        </p>
      )}
      {nodes > lanes.length && (
        <p>
          <span>
            The pictures show the first {lanes.length} of {grouped(nodes)} nodes. The list of events
            covers all of them.
          </span>
        </p>
      )}
    </aside>
  );
}
