import { endpointNames, recover as recoverCluster, recoverEach } from '../../sim/index.ts';
import { noMatchProblem } from '../scope/each-node.ts';
import { namedNodes, rejectionProblem } from '../scope/members.ts';
import type { Problem } from '../results/result.ts';
import type { Scope } from '../scope/scope.ts';
import type { Operand } from '../syntax/ast.ts';
import { after, flag, nodes, oneOf, optionalList, statement } from './building-blocks.ts';
import { operandText, withVariablesResolved } from '../syntax/operands.ts';
import { replacementHint } from '../syntax/diagnostics.ts';
import { nodeIndex } from '../words/vocabulary.ts';
import { rejectAsInexpressible } from '../syntax/wording.ts';

/** The clause `, fencing NODE …`. Its comma is optional in the input, but always printed. */
const fencing: typeof nodes = {
  ...after(', fencing', nodes),
  compile: (by) => after(',? fencing', nodes).compile(by),
};

/**
 * The flag `, each from its own disk`. It also consumes the comma before `fencing`, as lookahead is one
 * token.
 */
const isEach: ReturnType<typeof flag> = {
  ...flag(', each from its own disk'),
  compile: (by) => after(',?', flag('each from its own disk')).compile(by),
};

export const recover = statement({
  family: 'recovery',
  syntax: [
    'recover',
    { nodes },
    'as',
    { role: oneOf('sole voter', 'voters') },
    { isEach },
    { fencing: optionalList(fencing) },
  ],
  help: 'Restarts survivors as a new cluster. Writes may be lost, and old members keep running unless they are fenced.',
  options: {
    'as voters': 'for several survivors',
    ', each from its own disk': 'as with a peers file; otherwise all get a copy of the best disk',
    ', fencing NODE …': 'stops these old members for good',
  },
  example: 'recover 1 as sole voter, fencing 0 2',
  also: {
    'recover NODES as sole voter [,] fencing NODES2': 'recover NODES as sole voter, fencing NODES2',
    '(start/restart/create/init/add | bootstrap) [new] ID as [a] [new/second/separate/own/single-node] cluster [of its own] | ID (bootstrap~/start~/form~) (itself | [a] [its] [own/new/second/separate] cluster [of its own]) | bootstrap ID [alone/again]':
      rejectAsInexpressible(
        'Whitewater cannot simulate a node that bootstraps a cluster of its own',
        'a test has one cluster; the nearest is `recover NODE as sole voter`, which splits a member off with its data',
        'add ID',
      ),
  },
  needs: () => ['recovery'],
  check: ({ nodes, role, fencing }, by, { span }) => {
    const survivors = nodes.flatMap(itemsOf);
    if (role === 'sole voter' && survivors.length > 1) {
      const rest = fencing.length === 0 ? '' : `, fencing ${fencing.map(operandText).join(' ')}`;
      const hint = replacementHint(
        span,
        `recover {${survivors.map(operandText).join(' ')}} as voters${rest}`,
      );
      by.accept('wrong-kind', survivors[1].span, 'only one node can be the sole voter', hint);
    }
    const ids = survivors.map((node) => nodeIndex(operandText(node)));
    for (const node of fencing.flatMap(itemsOf)) {
      const id = nodeIndex(operandText(node));
      if (id === undefined || !ids.includes(id)) continue;
      const hint = replacementHint(
        span,
        `recover ${nodes.map(operandText).join(' ')} as ${role}, fencing all`,
        ' to stop all other nodes',
      );
      by.accept('duplicate', node.span, `n${id} cannot be both recovered and fenced`, hint);
    }
  },
  act: ({ nodes, role, isEach = false, fencing }, run) => {
    const { world, variables } = run;
    const unmatched = [...nodes, ...fencing].find((node) => namedNodes(node, run).length === 0);
    if (unmatched !== undefined) return noMatchProblem(unmatched, run);
    const voters = idsOf(nodes, run);
    if (role === 'sole voter' && voters.length > 1) return tooManySoleVotersProblem(voters);
    const isAll = fencing.some((node) =>
      /^all$/i.test(operandText(withVariablesResolved(node, variables))),
    );
    const fenced = idsOf(fencing, run).filter((id) => !isAll || !voters.includes(id));
    const absent = [...voters, ...fenced].find((id) => id >= world.nodes.length);
    if (absent !== undefined) return rejectionProblem(absent, 'to exist', 'it was never started');
    const both = fenced.find((id) => voters.includes(id));
    if (both !== undefined)
      return rejectionProblem(
        both,
        'to be either recovered or fenced',
        'it would be both recovered and fenced',
      );
    if (isEach) {
      const damaged = voters.find((id) => world.node(id).disk.damagedRecord !== undefined);
      if (damaged !== undefined)
        return rejectionProblem(
          damaged,
          'to have an intact disk',
          'its disk is damaged; `wipe` it first',
        );
      return recoverEach(world, voters, fenced);
    }
    if (recoverCluster(world, voters, fenced)) return undefined;
    return rejectionProblem(
      voters[0],
      'to have an intact disk',
      'its disk is damaged, and no other survivor has an intact one',
    );
  },
});

function itemsOf(operand: Operand): readonly Operand[] {
  return operand.kind === 'set' ? operand.items : [operand];
}

function idsOf(operands: readonly Operand[], scope: Scope): readonly number[] {
  return [...new Set(operands.flatMap((node) => namedNodes(node, scope)))].sort((a, b) => a - b);
}

function tooManySoleVotersProblem(ids: readonly number[]): Problem {
  const observed = `${endpointNames(ids)} match`;
  return {
    message: `only one node can be the sole voter, but ${observed}`,
    expected: 'one node',
    observed,
    why: [`to recover them together, write \`recover {${ids.join(' ')}} as voters\``],
  };
}
