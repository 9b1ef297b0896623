import { faults, type HostView } from '../../sim/index.ts';
import { undoApplyLag, undoApplyPause, undoOnNodes } from '../actions/changes.ts';
import { actOnPresentAndFutureNodes, eachNode, futureNodesOf } from '../scope/each-node.ts';
import { numberOf, rangeOf } from '../scope/scope.ts';
import { count, duration, node, nodes, range, statement } from './building-blocks.ts';
import { DURATION_HELP } from './shared-options.ts';
import { nodeFaultProbes } from '../probes/effects/on-nodes.ts';

export const pauseApply = statement({
  family: 'disks and clocks',
  injects: ['disk-faults'],
  syntax: ['pause apply on', { nodes }, { duration }],
  help: 'Keeps nodes from applying committed entries, also across restarts.',
  options: DURATION_HELP,
  example: 'pause apply on 1',
  needs: () => ['writes'],
  changes: ({ nodes }, run) => undoOnNodes(nodes, run, undoApplyPause),
  effect: ({ nodes }, run) =>
    nodeFaultProbes(nodes, run, {
      ...APPLY_DELAY_EFFECT,
      holds: ({ applier }) => applier.pausedSince >= 0,
    }),
  act: ({ nodes }, run) => {
    const pause = (id: number): boolean => faults.pauseApply(run.world, id);
    const problem = eachNode(nodes, run, 'applies entries', pause, whyPaused);
    futureNodesOf(nodes, run).forEach(pause);
    return problem;
  },
});

export const resumeApply = statement({
  family: 'disks and clocks',
  syntax: ['resume apply on', { nodes }],
  help: 'Ends a pause or lag, and applies the backlog.',
  example: 'pause apply on 1\nresume apply on 1',
  needs: () => ['writes'],
  changes: ({ nodes }, run) => undoOnNodes(nodes, run, undoApplyPause, undoApplyLag),
  effect: 'no-fault',
  act: ({ nodes }, run) => {
    const resume = (id: number): boolean => faults.resumeApply(run.world, id);
    const problem = eachNode(nodes, run, 'applies late', resume, whyApplyIsNotDelayed);
    futureNodesOf(nodes, run).forEach(resume);
    return problem;
  },
});

export const applyLags = statement({
  family: 'disks and clocks',
  injects: ['disk-faults'],
  syntax: ['apply on', { nodes: node }, 'lags', { ticks: range('the lag') }, { duration }],
  help: 'Sets the ticks between commit and apply. With 0, entries are applied after the reads of the same tick.',
  options: DURATION_HELP,
  example: 'apply on 0 lags 2..5',
  needs: () => ['writes'],
  changes: ({ nodes }, run) => undoOnNodes([nodes], run, undoApplyLag),
  effect: ({ nodes }, run) =>
    nodeFaultProbes([nodes], run, {
      ...APPLY_DELAY_EFFECT,
      holds: ({ applier }) => applier.lag !== null,
    }),
  act: ({ nodes, ticks }, run) =>
    actOnPresentAndFutureNodes([nodes], run, (id) =>
      faults.lagApply(run.world, id, rangeOf(ticks, run)),
    ),
});

export const applyNext = statement({
  family: 'disks and clocks',
  injects: ['disk-faults'],
  syntax: [
    'apply next',
    { count: count('the number of entries', 1, 1_000_000) },
    'entries/entry on',
    { nodes },
  ],
  help: 'Applies the next N committed entries now, on nodes that lag or pause.',
  example: 'pause apply on 1\ntick until 1.commitIndex is 1\napply next 1 entry on 1',
  needs: () => ['writes'],
  effect: 'no-fault',
  act: ({ count, nodes }, run) => {
    const apply = (id: number): boolean => faults.applyEntries(run.world, id, numberOf(count, run));
    return eachNode(nodes, run, 'has so many entries waiting', apply, whyNoEntries);
  },
});

function whyPaused({ name, applier }: HostView): readonly string[] {
  return [`${name} has applied nothing since tick ${applier.pausedSince}`];
}

function whyApplyIsNotDelayed({ id, name }: HostView): readonly string[] {
  return [`${name} applies each entry at once; write \`pause apply on ${id}\` first`];
}

function whyNoEntries(host: HostView): readonly string[] {
  const { name, core, applier } = host;
  if (!applier.isSlow) return whyApplyIsNotDelayed(host);
  if (core === null || !host.isLive) return [];
  return [`${name} has committed up to ${core.commitIndex}, and applied up to ${core.lastApplied}`];
}

const hasApplyBacklog = ({ core, applier }: HostView): boolean =>
  core !== null && core.commitIndex > applier.limit;

const APPLY_DELAY_EFFECT = {
  shownBy: { state: hasApplyBacklog, advanced: hasApplyBacklog },
  reason: 'no committed entry had to wait',
};
