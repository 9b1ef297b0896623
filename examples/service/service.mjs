// What Whitewater needs to test the service. whitewater.config.json names this module.

import { Locks } from './locks.mjs';

export const service = () => new Locks();

const pick = (random, items) => items[Math.floor(random() * items.length)];
const LOCKS = ['a', 'b', 'c'];

export const workload = {
  command(random, client, { now, answers }) {
    const won = answers.filter(
      (one) => one.command.startsWith('acquire') && one.outcome === 'done',
    );
    if (won.length === 0 || random() < 0.5) return `acquire ${pick(random, LOCKS)} ${now}`;
    // Mostly the newest token, and sometimes an older one.
    const { command, value } = random() < 0.8 ? won.at(-1) : pick(random, won);
    return `release ${command.split(' ')[1]} ${value}`;
  },
  query: (random) => pick(random, LOCKS),
};

export const invariants = [
  {
    name: 'tokens grow',
    afterCommand({ before, command, outcome, value, after }) {
      if (!command.startsWith('acquire') || outcome !== 'done') return;
      if (Number(value) <= before.lastToken || Number(value) !== after.lastToken)
        return `token ${value} follows token ${before.lastToken}`;
    },
  },
  {
    name: 'a holder keeps its lock',
    afterCommand({ before, command, after }) {
      const [verb, named, number] = command.split(' ');
      for (const [lock, { token, until }] of before.holders) {
        const mayEnd = verb === 'acquire' ? Number(number) >= until : Number(number) === token;
        if (after.holders.get(lock)?.token !== token && !(lock === named && mayEnd))
          return `token ${token} has lost ${lock}`;
      }
    },
  },
  {
    name: 'a refusal changes nothing',
    afterCommand({ before, outcome, after }) {
      if (outcome === 'mismatch' && after.snapshot() !== before.snapshot())
        return 'the state differs';
    },
  },
];

export const sometimes = [
  {
    name: 'a lease runs out',
    afterCommand: ({ before, command, outcome }) =>
      command.startsWith('acquire') &&
      outcome === 'done' &&
      before.holders.has(command.split(' ')[1]),
  },
  { name: 'a stale token is refused', afterCommand: ({ value }) => value === 'stale token' },
];
