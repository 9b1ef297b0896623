import { faults, FUTURE_NODES, type SimulatedHost } from '../../sim/index.ts';
import { noMatchProblem } from '../scope/each-node.ts';
import { faultTargetsOf, includesAllSelector, nodesOf } from '../scope/scope.ts';
import type { Operand } from '../syntax/ast.ts';
import { duration, list, nodes, statement } from './building-blocks.ts';
import { DURATION_HELP } from './shared-options.ts';
import { undoCuts, linksAround } from '../actions/changes.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { linksOfNodes, cutProbes } from '../probes/effects/on-links.ts';
import { overlappingGroupProbes } from '../probes/substitutes/of-peers.ts';

export const partition = statement({
  family: 'network',
  syntax: ['partition', { groups: list(nodes, '|') }, { duration }],
  help: 'Splits the cluster, replacing earlier cuts between nodes. Unnamed nodes form one more group, with those that join later.',
  options: DURATION_HELP,
  example: 'partition 0 1 | 2 3 4',
  also: {
    'partition/split [network/cluster] [into] [a] PART and/from/vs [a] majority/minority':
      rejectWithChoices('this does not say which nodes', { 'partition PART': '' }),
    'partition/split NODE into [a] minority': rejectWithChoices(
      'this does not say which nodes are with it',
      {
        'partition NODE': 'for none',
      },
    ),

    'partition/split ID from/and ID2 [FOR]': rejectWithChoices(
      'this does not say where the other nodes are',
      {
        'cut ID <-> ID2 FOR': 'if they reach both',
        'partition ID | ID2 FOR': 'if they reach neither',
      },
    ),
    '[network] partition/split [network/cluster] [into/between/:] SIDES [FOR]':
      'partition SIDES FOR',
    'partition/split/separate NODES [away/off] [from/vs OTHERS | BAR OTHERS] [FOR] | NODES is/are partitioned [away/off] [from OTHERS] [FOR]':
      'partition NODES FOR',
  },
  check: ({ groups }, by, { span }) => {
    const [only = [], second] = groups;
    if (second === undefined && only.length > 1 && only.some(({ kind }) => kind === 'set')) {
      const message = 'separate the groups of a partition with `|`';
      by.accept('wrong-kind', only[1]?.span ?? span, message, 'for example `partition 0 1 | 2`');
    }
    const seen = new Set<string>();
    const items = groups.flat().flatMap((one) => (one.kind === 'set' ? one.items : [one]));
    for (const item of items) {
      if (item.kind !== 'number') continue;
      const message = `n${item.text} cannot be in two groups of a partition`;
      if (seen.has(item.text)) by.accept('duplicate', item.span, message, 'name it once');
      seen.add(item.text);
    }
  },
  changes: ({ groups }, run) => {
    // Resolve the groups first: that allocates any node that has not joined yet, so its links are included.
    const members = groups.map((group) => group.flatMap((one) => nodesOf(one, run)));
    if (members.some((group) => group.length === 0)) return [];
    return undoCuts(linksAround(faults.everyNode(run.world), run), run);
  },
  effect: ({ groups }, run) =>
    cutProbes(
      linksOfNodes(
        groups.flat().filter((one) => !includesAllSelector(one, run)),
        run,
      ),
    ),
  substitutes: ({ groups }, run) => overlappingGroupProbes(groups, run),
  act: ({ groups }, run) => {
    const membersOf = (group: readonly Operand[]): number[] =>
      group.flatMap((one) => faultTargetsOf(one, run));
    const empty = groups.find((group) => membersOf(group).length === 0)?.[0];
    if (empty !== undefined) return noMatchProblem(empty, run);
    const members = groups.map(membersOf);
    faults.partition(run.world, members);
    // Detect a partition that cuts nothing. A node named twice belongs to the later group, so look at the
    // last one.
    const last = members.at(-1)?.filter((id) => id !== FUTURE_NODES) ?? [];
    const isOutside = ({ id, life }: SimulatedHost): boolean =>
      !last.includes(id) && (life.condition !== 'absent' || members.length > 1);
    if (run.world.nodes.some(isOutside)) return undefined;
    const half = Math.trunc(last.length / 2);
    const example = `partition ${last.slice(0, half).join(' ')} | ${last.slice(half).join(' ')}`;
    return {
      message: 'this cuts no link, because all nodes are in one group',
      expected: 'at least two groups',
      observed: 'one group',
      why: half === 0 ? [] : [`separate the groups with a bar, as in \`${example}\``],
    };
  },
});
