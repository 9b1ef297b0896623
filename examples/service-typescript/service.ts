// What Whitewater needs to test the service. whitewater.config.json names this module’s build.

import type { ServiceOptions, Workload } from 'whitewater';
import { Locks } from './locks.js';

export const service = () => new Locks();

const pick = <Item>(random: () => number, items: readonly Item[]) =>
  items[Math.floor(random() * items.length)]!;
const LOCKS = ['a', 'b', 'c'];
const isGrant = ({ command, outcome }: { command: string; outcome: string }) =>
  command.startsWith('acquire') && outcome === 'done';

export const workload: Workload = {
  command(random, client, { now, answers }) {
    const grants = answers.filter(isGrant);
    if (grants.length === 0 || random() < 0.5) return `acquire ${pick(random, LOCKS)} ${now}`;
    // Mostly the newest token, and sometimes an older one.
    const { command, value } = random() < 0.8 ? grants.at(-1)! : pick(random, grants);
    return `release ${command.split(' ')[1]} ${value}`;
  },
  query: (random) => pick(random, LOCKS),
};

export const invariants: ServiceOptions<Locks>['invariants'] = [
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
      const [verb, lock, now] = command.split(' ') as [string, string, string];
      if (verb !== 'acquire' || (before.holders.get(lock)?.until as number) > Number(now)) return;
      if (outcome !== 'done' || after.holders.get(lock)!.until !== Number(now) + 30)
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

export const sometimes: ServiceOptions<Locks>['sometimes'] = [
  {
    name: 'a lease runs out',
    afterCommand: ({ before, command, outcome }) =>
      isGrant({ command, outcome }) && before.holders.has(command.split(' ')[1]!),
  },
  { name: 'a stale token is refused', afterCommand: ({ value }) => value === 'stale token' },
];
