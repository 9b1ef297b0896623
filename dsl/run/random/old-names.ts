// What 0.1.0 called the faults, profiles and paces of random runs. These names work, but are never offered.

export const OLD_NAMES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    calm: 'clients',
    storm: 'steady',
    script: 'stepwise',
    swizzles: 'staggered-clogs',
    suicides: 'leader-crashes',
    forgetting: 'forgotten-leaders',
    moments: 'triggered-faults',
    laggards: 'lagging-followers',
    depositions: 'stale-leaders',
    relapses: 'repeated-crashes',
    rivalries: 'campaigns',
    handovers: 'disturbed-transfers',
    departures: 'returning-members',
    schisms: 'split-reconfigurations',
  }),
);

/** Today's name for an old one. Any other word stays. */
export function currentName<Name extends string | undefined>(name: Name): Name {
  return (OLD_NAMES.get(name ?? '') ?? name) as Name;
}
