// Edits that keep a scenario's statements, and give the scenario another cluster: other settings, more nodes, or members that got
// their roles in another way.

import type { Implementation } from '../../sim/index.ts';
import {
  actionText,
  type ScenarioClusterOption,
  parseClusterOptions,
  renumbered,
  resized,
  rewriteLines,
  type Scenario,
  type MemberCounts,
  sizesOf,
  spliceLines,
  verbOf,
  withAddedOptions,
  withOptions,
} from '../scenario/index.ts';
import { indexAfterFirstElection, type ScenarioEdit, quote, upTo } from './edit.ts';

const CLUSTER_OPTIONS_TO_TRY = [
  'preVote off',
  'checkQuorum off',
  'noOp off',
  'jointConsensus off',
  'leaseReads on',
  'batchEntriesMax 1',
  'inflightMax 1',
];

const SETUP_LINES_TO_TRY = [
  'set disk.latency to 2',
  'set network.latency to 2',
  'set network.latency to 1..3',
  'set snapshot.every to 2',
  'keep 2 clients busy',
];

/** The verbs of the statements that apply to an added node as well as to the existing node that it imitates. */
const VERBS_COPIED_TO_NEW_NODE = [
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
export function clusterEdits(scenario: Scenario, about: Implementation): ScenarioEdit[][] {
  return [settingEdits(scenario, about), roleEdits(scenario), clusterSizeEdits(scenario)];
}

function settingEdits(scenario: Scenario, about: Implementation): ScenarioEdit[] {
  const { action } = scenario.cluster;
  const own = (about.settings ?? []).flatMap(({ name, min, max, usual, scripted }) =>
    [min, max].flatMap((value) => (value === usual || scripted ? [] : `setting ${name} ${value}`)),
  );
  const added = parseClusterOptions(
    [...CLUSTER_OPTIONS_TO_TRY, ...own, 'durable state machine'].join(', '),
  ).filter((option) => option.kind !== 'setting' || (about.options?.has(option.name.text) ?? true));
  const named = (option: ScenarioClusterOption): string =>
    quote(
      actionText({ ...action, options: [option] })
        .split(' with ')
        .slice(1),
    );
  const without = (option: ScenarioClusterOption): ScenarioEdit => {
    const others = action.options.filter((one) => one !== option);
    return { scenario: withOptions(scenario, others), what: `no ${named(option)}` };
  };
  return [
    ...added.map((option) => ({
      scenario: withAddedOptions(scenario, [option]),
      what: named(option),
    })),
    ...action.options.filter(({ kind }) => kind !== 'learners').map(without),
    ...SETUP_LINES_TO_TRY.map((line) => ({
      scenario: spliceLines(scenario, 0, 0, line),
      what: quote([line]),
    })),
  ];
}

/** Edits in which a node gets its role from a membership change, instead of having it from the start. */
function roleEdits(scenario: Scenario): ScenarioEdit[] {
  const { voters, learners } = sizesOf(scenario);
  const changed = (sizes: Partial<MemberCounts>, line: string): ScenarioEdit => ({
    scenario: resized(
      spliceLines(scenario, indexAfterFirstElection(scenario), 0, line, 'tick 10'),
      sizes,
    ),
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
 * Edits that add nodes. Each new node gets the same faults as an existing one, its model, because a healthy
 * extra node would mostly cancel their effect.
 */
function clusterSizeEdits(scenario: Scenario): ScenarioEdit[] {
  const ids = upTo(sizesOf(scenario).voters);
  const pairs = ids.flatMap((one) => ids.slice(one + 1).map((other) => [one, other]));
  return [
    ...[...ids.map((id) => [id]), ...pairs].map((models) =>
      withNodesLike(scenario, 'voters', models),
    ),
    ...ids.map((id) => withNodesLike(scenario, 'learners', [id])),
  ];
}

function withNodesLike(
  scenario: Scenario,
  role: 'voters' | 'learners',
  models: readonly number[],
): ScenarioEdit {
  const { voters, [role]: count } = sizesOf(scenario);
  const shared = rewriteLines(scenario, (line) =>
    renumbered([line], (id) => {
      if (id >= voters) return id + models.length;
      const isShared = models.includes(id) && VERBS_COPIED_TO_NEW_NODE.includes(verbOf(line));
      return isShared ? [id, voters + models.indexOf(id)] : id;
    }),
  );
  return {
    scenario: resized(shared, { [role]: count + models.length }),
    what: `more ${role}, with the faults of ${models.map((id) => `n${id}`).join(' and ')}`,
  };
}
