import {
  faults,
  pendingWriteParts,
  type World,
  type WriteParts,
  type HostView,
} from '../../sim/index.ts';
import { eachNode } from '../scope/each-node.ts';
import { numberOf, type Scope } from '../scope/scope.ts';
import type { Operand } from '../syntax/ast.ts';
import {
  after,
  count,
  duration,
  either,
  optional,
  list,
  nodes,
  oneOf,
  statement,
} from './building-blocks.ts';
import { DURATION_HELP } from './shared-options.ts';
import { undoOnNodes, undoCrash } from '../actions/changes.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import {
  partialStrikeProbes,
  nodeFaultProbes,
  counterIncreaseProbe,
} from '../probes/effects/on-nodes.ts';
import { blockedRestartProbes } from '../probes/substitutes/of-starts.ts';

const part = either({
  term: ['term'],
  vote: ['vote'],
  commit: ['commit'],
  entries: [{ count: count('the number of entries', 1, 1_000_000) }, 'entries/entry'],
});

export const crash = statement({
  family: 'nodes',
  injects: ['crashes'],
  syntax: [
    'crash',
    { nodes },
    { how: optional(oneOf('before next sync', 'with torn tail')) },
    { kept: optional(after('keeping', list({ ...part, form: 'PART' }, ','))) },
    { duration },
  ],
  help: 'Stops nodes until `restart`. Their unsynced writes are lost.',
  options: {
    'before next sync': 'crashes just before the next write is durable',
    'with torn tail': 'tears the entry that is being written',
    'keeping PART, …':
      'persists only these parts of the oldest pending write: `term`, `vote`, `commit`, `N entries`',
    ...DURATION_HELP,
  },
  example: 'crash leader',
  needs: ({ how, kept }) => (how === 'with torn tail' || kept ? ['writes'] : []),
  also: {
    '(crash/kill/stop/fail/terminate/halt | take/bring down | power off) NODES [FOR] | NODES (crash~/die~/fail~ | go~ down | is/are killed) [FOR]':
      'crash NODES FOR',
    'crash/kill NODES (losing | and lose~) [its] unsynced/unflushed writes/data/entries':
      'crash NODES',
    'crash/kill NODES before [next] fsync/sync/flush': 'crash NODES before next sync',
    'crash/kill NODES (losing | and lose~ | and wipe~) [its] disk/data | crash NODES with data/disk loss':
      'wipe NODES',
    '[disk [of]] ID lose~ [its] unsynced/unflushed writes/data/entries | lose/drop unsynced/unflushed writes/data/entries on/of ID':
      rejectWithChoices('every crash loses what is not synced', {
        '# A crash loses what is not synced.': 'after a crash',
        'crash ID': '',
      }),
    'crash/kill NODES [,] and/then restart it/them after/in TIME': 'crash NODES for TIME',
    'crash/kill NODES (during [a/its] [next] [disk] write | mid-write | while writing)':
      'crash NODES before next sync',
  },
  changes: ({ nodes }, run) => undoOnNodes(nodes, run, undoCrash),
  check: ({ how, kept }, by, { span }) => {
    if (how !== null && kept)
      by.accept(
        'duplicate',
        span,
        `a crash cannot be both \`${how}\` and \`keeping\``,
        'delete one of them',
      );
  },
  strikesOnce: ({ how }) => how === 'before next sync',
  effect: ({ nodes, how }, run) => {
    if (how === null) return [];
    if (how === 'with torn tail')
      return [
        {
          ...counterIncreaseProbe(
            nodes,
            run,
            ({ disk }) => disk.lastIndex - disk.syncedIndex,
            NOTHING_TORN_REMARK,
          ),
          lasts: () => false,
        },
      ];
    const stops = ({ core, life }: HostView): number => life.incarnation + (core === null ? 1 : 0);
    return [
      ...partialStrikeProbes(nodes, run, stops),
      ...nodeFaultProbes(nodes, run, {
        holds: ({ life }) => life.crashesBeforeSync,
        shownBy: { crashing: ({ disk }) => disk.pending.length > 0 },
        reason: 'no write followed',
      }),
    ];
  },
  substitutes: blockedRestartProbes,
  act: ({ nodes, how, kept }, run) => {
    if (!kept)
      return eachNode(nodes, run, 'runs', (id) => CRASH_BY_MODE[how ?? 'now'](run.world, id));
    const keep = (id: number): boolean =>
      faults.crashKeeping(run.world, id, partsIn(kept, run)) ||
      (run.state.test.suite !== undefined && fallBackToPlainCrash(run.world, id));
    return eachNode(nodes, run, 'is writing these parts', keep, whyWriteLacksParts);
  },
});

/**
 * Falls back to a plain crash, and notes that the case was not checked. Libraries batch their writes
 * differently, so a suite test cannot require a pending write with the parts that `keeping` names.
 */
function fallBackToPlainCrash(world: World, id: number): boolean {
  if (!faults.crash(world, id)) return false;
  const text = 'the crash met no write with the parts to keep';
  world.noteGap({ kind: 'unchecked', code: 'state/no-such-write', text });
  return true;
}

function partsIn(kept: readonly { kind: string; count?: Operand }[], scope: Scope): WriteParts {
  const has = (name: string): boolean => kept.some(({ kind }) => kind === name);
  const entries = Math.max(...kept.map(({ count }) => (count ? numberOf(count, scope) : 0)));
  return { term: has('term'), vote: has('vote'), commit: has('commit'), entries };
}

function whyWriteLacksParts({ id, name, disk }: HostView): readonly string[] {
  if (disk.pending.length === 0)
    return [`${name} has no write under way; \`disk ${id} full\` holds writes back from then on`];
  const count = pendingWriteParts(disk)?.entries;
  if (count === undefined) return ['a write with a snapshot or a compaction has no parts'];
  return [`the oldest write of ${name} has ${count} ${count === 1 ? 'entry' : 'entries'}`];
}

const CRASH_BY_MODE = {
  now: faults.crash,
  'before next sync': faults.crashBeforeSync,
  'with torn tail': faults.crashTorn,
};

const NOTHING_TORN_REMARK = {
  kind: 'no-effect',
  message: 'tore no entry, and was a plain crash: no append was the oldest pending write',
  hint: 'hold one back with `disk NODE full` first, or add `# keep: REASON`',
} as const;
