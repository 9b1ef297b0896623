// A mistake without an exception has no stack, so its report says where the function is defined.

import type { ServiceMistake } from './mistake.ts';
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
  const { lastCall, code } = service;
  const version = lastCall?.after.version ?? code.newest;
  const isOfSwitch = rule === 'wrong-conversion' || lastCall?.entry?.kind === 'no-op';
  const isOfRestore = ['loses-state', 'keeps-old-state', 'unreadable-snapshot'].includes(rule);
  const called = rule === 'wrong-result' ? facts[0] : lastCall?.method;
  const name = isOfRestore ? 'restore' : called;
  const place = name && !isOfSwitch && locate(Reflect.get(service.sampleOf(version), name));
  return place ? [...why, `${name} is defined at ${place}`] : why;
}
