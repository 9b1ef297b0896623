// Gives today's classes the members that they had in 0.1.0. Only the package's entries load this folder.

/** Adds methods and getters to a class, or replaces them. */
export function addMembers<Instance>(
  to: { readonly prototype: Instance },
  members: NoInfer<Partial<Omit<Instance, 'valueOf'>>> & ThisType<Instance>,
): void {
  for (const [name, member] of Object.entries(Object.getOwnPropertyDescriptors(members))) {
    Object.defineProperty(to.prototype, name, {
      ...member,
      enumerable: false,
    });
  }
}

/** Makes members that cannot be restored throw. `gone` has their names, by what replaces them. */
export function refuseMembers(
  of: { readonly prototype: object; readonly name: string },
  gone: Readonly<Record<string, string>>,
): void {
  for (const [replacement, names] of Object.entries(gone)) {
    for (const name of names.split(' ').filter((each) => !(each in of.prototype))) {
      const refuse = (): never => {
        throw goneError(`${of.name}.${name}`, replacement);
      };
      Object.defineProperty(of.prototype, name, { get: refuse, set: refuse, configurable: true });
    }
  }
}

/** Lets a method take its old arguments too. `current` returns today's for either form. */
export function adaptArguments<Instance extends object>(
  of: { readonly prototype: Instance },
  name: keyof Instance,
  current: (given: unknown[]) => unknown[],
): void {
  const method = of.prototype[name] as (...given: unknown[]) => unknown;
  Reflect.set(of.prototype, name, function (this: Instance, ...given: unknown[]) {
    return method.apply(this, current(given));
  });
}

export function goneError(what: string, replacement: string): TypeError {
  return new TypeError(`${what} of Whitewater 0.1.0 is gone; use ${replacement}`);
}
