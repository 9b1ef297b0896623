// Hosts whose state machines are replaced, and what they then say.

import type { HostSettings, StateMachine } from '../../core/host/index.ts';
import { command, Hosts } from './hosts.ts';

export class Deploys extends Hosts {
  readonly errors: string[] = [];
  readonly warnings: string[] = [];

  deploy(id: number, more: Partial<HostSettings>): this {
    this.start(id, { onWarning: (text) => this.warnings.push(`n${id} ${text}`), ...more });
    return this;
  }

  /** Lets time pass, and collects the errors with which nodes stop. */
  pass(ticks = 60): this {
    for (let count = 0; count < ticks; count++) {
      try {
        this.tick();
      } catch (error) {
        this.errors.push((error as Error).message);
      }
    }
    return this;
  }

  sell(item: string): this {
    this.send(command(item));
    return this.pass(30);
  }

  get stopped(): number[] {
    return this.hosts.flatMap(({ status }) => (status.role === 'stopped' ? status.id : []));
  }
}

export function clusterOf(
  machine: (id: number) => StateMachine,
  settings: Partial<HostSettings> = {},
  seed = 1,
): Deploys {
  const cluster = new Deploys(settings, [], seed);
  for (const id of settings.founders ?? [0, 1, 2]) cluster.deploy(id, { machine: machine(id) });
  return cluster.pass();
}
