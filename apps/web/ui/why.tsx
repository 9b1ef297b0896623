// Why a run failed, how it differs from the run before the last change, and the story of a bug in the gallery.

import { computed } from '@preact/signals';
import { grouped } from '../../../sim/index.ts';
import { counted } from '../../../sim/view/index.ts';
import { GALLERY } from '../content/index.ts';
import type { Clause, Explanation, Fact } from '../model/explanation.ts';
import { happensIn, sentenceOf } from '../model/queries.ts';
import { isViewer, visit } from '../state/address.ts';
import { showsLogs } from '../state/filter.ts';
import { activity, isRecorded, setBug, showVersion, switchLine } from '../state/session.ts';
import { goToOutcome, select, selected } from '../state/time.ts';
import {
  divergence,
  other,
  run,
  shown,
  showsPrevious,
  timeline,
  versions,
} from '../state/versions.ts';
import { pressable, Prose, verdictSign, verdictText } from './common.tsx';
import { classes } from '../common/classes.ts';
import { versionName } from './controls.tsx';
import { Stacks } from './stacks.tsx';

const galleryBug = computed(
  () =>
    GALLERY.find(({ bug }) => bug === shown.value?.bug) ??
    GALLERY.find(({ path }) => path === shown.value?.scenario.file && !isRecorded.value),
);

/** Whether the panel has anything to say. */
export const hasWhy = computed(() =>
  Boolean(run.value?.explanation ?? other.value ?? galleryBug.value ?? run.value?.notes.length),
);

export function Why() {
  if (run.value === undefined || !hasWhy.value) return null;
  const { explanation, notes } = run.value;
  return (
    <section class="why" aria-label="Why" tabindex={0}>
      {explanation === null ? (
        <h2>
          {verdictSign(run.value)} The test{' '}
          {run.value.verdict === 'passed' ? 'passes' : `was ${run.value.verdict}`}
        </h2>
      ) : (
        <Headline {...explanation} />
      )}
      <GalleryBug />
      <Comparison />
      {explanation !== null && <Failure {...explanation} ticks={run.value.ticks} />}
      {notes.length > 0 && <h3>Notes</h3>}
      {notes.map((note) => (
        <p>
          <Prose text={note} />
        </p>
      ))}
    </section>
  );
}

/** What happened, and what shows it. */
function Headline({ headline, story, contrast, evidence }: Explanation) {
  return (
    <>
      <h2>
        <Prose text={headline} />
      </h2>
      {story !== '' && (
        <p class="told">
          <Prose text={story} />
        </p>
      )}
      <Contrast facts={contrast} />
      <Facts facts={evidence} />
    </>
  );
}

/** What was expected, above what was observed. */
export function Contrast({ facts }: { facts: readonly Fact[] }) {
  return (
    <div class="contrast">
      <Facts facts={facts} />
    </div>
  );
}

