import { faults, type SimulatedHost } from '../../sim/index.ts';
import { noMatchProblem } from '../scope/each-node.ts';
import type { Problem } from '../results/result.ts';
import { nodesOf, numberOf } from '../scope/scope.ts';
import { after, count, node, oneOf, optional, statement } from './building-blocks.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { nextStartProbes } from '../probes/effects/on-nodes.ts';

const how = optional(after('with', oneOf('zeros', 'stale data')));
const KINDS = { zeros: 'zeroed', 'stale data': 'stale' } as const;

export const corruptEntry = statement({
  family: 'disks and clocks',
  injects: ['disk-faults'],
  syntax: [
    'corrupt',
    { nodes: node },
    'entry',
    { index: count('the index of the entry', 1, Number.MAX_SAFE_INTEGER, 'INDEX') },
    { how },
  ],
  help: 'Corrupts a log entry, so that its checksum fails.',
  options: {
    'with zeros': 'zeroes the entry and its checksum on disk',
    'with stale data': 'replaces it on disk with an older, valid entry',
  },
  example: 'corrupt 0 entry 3',
  also: {
    'corrupt GROUP [[OF] log] [at] entry/index NUMBER [DAMAGE] | corrupt [log] entry NUMBER of/on/at GROUP [DAMAGE]':
      'corrupt GROUP entry NUMBER DAMAGE',
    'corrupt GROUP [[OF] log/disk] | corrupt log/disk [of/on] GROUP': rejectWithChoices(
      'name one record: an `entry`, the `snapshot`, the `term` or the `vote`',
      { 'corrupt GROUP entry 1': 'for the first entry' },
    ),
  },
  needs: ({ how }) => (how === null ? ['damaged-memory'] : ['writes']),
  effect: ({ nodes, how }, run) => (how === null ? [] : nextStartProbes([nodes], run)),
  act: ({ nodes, index, how }, run) => {
    const { world } = run;
    const ids = nodesOf(nodes, run);
    if (ids.length === 0) return noMatchProblem(nodes, run);
    const entry = numberOf(index, run);
    const without = ids.find((id) =>
      how === null
        ? !faults.corrupt(world, id, entry)
        : !faults.corruptStoredEntry(world, id, entry, KINDS[how]),
    );
    return without === undefined ? undefined : entryProblem(world.node(without), entry);
  },
});

export const corruptRecord = statement({
  family: 'disks and clocks',
  injects: ['disk-faults'],
  syntax: ['corrupt', { nodes: node }, { record: oneOf('snapshot', 'term', 'vote') }, { how }],
  help: 'Corrupts a record on disk, which the node reads when it restarts.',
  options: {
    snapshot: 'the snapshot',
    term: 'the current term',
    vote: 'the vote',
    'with zeros': 'zeroes the record',
    'with stale data': 'restores the previous record, like a lost write',
  },
  example: 'tick until 0.state is leader\ncorrupt 0 vote',
  needs: () => ['writes'],
  also: {
    'corrupt GROUP WORD DAMAGE': 'corrupt GROUP WORD DAMAGE',
  },
  effect: ({ nodes }, run) => nextStartProbes([nodes], run),
  act: ({ nodes, record, how }, run) => {
    const ids = nodesOf(nodes, run);
    if (ids.length === 0) return noMatchProblem(nodes, run);
    const kind = how === null ? 'changed' : KINDS[how];
    const without = ids.find((id) => !faults.corruptRecord(run.world, id, record, kind));
    if (without === undefined) return undefined;
    const { name } = run.world.node(without);
    const what = kind === 'stale' ? `older ${record}` : record;
    const observed = `${name} has written no ${what} to its disk`;
    const line = `${record === 'snapshot' ? 'snapshot' : 'campaign'} ${without}`;
    return {
      message: `cannot damage the ${record}: ${observed}`,
      expected: `${name} has written ${kind === 'stale' ? 'an' : 'a'} ${what}`,
      observed,
      why: [`let it write a new ${record} first: \`${line}\`, then \`settle\``],
    };
  },
});

/** Why an entry could not be damaged. */
function entryProblem({ id, name, core, disk }: SimulatedHost, index: number): Problem {
  const problem = (what: string, observed: string, hint: string): Problem => ({
    message: `there is no ${what}: ${observed}`,
    expected: `${name} has an ${what}`,
    observed,
    why: [hint],
  });
  if (disk.entryAt(index) !== undefined) {
    const observed = `${name} has not overwritten an entry there`;
    const hint = `zero it instead: \`corrupt ${id} entry ${index} with zeros\``;
    return problem(`older entry to put at index ${index}`, observed, hint);
  }
  const what = `entry ${index} to damage`;
  if (index <= disk.base.index) {
    const hint = `damage the snapshot instead: \`corrupt ${id} snapshot\``;
    return problem(what, `${name}’s log is compacted up to index ${disk.base.index}`, hint);
  }
  const last = Math.max(core?.log.lastIndex ?? 0, disk.readableIndex);
  if (index <= last)
    return problem(what, `it is not on ${name}’s disk`, 'complete the write first: `settle`');
  const observed = last === 0 ? `${name}’s log is empty` : `${name}’s log ends at index ${last}`;
  return problem(what, observed, `wait for it first: \`tick until ${id}.lastIndex >= ${index}\``);
}
