// Reads the top-level variables of one copy of a module.

/** By file: the names that were read from any copy, each with its number. @type {Map<string, Map<string, number>>} */
const NAMES = new Map();

/**
 * Each `eval` is slow, so one function reads all the names that earlier copies were asked for.
 * @param {string} file
 * @param {Function} scope Evaluates code in the module's scope.
 * @returns {(name: string) => unknown}
 */
export function readerOf(file, scope) {
  const names = NAMES.get(file) ?? new Map();
  NAMES.set(file, names);
  /** @type {(number: number) => unknown} */
  let read = () => undefined;
  let count = 0;
  return (name) => {
    if (!names.has(name)) {
      scope(`() => ${name}`); // It throws if no variable can have that name.
      names.set(name, names.size);
    }
    const number = names.get(name);
    if (number >= count) {
      const cases = [...names].map(([one, at]) => `case ${at}: return ${one};`);
      read = scope(`(function () { switch (arguments[0]) { ${cases.join(' ')} } })`);
      count = names.size;
    }
    return read(number);
  };
}
