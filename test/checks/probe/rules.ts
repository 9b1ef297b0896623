// Rules that never fail, and only note what reaches them.

import { IS_IN_CORE_SEARCH, type RuleEvent } from '../../../sim/checks/events.ts';
import { rule } from '../../../sim/checks/rule.ts';
import { log, note } from './log.ts';

const EVENTS = Object.keys(IS_IN_CORE_SEARCH) as RuleEvent[];
const ABOUT = {
  property: 'assertion',
  evidence: 'outcome',
  headline: '',
  says: '',
  source: '',
} as const;

function handlers(events: readonly RuleEvent[], into: 'all' | 'core') {
  return Object.fromEntries(
    events.map((event) => [
      event,
      (_check: unknown, ...details: unknown[]) => note(log[into], event, details),
    ]),
  );
}

export const hearsAll = rule({ ...ABOUT, code: 'hears-all', on: handlers(EVENTS, 'all') });

export const hearsCore = rule({
  ...ABOUT,
  code: 'hears-core',
  on: handlers(
    EVENTS.filter((event) => IS_IN_CORE_SEARCH[event]),
    'core',
  ),
});

export const remembersTerms = rule({
  ...ABOUT,
  code: 'remembers-terms',
  state: () => ({ terms: new Map<number, number[]>() }),
  on: {
    changed({ state: { terms } }, { id }, { currentTerm }, before) {
      const own = terms.get(id) ?? [0];
      log.memory[own.at(-1) === before.term ? 'right' : 'wrong'] += 1;
      if (own.at(-1) !== currentTerm) own.push(currentTerm);
      terms.set(id, own);
    },
  },
});
