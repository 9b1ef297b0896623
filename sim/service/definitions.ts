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

/** The reasons that a mistake gives, and the place of the function that has made it. */
export function whyOfMistake(
  { message, details, cause }: ServiceMistake,
  { setup }: ServiceWorld,
): readonly string[] {
  const { rule, facts = [], why = [] } = details;
  if (cause !== undefined || rule === 'hangs') return why;
  const drawing = /^workload\.(\w+)/.exec(message)?.[1];
  const isOfRestore = rule === 'loses-state' || rule === 'keeps-old-state';
  const called = rule === 'wrong-result' ? facts[0] : setup.service?.lastCall?.method;
  const name = drawing ?? (isOfRestore ? 'restore' : rule && called);
  const owner = drawing === undefined ? setup.service?.sample : setup.workload;
  const place = owner && name && locate(Reflect.get(owner, name));
  return place ? [...why, `${name} is defined at ${place}`] : why;
}
