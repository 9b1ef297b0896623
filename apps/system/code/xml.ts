// Reads the XML files of Maven.

import { parseXml, XmlElement as ParsedElement, type XmlNode, XmlText } from '@rgrove/parse-xml';
import { readTextOrEmpty } from './tree.ts';

export interface XmlElement {
  readonly name: string;
  /** The element's own text, without that of its children. */
  readonly text: string;
  readonly children: readonly XmlElement[];
}

/** The document of a file, whose child is the root element. Undefined if the file is missing or malformed. */
export function readXml(path: string): XmlElement | undefined {
  try {
    const { children } = parseXml(readTextOrEmpty(path), { ignoreUndefinedEntities: true });
    return elementOf('', children);
  } catch {
    return undefined;
  }
}

function elementOf(name: string, nodes: readonly XmlNode[]): XmlElement {
  const texts = nodes.flatMap((node) => (node instanceof XmlText ? node.text : []));
  const children = nodes.flatMap((node) =>
    node instanceof ParsedElement ? elementOf(node.name, node.children) : [],
  );
  return { name, text: texts.join('').trim(), children };
}

/** All elements below one, at any depth. With `names`, only the elements of those names. */
export function elementsIn(parent: XmlElement, names?: readonly string[]): XmlElement[] {
  return parent.children.flatMap((child) => [
    ...((names?.includes(child.name) ?? true) ? [child] : []),
    ...elementsIn(child, names),
  ]);
}

export function textsIn(parent: XmlElement, names?: readonly string[]): string[] {
  return elementsIn(parent, names).map(({ text }) => text);
}

/** An element without the elements of these names, at any depth. */
export function withoutElements(parent: XmlElement, names: readonly string[]): XmlElement {
  const kept = parent.children.filter(({ name }) => !names.includes(name));
  return { ...parent, children: kept.map((child) => withoutElements(child, names)) };
}
