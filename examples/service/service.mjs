// What Whitewater needs to test the service. whitewater.config.json names this module.

import { Locks } from './locks.mjs';

export const service = () => new Locks();

const pick = (random, items) => items[Math.floor(random() * items.length)];
const LOCKS = ['a', 'b', 'c'];
const isGrant = ({ command, outcome }) => command.startsWith('acquire') && outcome === 'done';

export const workload = {
  command(random, client, { now, answers }) {
    const grants = answers.filter(isGrant);
    if (grants.length === 0 || random() < 0.5) return `acquire ${pick(random, LOCKS)} ${now}`;
    // Mostly the newest token, and sometimes an older one.
    const { command, value } = random() < 0.8 ? grants.at(-1) : pick(random, grants);
    return `release ${command.split(' ')[1]} ${value}`;
  },
  query: (random) => pick(random, LOCKS),
};

export const invariants = [
  {
    name: 'tokens grow',
    afterCommand({ command, outcome, value, earlier }) {
      const last = earlier.findLast(isGrant)?.value ?? 0;
      if (isGrant({ command, outcome }) && Number(value) <= Number(last))
        return `token ${value} follows token ${last}`;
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
    name: 'a free lock is granted, for 30 ticks',
    afterCommand({ before, command, outcome, after }) {
      const [verb, lock, now] = command.split(' ');
      if (verb !== 'acquire' || before.holders.get(lock)?.until > Number(now)) return;
      if (outcome !== 'done' || after.holders.get(lock).until !== Number(now) + 30)
        return `${lock} was free`;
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
      isGrant({ command, outcome }) && before.holders.has(command.split(' ')[1]),
  },
  { name: 'a stale token is refused', afterCommand: ({ value }) => value === 'stale token' },
];
