// What runs, how it ended, and how to repeat and share it.

import { useEffect, useRef, useState } from 'preact/hooks';
import { counted, printable } from '../../../sim/view/index.ts';
import { GALLERY, STORIES } from '../content/index.ts';
import { SHIPPED, VERSION } from '../common/host.ts';
import { isViewer, linkToMoment, openFile, visit, visitBlank } from '../state/address.ts';
import { dialog, showPanel, toggleTheme } from '../state/preferences.ts';
import {
  activity,
  carriedCommand,
  diagnostics,
  draft,
  isRecorded,
  isStale,
  origin,
  setBug,
  setSeed,
  setTest,
  stop,
} from '../state/session.ts';
import { goToOutcome } from '../state/time.ts';
import { run, shown } from '../state/versions.ts';
import { CopyButton, Icon, IconButton, verdictSign, verdictText } from './common.tsx';
import { classes } from '../common/classes.ts';
import { download } from './share.tsx';

export function Header() {
  const [isExpanded, setExpanded] = useState(false);
  const share = (): void => void (dialog.value = 'share');
  return (
    <header
      class={classes({ expanded: isExpanded, viewer: isViewer.value || origin.value !== null })}
    >
      <h1>Whitewater</h1>
      <OverviewLink />
      {isViewer.value ? <b class="title">{run.value?.test}</b> : <Library />}
      <Settings />
      <Verdict />
      <div class="tools">
        {!isRecorded.value && (
          <>
            <span class="roomy">
              <CopyButton text={() => linkToMoment()} onRefusal={share}>
                Copy link
              </CopyButton>
            </span>
            <button onClick={share}>
              <span class="roomy">Embed</span>
              <span class="cramped">Share</span>
            </button>
          </>
        )}
        <IconButton
          icon="more"
          label="Seed, Raft and details"
          class="expander"
          aria-expanded={isExpanded}
          onClick={() => setExpanded(!isExpanded)}
        />
        <IconButton icon="theme" label="Light or dark" class="roomy" onClick={toggleTheme} />
        <IconButton icon="help" label="Help and keys" onClick={() => (dialog.value = 'help')} />
      </div>
      <Facts />
    </header>
  );
}

/** The way back to the overview of `--html`, which names itself in its links. */
function OverviewLink() {
  const name = new URLSearchParams(location.search).get('overview') ?? '';
  if (!isViewer.value || !/^index(-\w+)?\.html$/.test(name)) return null;
  return (
    <a class="overview" href={name} aria-label="Back to the overview">
      <Icon name="back" />
      <span class="roomy">Overview</span>
    </a>
  );
}

const SHELVES = [
  {
    name: 'Stories',
    items: STORIES.map(({ id, title, path }, at) => ({
      path,
      title: `${at + 1}. ${title}`,
      link: `story=${id}`,
    })),
  },
  {
    name: 'Bug gallery',
    items: GALLERY.map(({ bug, title, path }) => ({ path, title, link: `bug=${bug}` })),
  },
  {
    name: 'All scenarios',
    items: SHIPPED.filter((path) => path.startsWith('scenarios/')).map((path) => ({
      path,
      title: path.replace(/^scenarios\/|\.raft$/g, ''),
      link: `scenario=${path}`,
    })),
  },
];
const OPTIONS = SHELVES.map(({ name, items }) => (
  <optgroup label={name}>
    {items.map(({ title, link }) => (
      <option value={link}>{title}</option>
    ))}
  </optgroup>
));

function Library() {
  const [isStocked, setStocked] = useState(false);
  useEffect(() => setStocked(isStocked || activity.value !== 'running'), [activity.value]);
  const picker = useRef<HTMLInputElement>(null);
  const { file } = draft.value.scenario;
  const current =
    SHELVES.flatMap(({ items }) => items).find(({ path }) => path === file)?.link ?? '';
  const choose = (select: HTMLSelectElement): void => {
    const choice = select.value;
    select.value = current;
    if (choice === 'new') visitBlank();
    else if (choice === 'file') picker.current?.click();
    else if (choice === 'edits') dialog.value = 'edits';
    else visit(choice);
  };
  return (
    <>
      <select
        class="title"
        aria-label="Open a story or scenario"
        value={current}
        onChange={({ currentTarget }) => choose(currentTarget)}
      >
        <optgroup label="Yours">
          {current === '' && <option value="">{run.value?.test ?? printable(file)}</option>}
          <option value="new">New scenario</option>
          <option value="file">Open a scenario or trace file…</option>
          <option value="edits">Your edits…</option>
        </optgroup>
        {/* Laying out hundreds of options would delay the first picture. */}
        {isStocked ? OPTIONS : OPTIONS.slice(0, -1)}
      </select>
      <input
        ref={picker}
        type="file"
        hidden
        onChange={({ currentTarget }) => {
          const chosen = currentTarget.files?.item(0);
          if (chosen) void openFile(chosen);
          currentTarget.value = '';
        }}
      />
    </>
  );
}

