// Follows the cut links through a trace, and the groups into which they split the cluster.

import type { TraceChange } from '../../../sim/index.ts';
import { type Cuts, LANES_MAX, linkKey } from './timeline.ts';

type Fault = Extract<TraceChange, { kind: 'fault' }>;

/** Whether a fault cuts or heals links. */
export function changesLinks({ code }: Fault): boolean {
  return ['partition', 'isolate', 'cut', 'heal', 'heal-to', 'calm'].includes(code.split(' ')[0]);
}

/** The links that are cut after such a fault at node `id`, among `nodes`. */
export function linksAfter(
  before: Cuts['links'],
  id: number,
  { code, cuts = [] }: Fault,
  nodes: readonly number[],
): Cuts['links'] {
  const [verb, one, arrow, other] = code.split(' ');
  const groups = code.split('|').map((group) => group.split(' '));
  const groupOf = (node: number): number => groups.findIndex((group) => group.includes(`n${node}`));
  const isNamed = (from: number, to: number): boolean => one === `n${from}` && other === `n${to}`;
  const isCut = (from: number, to: number): boolean => {
    if (verb === 'partition') return groupOf(from) !== groupOf(to);
    if (verb === 'isolate') return from === id || to === id;
    return verb === 'cut' && (isNamed(from, to) || (arrow === '<->' && isNamed(to, from)));
  };
  const remaining = cuts
    .filter((link) => Math.max(...link) < LANES_MAX)
    .map((link) => linkKey(...link));
  const links = new Set(verb === 'cut' || verb === 'isolate' ? before : remaining);
  for (const from of nodes) {
    for (const to of nodes) if (from !== to && isCut(from, to)) links.add(linkKey(from, to));
  }
  return links;
}

/** The groups of `nodes` between which all links are cut in both directions. None if there is only one. */
export function groupsOf(nodes: readonly number[], links: Cuts['links']): Cuts['groups'] {
  const left = new Set(nodes);
  const groups: number[][] = [];
  for (const first of left) {
    const group = [first];
    left.delete(first);
    for (const one of group) {
      for (const other of left) {
        if (links.has(linkKey(one, other)) && links.has(linkKey(other, one))) continue;
        left.delete(other);
        group.push(other);
      }
    }
    groups.push(group.sort((one, other) => one - other));
  }
  return groups.length > 1 ? groups : [];
}
