// Predicates on network links: `0 -> 1 is cut`, `link 0 <-> 1 was cut`.

import { endpointName, type Link, type World } from '../../sim/index.ts';
import { linksOf } from '../scope/links.ts';
import { flag, oneOf } from '../syntax/parts.ts';
import { linkEndOperand, selector } from '../syntax/values.ts';
import { namesLeader, whileAbsent } from './absence.ts';
import { predicate } from './predicate-kind.ts';

export const link = predicate({
  syntax: [
    { selector },
    { way: oneOf('->', '<->') },
    { to: linkEndOperand },
    { tense: oneOf('is', 'was') },
    { not: flag('not') },
    'cut',
  ],
  also: {
    'LINK is cut/down/blocked': 'LINK is cut',
  },
  check: ({ selector }, by) => by.endpointsIn(selector),
  holds(predicate, question) {
    const { scope, every } = question;
    const { network } = scope.world;
    const links = linksOf({ ...predicate, from: predicate.selector }, scope);
    if (links.length === 0) {
      const isOfLeader = [predicate.selector, predicate.to].some((end) => namesLeader(end, scope));
      return whileAbsent(question, isOfLeader && !predicate.not);
    }
    const fits = ({ from, to }: Link): boolean => {
      const wasCut = predicate.tense === 'was' && network.pastCutsOf(from, to).count > 0;
      return (wasCut || network.isCut(from, to)) !== predicate.not;
    };
    return every ? links.every(fits) : links.some(fits);
  },
  observe(predicate, scope) {
    const links = linksOf({ ...predicate, from: predicate.selector }, scope);
    return links.length === 0 ? ['this names no link'] : describeLinkCuts(links, scope.world);
  },
  explain: () => ({ facts: [], cause: null }),
});

export const namedLink = predicate({ ...link, syntax: ['link', ...link.syntax] });

/** Describes when each link was cut, one line per link. Two directions with the same history share a line. */
export function describeLinkCuts(links: readonly Link[], world: World): readonly string[] {
  if (links.length === 0) return ['no link has been cut'];
  const lines = links.map(({ from, to }) => {
    const history = cutHistoryText(from, to, world);
    if (history !== cutHistoryText(to, from, world))
      return `${endpointName(from)} -> ${endpointName(to)} ${history}`;
    return `${endpointName(Math.min(from, to))} <-> ${endpointName(Math.max(from, to))} ${history}`;
  });
  return [...new Set(lines)];
}

function cutHistoryText(from: number, to: number, { network }: World): string {
  const { count, periods } = network.pastCutsOf(from, to);
  const since = network.cutSince(from, to);
  const ticks = periods.map(({ min, max }) => `${min}..${max}`).join(', ');
  const times = count > periods.length ? `${count} times, most recently ` : '';
  const past = count === 0 ? [] : [`was cut ${times}in ticks ${ticks}`];
  const present = since === undefined ? [] : [`has been cut since tick ${since}`];
  return [...past, ...present].join(', and ') || 'has never been cut';
}
