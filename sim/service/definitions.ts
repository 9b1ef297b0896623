// A mistake without an exception has no stack, so its report says where the function is defined.

import type { ServiceMistake, ServiceRule } from './mistake.ts';
import type { ProgramAbout } from './program/wire.ts';
import type { ServiceWorld } from './service-world.ts';

/** Gives the file and the line of a function. Only a layer that can ask the engine has one. */
let locate: (code: unknown) => string | undefined = () => undefined;

export function locateOwnFunctions(locator: typeof locate): void {
  locate = locator;
}

/** Such as `, at rules.mjs:12`. Empty if the place is unknown. */
export function atDefinitionOf(code: unknown): string {
  const place = locate(code);
  return place === undefined ? '' : `, at ${place}`;
}

/** The reasons that a mistake of the state machine gives, and the place of the method that has made it. */
export function whyOfMistake(
  { details }: ServiceMistake,
  { setup: { service } }: ServiceWorld,
): readonly string[] {
  const { rule, facts = [], why = [] } = details;
  if (service === undefined || rule === undefined || rule === 'throws' || rule === 'hangs')
    return why;
  if (service.program !== undefined) return [...why, ...placeLinesOf(service.program, rule)];
  const { lastCall, code } = service;
  const version = lastCall?.after.version ?? code.newest;
  const isOfSwitch = rule === 'wrong-conversion' || lastCall?.entry?.kind === 'no-op';
  const isOfRestore = ['loses-state', 'keeps-old-state', 'unreadable-snapshot'].includes(rule);
  const called = rule === 'wrong-result' ? facts[0] : lastCall?.method;
  const name = isOfRestore ? 'restore' : called;
  const place = name && !isOfSwitch && locate(Reflect.get(service.sampleOf(version), name));
  return place ? [...why, `${name} is defined at ${place}`] : why;
}

/** The methods of a raft.FSM that a broken rule points to. Any other rule points to the one that applies. */
const METHODS_BY_RULE: Partial<Record<ServiceRule, readonly string[]>> = {
  'loses-state': ['Snapshot', 'Restore'],
  'keeps-old-state': ['Restore'],
  'snapshot-changes': ['Snapshot'],
};
const SHARED_STATE_ADVICE =
  'if the state is in package variables, list them in PerNode; files belong in onraft.Folder()';

function placeLinesOf({ places, isBatching }: ProgramAbout, rule: ServiceRule): string[] {
  const methods = METHODS_BY_RULE[rule] ?? [isBatching ? 'ApplyBatch' : 'Apply'];
  const lines = methods.flatMap((name) =>
    places[name] ? `${name} is defined at ${places[name]}` : [],
  );
  if (rule === 'unequal-start') return [SHARED_STATE_ADVICE];
  if (rule !== 'not-deterministic' && rule !== 'hidden-state') return lines;
  return [
    'a goroutine with a timer, or the order of a map, has the same effect',
    SHARED_STATE_ADVICE,
    ...lines,
  ];
}
