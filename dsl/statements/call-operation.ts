import {
  faults,
  NO_OPERATIONS,
  type OwnOperation,
  findLibraryOperation,
  SETTING_MAX,
  Unsupported,
} from '../../sim/index.ts';
import { eachNode } from '../scope/each-node.ts';
import type { Problem } from '../results/result.ts';
import type { Run } from '../context/run.ts';
import { numberOf } from '../scope/scope.ts';
import { count, nodes, optional, userDefinedName, statement } from './building-blocks.ts';

export const callOperation = statement({
  family: 'nodes',
  syntax: [
    'call',
    { name: userDefinedName },
    { value: optional(count('the number of an operation', 0, SETTING_MAX)) },
    'on',
    { nodes },
  ],
  help: 'Begins an operation that the adapter declares. The test goes on without waiting for it.',
  example: 'call reloadConfig 5 on 0',
  effect: 'at-once',
  act: ({ name, value, nodes }, run) => {
    const { world } = run;
    const { about } = world.raft;
    if (about.operations === undefined) throw new Unsupported(NO_OPERATIONS.reason);
    const operation = findLibraryOperation(about, name.text);
    const number = value === null ? undefined : numberOf(value, run);
    if (operation === undefined)
      return reject(unknownOperationProblem(name.text, about.operations), run);
    const mistake = invalidArgumentProblem(operation, number);
    if (mistake !== undefined) return reject(mistake, run);
    return eachNode(nodes, run, 'runs', (id) => faults.operate(world, id, operation.name, number));
  },
});

/**
 * Fails the test for an invalid `call`. A recorded run may come from another version of the adapter, so there
 * the statement is skipped as unsupported.
 */
function reject(mistake: Problem, run: Run): undefined {
  if (run.state.isPlan) throw new Unsupported(mistake.message);
  run.fail(mistake, 'broken');
}

function unknownOperationProblem(name: string, operations: readonly OwnOperation[]): Problem {
  const names = operations.map((one) => `\`${one.name}\``).join(', ');
  const message = `the adapter has no operation \`${name}\`, only ${names}`;
  return { headline: 'Unknown operation', message, expected: '', observed: '' };
}

function invalidArgumentProblem(
  { name, min = 0, max }: OwnOperation,
  number?: number,
): Problem | undefined {
  const fits = number === undefined ? max === undefined : number >= min && number <= (max ?? -1);
  if (fits) return undefined;
  const range = max === undefined ? 'no number' : `a number from ${min} to ${max}`;
  const message = `the operation \`${name}\` takes ${range}, but got ${number ?? 'none'}`;
  return { headline: 'Wrong number for an operation', message, expected: '', observed: '' };
}
