// What a build server can read from a JUnit report.

import { SaxesParser } from 'saxes';

/** These differ from run to run, or may be reworded. */
const VARYING = new Set(['time', 'timestamp', 'hostname', 'message']);

/** Each element by its path, and each attribute with its value: `/testsuites[1]@tests=2`. */
export function contentsOf(xml: string): string[] {
  const contents: string[] = [];
  const open = [{ path: '', children: [] as string[] }];
  const parser = new SaxesParser();
  parser.on('opentag', ({ name, attributes }) => {
    const [parent] = open;
    parent.children.push(name);
    const place = parent.children.filter((child) => child === name).length;
    const path = `${parent.path}/${name}[${place}]`;
    open.unshift({ path, children: [] });
    contents.push(path);
    for (const [key, value] of Object.entries(attributes)) {
      // A mistake in a file is a case that is named `PLACE: SENTENCE`.
      contents.push(`${path}@${key}${VARYING.has(key) ? '' : `=${value.split(': ')[0]}`}`);
    }
  });
  parser.on('closetag', () => void open.shift());
  parser.write(xml).close();
  return contents;
}
