// The dialogs of the header, and the text of the help.

import type { ComponentChildren } from 'preact';
import { licences } from '../common/host.ts';
import { dialog } from '../state/preferences.ts';
import { IconButton, Modal } from './common.tsx';
import { Edits } from './edits.tsx';
import { SHORTCUTS } from './keys.ts';
import { wave } from './ring/link.tsx';
import { Share } from './share.tsx';
import { Badge, Cell, Parcel, PendingDot } from './symbols.tsx';

const DIALOGS = {
  help: { title: 'Help', Content: Help },
  share: { title: 'Share this moment', Content: Share },
  edits: { title: 'Your edits', Content: Edits },
};

export function Dialogs() {
  if (dialog.value === null) return null;
  const { title, Content } = DIALOGS[dialog.value];
  const close = (): void => void (dialog.value = null);
  return (
    <Modal label={title} onClose={close}>
      <div class="sheet">
        <IconButton icon="close" label="Close" onClick={close} />
        <h2>{title}</h2>
        <Content />
      </div>
    </Modal>
  );
}

const LEGEND: readonly (readonly [ComponentChildren, string])[] = [
  [<Badge state="leader" term={1} />, 'leader, with a thick lane'],
  [<Badge state="candidate" term={2} />, 'candidate, with a hollow lane'],
  [<Badge state="pre-candidate" term={1} />, 'pre-candidate: requests pre-votes'],
  [<Badge state="follower" term={1} />, 'follower, with a thin lane'],
  [
    <Badge state="learner" term={1} />,
    'learner, with a dashed lane: gets the log, but has no vote',
  ],
  [<Badge state="down" term={0} />, 'down, with a dotted lane'],
  [
    <path class="timer waited" d="M0 -8A8 8 0 1 1 -8 0" />,
    'election timer: when it closes, the node campaigns',
  ],
  [<Cell term={1} size={16} look="committed" />, 'committed entry of term 1'],
  [
    <Cell term={2} size={16} look="uncommitted" />,
    'entry that the node does not know to be committed',
  ],
  [<Cell term={2} size={16} look="lost" />, 'entry that was overwritten or lost'],
  [<PendingDot />, 'pending: a write that is not durable, or a request without a response'],
  [<Parcel kind="vote-request" isRefusal={false} />, 'vote request'],
  [<Parcel kind="vote-response" isRefusal={false} />, 'vote'],
  [<Parcel kind="vote-response" isRefusal />, 'rejection'],
  [<Parcel kind="append-request" isRefusal={false} />, 'heartbeat; an acknowledgement is hollow'],
  [<Parcel kind="client-request" isRefusal={false} />, 'client request or response'],
  [<path class="strokes" d="M5 -7L1 7M-1 -7L-5 7" />, 'cut link, which is dashed'],
  [
    <g class="slow">
      <path class="wire" d={`M-11 0${wave(22)}`} />
    </g>,
    'slow or clogged link',
  ],
  [
    <g class="operation">
      <rect x="-11" y="-6" width="22" height="12" rx="2" />
    </g>,
    'a client’s operation, from call to return; dashed if its outcome is unknown',
  ],
  [
    <g class="operation conflicting">
      <rect x="-11" y="-6" width="22" height="12" rx="2" />
    </g>,
    'an operation that the failure is about, marked ✕',
  ],
  [
    <g class="group g0">
      <path d="M-4 0H4" stroke-width="14" />
    </g>,
    'one side of a partition',
  ],
];

const GLOSSARY = {
  node: 'one server; the scenario writes n2 as 2',
  term: 'a numbered period with at most one leader',
  log: 'the list of commands, such as writes, that all nodes must agree on',
  entry: 'one command in the log; 2@3 is the second entry, from term 3',
  'no-op': 'the empty entry with which a leader starts its term',
  durable: 'on disk, so that it survives a crash',
  committed: 'final; commitIndex is the position of the last such entry',
  applied: 'executed by the state machine, after it is committed',
  'pre-vote': 'a trial election that does not start a new term',
  checkQuorum: 'a leader steps down if no majority responds to it',
  tick: 'one step of simulated time',
  seed: 'decides all random choices; the same seed gives the same run',
  'final check': 'after the last line, every fault ends, and the cluster must recover',
  probe: 'the client with which the final check writes',
};

const EDITOR_KEYS = [
  [['Ctrl+Space'], 'in the editor: complete'],
  [['Ctrl+/'], 'in the editor: switch the line off or on'],
  [['Ctrl+Enter'], 'in the editor: go to where the line ran'],
] as const;

function Help() {
  return (
    <>
      <div class="columns">
        <div>
          <h3>The picture</h3>
          <p>
            Raft keeps the same log on several nodes, even when some fail. Each colour is a term.
          </p>
          <ul class="legend">
            {LEGEND.map(([symbol, meaning]) => (
              <li>
                <svg class="t1" viewBox="-12 -12 24 24" aria-hidden="true">
                  {symbol}
                </svg>
                {meaning}
              </li>
            ))}
          </ul>
          <p>
            After a change, a thinner lane below each lane shows the other run, and a dashed line
            where the two diverge.
          </p>
        </div>
        <div>
          <h3>Keys</h3>
          <dl>
            {[...SHORTCUTS, ...EDITOR_KEYS].map(([keys, help]) => (
              <div>
                <dt>
                  {keys.map((key) => (
                    <kbd>{key}</kbd>
                  ))}
                </dt>
                <dd>{help}</dd>
              </div>
            ))}
          </dl>
        </div>
      </div>
      <h3>Words</h3>
      <dl class="columns">
        {Object.entries(GLOSSARY).map(([word, meaning]) => (
          <div>
            <dt>{word}</dt>
            <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
      <details>
        <summary>Licences</summary>
        {licences() === '' ? <a href="LICENSES.txt">LICENSES.txt</a> : <pre>{licences()}</pre>}
      </details>
    </>
  );
}
