import { endpointNames, faults } from '../../sim/index.ts';
import {
  NODE_PROPERTIES,
  nodeProperty,
  type Property,
  WORLD_PROPERTIES,
  worldProperty,
} from '../words/properties.ts';
import { isClusterWidePath } from '../conditions/readings.ts';
import { eachNode, noMatchProblem } from '../scope/each-node.ts';
import type { Problem } from '../results/result.ts';
import { nodesOf, numberOf, rangeOf, type Scope } from '../scope/scope.ts';
import { optionsOf } from '../scope/setup.ts';
import type { Operand, Path, PathOperand } from '../syntax/ast.ts';
import { spellingHint } from '../syntax/diagnostics.ts';
import { path, setting, statement } from './building-blocks.ts';
import type { OperandChecker } from '../syntax/operand-checker.ts';
import { rejectWithChoices } from '../syntax/wording.ts';

export const set = statement({
  family: 'time',
  syntax: ['set', { target: path }, 'to', { value: setting }],
  help: 'Changes a setting of nodes or of the simulator.',
  example: 'set network.latency to 1..3',
  also: {
    'set (SUBJECT [OF] PROPERTY | PROPERTY of/on/for SUBJECT) [to/=/:=] SETTING':
      'set SUBJECT.PROPERTY to SETTING',
    'set WORLD [to/=/:=] SETTING': 'set WORLD to SETTING',
    'set PROPERTY [to/=/:=] SETTING': 'set all.PROPERTY to SETTING',
    'set ID . state/role to/= leader': rejectWithChoices('a state cannot be set', {
      'elect ID': '',
    }),
    'enable PROPERTY': 'set all.PROPERTY to on',
    'disable PROPERTY': 'set all.PROPERTY to off',
    'set timeout [to/=] SETTING': rejectWithChoices(
      'nodes have an `electionTimeout`, and clients have a `timeout`',
      {
        'set client.timeout to SETTING': 'for clients',
        'set all.electionTimeout to SETTING': 'for nodes',
      },
    ),
    '[take] snapshot~ every NUMBER entry~': 'set snapshot.every to NUMBER',
  },
  isSetting: true,
  check: ({ target, value }, by) => checkSet(target, value, by),
  needs: ({ target: { selector, names } }) => {
    const name = names[0]?.text ?? '';
    const owner = selector?.kind === 'word' ? selector.text.toLowerCase() : '';
    if (worldProperty(`${owner}.${name}`) !== undefined) {
      return owner === 'snapshot' ? ['snapshots'] : [];
    }
    return nodeProperty(name)?.name === 'leaderTimeout' ? ['timeouts'] : ['changing-options'];
  },
  act: ({ target, value }, run) => setProperty(target, value, run),
});

/** Executes `set` for a property of nodes or of the simulator. Returns a problem if it fails. */
function setProperty(target: Path, value: Operand, scope: Scope): Problem | undefined {
  const { world } = scope;
  const { selector, names } = target;
  const [name] = names;
  if (name === undefined) return undefined;
  const written = selector.kind === 'word' ? `${selector.text}.${name.text}` : '';
  const property = worldProperty(written);
  if (property === undefined) return setNodeProperty(selector, name.text, value, scope);
  property.set(world, rangeOf(value, scope));
  return undefined;
}

function setNodeProperty(
  selector: Operand,
  name: string,
  value: Operand,
  scope: Scope,
): Problem | undefined {
  const { world } = scope;
  const property = nodeProperty(name);
  if (property === undefined) return undefined;
  if (property.name === 'leaderTimeout') {
    const ticks = numberOf(value, scope);
    return eachNode([selector], scope, 'runs', (id) => faults.setLeaderTimeout(world, id, ticks));
  }
  const ids = nodesOf(selector, scope);
  if (ids.length === 0) return noMatchProblem(selector, scope);
  const options = optionsOf(property.name, value, scope.variables);
  for (const id of ids) {
    const [problem] = faults.setOptions(world, id, options);
    if (problem === undefined) continue;
    return {
      message: `${endpointNames(ids)} cannot have this setting: ${problem}`,
      expected: problem.replace(/ \(got .*$/, ''),
      observed: /\((got .*)\)$/.exec(problem)?.[1] ?? problem,
    };
  }
  faults.noteMixedOptions(world);
  return undefined;
}

/** Reports a `set` of an unknown or read-only property, or with an invalid value. */
function checkSet(target: PathOperand, value: Operand, check: OperandChecker): void {
  const { selector, names } = target;
  const written = selector.kind === 'word' ? `${selector.text}.${names[0]?.text ?? ''}` : '';
  const world = names.length === 1 ? worldProperty(written) : undefined;
  if (world?.sets !== undefined) return check.setting(value, world.name, world.sets);
  check.any(value);
  const [name, second] = names;
  if (name === undefined) return;
  const worldNames = WORLD_PROPERTIES.map((entry) => entry.name);
  if (
    selector.kind === 'word' &&
    worldNames.some((entry) => entry.startsWith(`${selector.text.toLowerCase()}.`))
  ) {
    const message = `there is nothing to set called \`${written}\``;
    return check.accept(
      'unknown-property',
      target.span,
      message,
      spellingHint(written, worldNames),
    );
  }
  const property = nodeProperty(name.text);
  if (isClusterWidePath(target) || second !== undefined || property?.sets === undefined) {
    return reportUnsettableProperty(target, property, check);
  }
  check.nodesIn(selector);
  check.setting(value, property.name, property.sets);
}

function reportUnsettableProperty(
  target: Path,
  property: Property | undefined,
  check: OperandChecker,
): void {
  const name = target.names.at(-1);
  if (name === undefined) return;
  const settable: readonly Property[] = NODE_PROPERTIES;
  const names = settable.filter((entry) => entry.sets !== undefined).map((entry) => entry.name);
  const readable =
    property !== undefined && !isClusterWidePath(target) && target.names.length === 1;
  const message = readable
    ? `\`${property.name}\` can be read, but not set`
    : `there is nothing to set called \`${name.text}\``;
  check.accept('unknown-property', name.span, message, spellingHint(name.text, names));
}
