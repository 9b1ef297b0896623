import { keepClientsBusy, BusyClients, busyClientsOf } from '../../sim/index.ts';
import { noteFaultEnd } from '../actions/changes.ts';
import { numberOf } from '../scope/scope.ts';
import { count, duration, statement } from './building-blocks.ts';
import { DURATION_HELP } from './shared-options.ts';
import { clientLoadProbes } from '../probes/effects/on-clients.ts';

export const keepBusy = statement({
  family: 'clients',
  injects: ['clients'],
  syntax: [
    'keep',
    { clients: count('the number of clients', 0, 100) },
    'clients/client',
    'busy',
    { duration },
  ],
  help: 'Lets clients from 901 on write and read the key `x`, one request after another, until `calm`.',
  options: DURATION_HELP,
  example: 'keep 3 clients busy for 20\ntick 30',
  changes: (_, run) => {
    const before = busyClientsOf(run.world);
    return [
      {
        key: 'load',
        undo: (world) => world.findPart(BusyClients)?.set(before),
        note: noteFaultEnd,
      },
    ];
  },
  effect: ({ clients }, run) => clientLoadProbes(numberOf(clients, run)),
  act: ({ clients }, run) => keepClientsBusy(run.world, numberOf(clients, run)),
});
