// Works out from the text of a test's earlier statements which links of a node are cut.

import { UNKNOWN_STATEMENT } from './fault-history.ts';

const CHANGES_LINKS = /(?:^|: )(?:cut|isolate|partition|heal|run random)\b/;

/**
 * The lines that restore only the link between two nodes. `heal` has no form for that, so they heal
 * the first node and cut its other links again. Undefined unless all cuts above are plain ones.
 */
export function healingOneLink(
  [node, peer]: readonly number[],
  above: readonly string[],
  nodes: number,
): string | undefined {
  const others = [...Array(nodes).keys()].filter((id) => id !== node);
  let cutOff: readonly number[] = [];
  for (const line of above) {
    if (line === 'heal' || line === 'calm') cutOff = [];
    else if (line === UNKNOWN_STATEMENT || CHANGES_LINKS.test(line)) {
      const [, verb, rest] = /^(isolate|partition|cut) ((?:[\d {}|]|<->)+)$/.exec(line) ?? [];
      if (verb === undefined) return undefined;
      const sides = rest.split(/\||<->/).map((side) => side.match(/\d+/g)?.map(Number) ?? []);
      if (verb === 'isolate' && sides[0].length > 1) return undefined;
      const sideOf = (id: number): number => sides.findIndex((side) => side.includes(id));
      const isCut = (id: number): boolean =>
        sideOf(id) !== sideOf(node) && (verb !== 'cut' || Math.min(sideOf(id), sideOf(node)) >= 0);
      cutOff = others.filter((id) => isCut(id) || (verb !== 'partition' && cutOff.includes(id)));
    }
  }
  if (!cutOff.includes(peer)) return undefined;
  const rest = cutOff.filter((id) => id !== peer);
  const ends = rest.length === 1 ? `${rest[0]}` : `{${rest.join(' ')}}`;
  return rest.length === 0 ? `heal ${node}` : `heal ${node}\ncut ${node} <-> ${ends}`;
}
