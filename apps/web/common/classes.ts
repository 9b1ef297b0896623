// Builds the `class` attribute of an element.

/** The names whose values are true, for a `class` attribute. */
export function classes(names: Readonly<Record<string, boolean>>): string {
  return Object.keys(names)
    .filter((name) => names[name])
    .join(' ');
}
