// A test does not contain the user's service and invariants, but only names them. Without them, it
// would pass while its bug is still there, so it is an error.

import { OWN_INVARIANT_SOURCE, Service } from '../../sim/index.ts';
import { quoted } from '../syntax/operands.ts';
import type { Need, TestCase } from '../syntax/test-case.ts';
import type { Failure, Problem } from '../results/result.ts';
import { type RunOptions, serviceOf } from '../context/run-options.ts';

/** The `needs` lines of a saved run that has ended in `failure`. */
export function ownCodeLines(
  service: Service | undefined,
  failure: Pick<Failure, 'property'> | null | undefined,
): string[] {
  const { name, source } = failure?.property ?? {};
  return [
    ...(service === undefined ? [] : [`needs service ${quoted(service.name)}`]),
    ...(source === OWN_INVARIANT_SOURCE ? [`needs invariant ${quoted(name ?? '')}`] : []),
  ];
}

/** Why a test cannot run with this service and these invariants. Undefined if it can. */
export function missingOwnCode(
  { needs }: TestCase,
  options: RunOptions,
): (Problem & { readonly why: readonly string[] }) | undefined {
  const { invariants = [] } = options;
  const factory = serviceOf(options);
  const service =
    factory && needs.length > 0 ? (factory.program ?? new Service(factory)) : undefined;
  const names = invariants.map(({ name }) => name);
  const isMissing = ({ kind, text }: Need): boolean =>
    kind === 'service' ? service?.name !== text : kind === 'invariant' && !names.includes(text);
  const need = needs.find(isMissing);
  if (need === undefined) return undefined;
  const { kind, text, span } = need;
  const present = kind === 'service' ? [service?.name ?? []].flat() : names;
  const [option, where] =
    kind === 'service'
      ? ['service', 'run it in the folder whose whitewater.config.json names that "service"']
      : ['invariants', 'add it to `invariants` in the module of the service'];
  return {
    headline: 'The test cannot run',
    isOfService: true,
    span: { ...span, column: 1 },
    message: `nothing was tested: this test needs the ${kind} ${quoted(text)}`,
    expected: `the ${kind} ${quoted(text)}`,
    observed: present.length === 0 ? `no ${kind}` : `only ${present.map(quoted).join(', ')}`,
    why: [
      `${where}; in a program, pass the option \`${option}\``,
      ...(present.length === 0 ? [] : ['if you have renamed it, correct this line']),
    ],
  };
}
