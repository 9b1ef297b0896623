// Edits that keep a scenario's statements, and give it another cluster: other settings, more nodes, or members that got
// their roles in another way.

import type { Implementation } from '../../sim/index.ts';
import { afterElection, type Edit, type Outline, quote, spliced } from './outline.ts';
import { upTo, withNodes } from './outline.ts';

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

/** The statements that a node shares with its twin. */
const SHARED =
  /^(crash|restart|isolate|heal|partition|cut|hold|drop|deliver|delay|pause|resume|disk|check) /;

/** One list for each kind of edit. */
export function clusterEdits(outline: Outline, about: Implementation): Edit[][] {
  return [settings(outline, about), roles(outline), sizes(outline)];
}

/** `setting NAME`, or the first word. */
export function nameOf(option: string): string {
  return /^(setting )?\S+/.exec(option)?.[0] ?? option;
}

function settings(outline: Outline, about: Implementation): Edit[] {
  const { options } = outline;
  const own = (about.settings ?? []).flatMap(({ name, min, max, usual, scripted }) =>
    [min, max].flatMap((value) => (value === usual || scripted ? [] : `setting ${name} ${value}`)),
  );
  const shared = OPTIONS.filter((option) => about.options?.has(nameOf(option)) ?? true);
  const others = (option: string) => options.filter((one) => nameOf(one) !== nameOf(option));
  return [
    ...[...shared, ...own, 'durable state machine'].map((option) => ({
      outline: { ...outline, options: [...others(option), option] },
      what: quote([option]),
    })),
    ...options.map((option) => ({
      outline: { ...outline, options: others(option) },
      what: `no ${quote([option])}`,
    })),
    ...FIRST_LINES.map((line) => ({ outline: spliced(outline, 0, 0, line), what: quote([line]) })),
  ];
}

/** The same members, of which one has got its role from a membership change. */
function roles(outline: Outline): Edit[] {
  const { voters, learners } = outline;
  const changed = (sizes: Partial<Outline>, line: string): Edit => ({
    outline: { ...spliced(outline, afterElection(outline), 0, line, 'tick 10'), ...sizes },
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

/** Each new node is the twin of an old one, and shares its faults. Otherwise it would mostly undo what they achieve. */
function sizes(outline: Outline): Edit[] {
  const ids = upTo(outline.voters);
  const pairs = ids.flatMap((one) => ids.slice(one + 1).map((other) => [one, other]));
  return [
    ...[...ids.map((id) => [id]), ...pairs].map((twins) => grown(outline, 'voters', twins)),
    ...ids.map((id) => grown(outline, 'learners', [id])),
  ];
}

function grown(outline: Outline, role: 'voters' | 'learners', twins: readonly number[]): Edit {
  const { voters } = outline;
  const lines = outline.lines.map((line) =>
    withNodes(line, ({ id, isInSet }) => {
      if (id >= voters) return id + twins.length;
      if (!twins.includes(id) || !SHARED.test(line)) return id;
      const both = `${id} ${voters + twins.indexOf(id)}`;
      return isInSet ? both : `{${both}}`;
    }),
  );
  return {
    outline: { ...outline, [role]: outline[role] + twins.length, lines },
    what: `more ${role}, with the faults of ${twins.map((id) => `n${id}`).join(' and ')}`,
  };
}