function Facts({ facts }: { facts: readonly Fact[] }) {
  if (facts.length === 0) return null;
  return (
    <dl>
      {facts.map(({ label, clauses }) => (
        <div>
          <dt>{label}</dt>
          <dd>
            <Sentence clauses={clauses} />
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Sentence({ clauses }: { clauses: readonly Clause[] }) {
  return (
    <>
      {clauses.map(({ text, row }) =>
        row < 0 ? (
          <Prose text={text} />
        ) : (
          <a
            class={classes({ chosen: selected.value === row })}
            title={`tick ${timeline.value.events.tick[row]}: ${sentenceOf(timeline.value, row)}`}
            {...pressable(() => select(row))}
          >
            <Prose text={text} />
          </a>
        ),
      )}
    </>
  );
}

function Failure({ ticks, ...explanation }: Explanation & { ticks: number }) {
  const { headline, trials, details, output, steps, difference, blamed, outcomeRow, property } =
    explanation;
  if (difference.length > 0)
    return (
      <>
        <p>
          - expected output, + what <code>show</code> prints now:
        </p>
        <pre>{difference.join('\n')}</pre>
      </>
    );
  return (
    <>
      <ol class="steps">
        {steps.map(({ tick, text, row, logs }) => (
          <li>
            <a
              class={classes({ chosen: selected.value === row })}
              {...pressable(() => select(row))}
            >
              <small>tick {grouped(tick)}</small>{' '}
              <span>
                <Prose text={text} />
              </span>
            </a>
            {showsLogs.value && logs.map((line) => <samp>{line}</samp>)}
          </li>
        ))}
        <li>
          <a
            class="bad"
            {...pressable(() => (outcomeRow < 0 ? goToOutcome() : select(outcomeRow)))}
          >
            <small>tick {grouped(timeline.value.events.tick[outcomeRow] ?? ticks)}</small>{' '}
            <span>
              ✕ <Prose text={headline} />
            </span>
          </a>
        </li>
      </ol>
      <Stacks stacks={explanation.stacks} />
      {activity.value === 'explaining' && <p>Looking for the lines that cause it…</p>}
      <Facts facts={trials} />
      {!isRecorded.value && blamed.length > 0 && (
        <p class="actions">
          {blamed.map((line) => (
            <button class="outlined" onClick={() => switchLine(line)}>
              Try without line {line}
            </button>
          ))}
        </p>
      )}
      {output !== '' && (
        <details>
          <summary>Last output ({counted(output.split('\n').length, 'line')})</summary>
          <pre>{output}</pre>
        </details>
      )}
      <details>
        <summary>Details</summary>
        {property && <p>The rule: {property.statement}</p>}
        <Facts facts={details} />
      </details>
    </>
  );
}

function Comparison() {
  if (other.value === undefined) return null;
  if (divergence.value === null) {
    const isPartial = timeline.value.skipped + other.value.run.timeline.skipped > 0;
    return (
      <p>
        {isPartial
          ? 'The two runs are too long to compare.'
          : 'The nodes do the same in both runs.'}
      </p>
    );
  }
  const rows = showsPrevious.value ? divergence.value.toReversed() : divergence.value;
  const sides = (['latest', 'previous'] as const).map((which, at) => {
    const its = versions.value[versions.value.length - 1 - at].run;
    return { which, its, row: rows[at], tick: its.timeline.events.tick[rows[at]] ?? its.ticks };
  });
  // If one run only does something more, the next event of the other one is unrelated.
  const isShared = sides.map(({ its, row, tick }, at) => {
    const rival = sides[1 - at];
    // A run that fails in this tick does not show whether the event would have followed.
    const isCutShort =
      Math.min(row, rival.row) >= 0 && rival.its.explanation !== null && rival.its.ticks <= tick;
    return isCutShort || happensIn(rival.its.timeline, rival.row, its.timeline, row);
  });
  return (
    <>
      <h3>The runs diverge at tick {grouped(Math.min(...sides.map(({ tick }) => tick)))}</h3>
      {sides.map(({ which, its, row, tick }, at) => (
        <p class="side">
          <b>
            {verdictSign(its)} <Prose text={versionName(which)} />
          </b>{' '}
          ({verdictText(its)})<br />
          {isShared[at] && !isShared[1 - at] ? (
            `does not have the event ${at === 0 ? 'below' : 'above'}`
          ) : row < 0 ? (
            `ends at tick ${grouped(tick)}`
          ) : (
            <a
              {...pressable(() => {
                showVersion(which);
                select(row);
              })}
            >
              tick {grouped(tick)}: {sentenceOf(its.timeline, row)}
            </a>
          )}
        </p>
      ))}
    </>
  );
}

function GalleryBug() {
  if (galleryBug.value === undefined || isViewer.value) return null;
  const { bug, title, path, project, issue, url, mistake, cost } = galleryBug.value;
  return (
    <div class="exhibit">
      <h3>From the bug gallery: {title}</h3>
      <p>
        <Prose text={`${mistake} ${cost}`} />{' '}
        <a href={url} target="_blank" rel="noreferrer" title={project}>
          {issue}
        </a>
      </p>
      {shown.value?.bug === undefined && (
        <button class="outlined" onClick={() => void setBug(bug)}>
          Run it with the bug
        </button>
      )}
      {shown.value?.scenario.file !== path && (
        <button class="outlined" onClick={() => visit(`bug=${bug}`)}>
          Open the scenario that finds it
        </button>
      )}
    </div>
  );
}
