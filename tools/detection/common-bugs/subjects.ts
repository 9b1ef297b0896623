// The correct Rafts in which the bugs are planted: Go servers, and small designs.

import { join } from 'node:path';
import { DisposableAdapter, openAdapter } from '../../../apps/system/adapter/command.ts';
import { connectionTo } from '../../../sim/protocol/index.ts';
import { createDesign, SMALL_RAFTS } from '../../designs/designs.ts';
import { edited } from '../../designs/edited.ts';
import { type Habit, HABITS_FOLDER, SERVERS } from '../../go-servers/habits.ts';
import type { CommonBug } from './bugs.ts';

export interface Subject {
  readonly name: string;
  /** Whether it is one of the Go servers, which must be built first. */
  readonly isServer: boolean;
  canHave(bug: CommonBug): boolean;
  /** Whether the bug is known to show only if a goroutine is late. */
  mayNeedPause(bug: CommonBug): boolean;
  /** Starts it, with or without a bug. The caller disposes of it. */
  open(bug?: CommonBug): Promise<DisposableAdapter>;
}

export const SUBJECTS: readonly Subject[] = [
  ...Object.entries(SERVERS).map(([name, habits]) => server(name, habits)),
  ...[...SMALL_RAFTS.keys()].map(design),
];

function server(name: string, own: readonly Habit[]): Subject {
  return {
    name,
    isServer: true,
    canHave: ({ fitsServer }) => fitsServer?.((habit) => own.includes(habit)) ?? true,
    mayNeedPause: ({ pausesWith }) => pausesWith !== undefined && own.includes(pausesWith),
    open(bug) {
      const variables = [`HABITS=${own.join()}`, `BUG=${bug?.name ?? ''}`];
      const adapter = ['env', ...variables, join(HABITS_FOLDER, 'bin/adapter')];
      return Promise.resolve(openAdapter({ adapter }));
    },
  };
}

function design(name: string): Subject {
  const switches = SMALL_RAFTS.get(name) ?? [];
  return {
    name,
    isServer: false,
    canHave: ({ edits, fitsDesign }) =>
      edits !== undefined && (fitsDesign?.((one) => switches.includes(one)) ?? true),
    mayNeedPause: () => false,
    async open(bug) {
      const create = bug?.edits ? await edited(name, bug.edits) : () => createDesign(name);
      return new DisposableAdapter(() => connectionTo(create));
    },
  };
}
