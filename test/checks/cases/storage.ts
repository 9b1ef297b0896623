// Snapshots, compaction, and what a node stores.

import type { AdapterOutput } from '../../../sim/protocol/index.ts';
import * as core from '../../../core/index.ts';
import { StateMachine } from '../../../sim/index.ts';
import {
  after,
  append,
  LED,
  onTick,
  SUCCEEDED,
  takesSnapshotsWith,
  truncateLast,
  UNSENT,
  WRITTEN,
} from '../bugs.ts';
import { type Case, UNCHANGED } from '../case.ts';

const SNAPSHOT = { given: WRITTEN, lines: 'snapshot 1' };
const POLICY = {
  given: `${LED}; set snapshot.every to 2; set snapshot.keep to 0`,
  lines: 'client a b c d e f; tick 30',
};

export const STORAGE = {
  'snapshot-not-committed': { ...SNAPSHOT, bug: takesSnapshotsWith({ term: 9 }) },
  'snapshot-has-other-members': {
    ...SNAPSHOT,
    bug: takesSnapshotsWith({ configuration: core.configurationOf([0, 1]) }),
  },
  'other-index': { ...SNAPSHOT, bug: takesSnapshotsWith({ index: 1 }) },
  'other-content': { ...SNAPSHOT, bug: takesSnapshotsWith({ data: new StateMachine().toText() }) },
  'snapshot-behind-applied': {
    given: `${LED}; snapshot 1; client a; tick 9`,
    bug: onTick(1, (node, out) => (out.install = node.snapshot)),
  },
  'gap-before-log': {
    given: `${WRITTEN}; compact 1 to 2`,
    lines: 'crash 1; restart 1',
    bug: {
      restoreNode: (id, options, members, durable) =>
        core.restoreNode(id, options, members, { ...durable, snapshot: null }),
    },
  },
  'log-grows': { ...POLICY, bug: { compactLog: () => undefined } },
  'disk-grows': {
    ...POLICY,
    bug: { compactLog: (node, upTo) => core.compactLog(node, upTo, new core.Output()) },
  },
  'starts-without-entry': {
    given: `${LED}; crash 1; corrupt 1 entry 1`,
    lines: 'restart 1',
    hostBug({ nodes: [, { disk }] }) {
      Object.assign(disk, { inspect: () => ({ ok: true, state: disk.read(), tornEntries: 0 }) });
    },
  },
  'starts-with-damaged-vote': {
    given: `${LED}; crash 1; corrupt 1 vote`,
    lines: 'restart 1',
    hostBug({ nodes: [, { disk }] }) {
      Object.assign(disk, {
        inspect: () => ({ ok: true, state: disk.damage.applyTo(disk.read()), tornEntries: 0 }),
      });
    },
    waive: ['restart-loses-vote'],
  },
  'conflict-kept-after-snapshot': {
    given: `${UNSENT}; client 2 sends b to 0; tick 2; campaign 1; settle; compact 1 to 2`,
    lines: 'heal; tick 9',
    // The longer log makes the adapter report `keepsLog`. The old entries stay in place of the new one.
    adapter(answer: AdapterOutput) {
      const { snapshot, keepsLog } = answer.write ?? {};
      return keepsLog === true ? { ...answer, write: { snapshot, keepsLog } } : answer;
    },
    bug: after('snapshot-request', (node, _request, out) => append(node, out)),
  },
  'covered-entry-replaced': {
    given: `${SUCCEEDED}; snapshot 2`,
    adapter: UNCHANGED,
    bug: onTick(2, (node, out) => {
      truncateLast(node, out);
      append(node, out, { term: 1 });
    }),
  },
  'term-falls-along-log': {
    given: SUCCEEDED,
    adapter: UNCHANGED,
    bug: onTick(2, (node, out) => append(node, out, { term: 1 })),
  },
  'compacted-beyond-snapshot': {
    given: LED,
    adapter: UNCHANGED,
    bug: onTick(1, ({ log }, out) => {
      log.compactTo(1);
      out.baseMoved();
    }),
  },
} satisfies Record<string, Case>;