function Settings() {
  if (isRecorded.value) return null;
  const { scenario, bug = '' } = draft.value;
  const { hasOwnSeed = false, seed = '' } = run.value ?? {};
  return (
    <div class="settings">
      <label>
        seed{' '}
        <input
          size={4}
          value={hasOwnSeed ? seed : scenario.seed}
          disabled={hasOwnSeed}
          title={
            hasOwnSeed ? 'The seed line of the scenario sets it' : 'Decides all random choices'
          }
          onChange={({ currentTarget }) => setSeed(currentTarget.value.trim() || '1')}
        />
      </label>
      {isViewer.value ? (
        <button onClick={() => (dialog.value = 'edits')}>Your edits</button>
      ) : (
        <label>
          Raft{' '}
          <select
            aria-label="Raft"
            value={bug}
            onChange={({ currentTarget }) => void setBug(currentTarget.value || undefined)}
          >
            <option value="">built-in</option>
            <optgroup label="With a real bug">
              {GALLERY.map((each) => (
                <option value={each.bug}>bug: {each.title}</option>
              ))}
            </optgroup>
          </select>
        </label>
      )}
    </div>
  );
}

/** The choice among the tests of a file. */
export function TestPicker() {
  const { tests = [] } = run.value ?? {};
  if (tests.length < 2) return null;
  const current = Math.min(draft.value.scenario.test, tests.length - 1);
  return (
    <label class="tests">
      test {current + 1} of {tests.length}
      <select
        value={current}
        onChange={({ currentTarget }) => setTest(Number(currentTarget.value))}
      >
        {tests.slice(0, current + 1000).map((name, at) => (
          <option value={at}>{name}</option>
        ))}
      </select>
    </label>
  );
}

function Verdict() {
  const errors = diagnostics.value.filter(({ severity }) => severity === 'error').length;
  const isRunning = activity.value === 'running';
  const ended = errors > 0 || (isStale.value && !isRunning) ? undefined : run.value;
  const [sign, text] = ended
    ? [verdictSign(ended), verdictText(ended)]
    : errors > 0
      ? ['✕', `${counted(errors, 'error')} in the scenario`]
      : ['○', isRunning ? 'loading' : 'nothing has run'];
  const explain = (): void => {
    showPanel(ended ? 'why' : 'scenario');
    goToOutcome();
  };
  return (
    <div class="outcome" role="status">
      <button class={classes({ verdict: true, bad: sign === '✕' })} onClick={explain}>
        {sign} <span>{text}</span>
      </button>
      {isRunning && (
        <button class="outlined stop" onClick={stop}>
          Stop
        </button>
      )}
    </div>
  );
}

function Facts() {
  if (shown.value === undefined) return <div class="facts" />;
  const {
    scenario,
    bug,
    run: { seed, hash, reproduce },
  } = shown.value;
  const command = carriedCommand.value ?? reproduce;
  const implementation =
    origin.value?.implementation ??
    (bug === undefined ? 'built-in Raft' : 'built-in Raft with a bug');
  return (
    <div class="facts">
      <span>{printable(scenario.file)}</span>
      <span>seed {printable(seed)}</span>
      <span>version {printable(origin.value?.version ?? VERSION)}</span>
      <span>
        {printable(implementation)}
        {isRecorded.value && ', recorded'}
      </span>
      {hash !== '' && (
        <span>
          hash <code id="hash">{hash}</code>
        </span>
      )}
      <span class="command">
        {carriedCommand.value === undefined && (
          <button onClick={() => download(draft.value)}>Download, then</button>
        )}
        <code title={command}>{printable(command)}</code>
        <CopyButton text={() => command}>Copy</CopyButton>
      </span>
    </div>
  );
}
