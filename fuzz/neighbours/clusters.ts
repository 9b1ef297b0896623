// Edits that keep a scenario's statements, and give the scenario another cluster: other settings, more nodes, or members that got
// their roles in another way.

import type { Implementation } from '../../sim/index.ts';
import {
  actionText,
  type Option,
  optionsIn,
  renumbered,
  resized,
  rewritten,
  type Scenario,
  type Sizes,
  sizesOf,
  spliced,
  verbOf,
  withAdded,
  withOptions,
} from '../scenario/index.ts';
import { afterElection, type Edit, quote, upTo } from './edit.ts';

const OPTIONS = [
  'preVote off',
  'checkQuorum off',
  'noOp off',
  'jointConsensus off',
  'leaseReads on',
  'batchEntriesMax 1',
  'inflightMax 1',
];

const FIRST_LINES = [
  'set disk.latency to 2',
  'set network.latency to 2',
  'set network.latency to 1..3',
  'set snapshot.every to 2',
  'keep 2 clients busy',
];

/** The verbs of the statements that apply to an added node as well as to the existing node that it imitates. */
const SHARED = [
  'crash',
  'restart',
  'pause',
  'resume',
  'disk',
  'check',
  'isolate',
  'heal',
  'partition',
  'cut',
  'hold',
  'drop',
  'deliver',
  'delay',
];

/** All edits of the cluster, in three lists: its settings, its members' roles, and its size. */
export function clusterEdits(scenario: Scenario, about: Implementation): Edit[][] {
  return [settings(scenario, about), roles(scenario), sizes(scenario)];
}

function settings(scenario: Scenario, about: Implementation): Edit[] {
  const { action } = scenario.cluster;
  const own = (about.settings ?? []).flatMap(({ name, min, max, usual, scripted }) =>
    [min, max].flatMap((value) => (value === usual || scripted ? [] : `setting ${name} ${value}`)),
  );
  const added = optionsIn([...OPTIONS, ...own, 'durable state machine'].join(', ')).filter(
    (option) => option.kind !== 'setting' || (about.options?.has(option.name.text) ?? true),
  );
  const named = (option: Option): string =>
    quote(
      actionText({ ...action, options: [option] })
        .split(' with ')
        .slice(1),
    );
  const without = (option: Option): Edit => {
    const others = action.options.filter((one) => one !== option);
    return { scenario: withOptions(scenario, others), what: `no ${named(option)}` };
  };
  return [
    ...added.map((option) => ({ scenario: withAdded(scenario, [option]), what: named(option) })),
    ...action.options.filter(({ kind }) => kind !== 'learners').map(without),
    ...FIRST_LINES.map((line) => ({
      scenario: spliced(scenario, 0, 0, line),
      what: quote([line]),
    })),
  ];
}

/** Edits in which a node gets its role from a membership change, instead of having it from the start. */
function roles(scenario: Scenario): Edit[] {
  const { voters, learners } = sizesOf(scenario);
  const changed = (sizes: Partial<Sizes>, line: string): Edit => ({
    scenario: resized(spliced(scenario, afterElection(scenario), 0, line, 'tick 10'), sizes),
    what: `a role that comes from ${quote([line])}`,
  });
  const last = voters + learners - 1;
  if (learners > 0)
    return [
      changed({ voters: voters + 1, learners: learners - 1 }, `demote ${voters}`),
      changed({ learners: learners - 1 }, `add ${last} as learner`),
    ];
  return [
    changed({ voters: voters - 1, learners: 1 }, `promote ${last}`),
    changed({ voters: voters - 1 }, `add ${last}`),
    changed({ voters: voters + 1 }, `remove ${voters}`),
    changed({ voters: voters + 1 }, `demote ${voters}`),
  ];
}

/**
 * Edits that add nodes. Each new node gets the same faults as an existing one, its twin, because a healthy
 * extra node would mostly cancel their effect.
 */
function sizes(scenario: Scenario): Edit[] {
  const ids = upTo(sizesOf(scenario).voters);
  const pairs = ids.flatMap((one) => ids.slice(one + 1).map((other) => [one, other]));
  return [
    ...[...ids.map((id) => [id]), ...pairs].map((twins) => grown(scenario, 'voters', twins)),
    ...ids.map((id) => grown(scenario, 'learners', [id])),
  ];
}

function grown(scenario: Scenario, role: 'voters' | 'learners', twins: readonly number[]): Edit {
  const { voters, [role]: count } = sizesOf(scenario);
  const shared = rewritten(scenario, (line) =>
    renumbered([line], (id) => {
      if (id >= voters) return id + twins.length;
      const isShared = twins.includes(id) && SHARED.includes(verbOf(line));
      return isShared ? [id, voters + twins.indexOf(id)] : id;
    }),
  );
  return {
    scenario: resized(shared, { [role]: count + twins.length }),
    what: `more ${role}, with the faults of ${twins.map((id) => `n${id}`).join(' and ')}`,
  };
}
