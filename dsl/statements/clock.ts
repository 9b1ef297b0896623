import { faults, type World, type HostView } from '../../sim/index.ts';
import { actOnPresentAndFutureNodes } from '../scope/each-node.ts';
import { numberOf } from '../scope/scope.ts';
import { count, duration, node, statement } from './building-blocks.ts';
import { DURATION_HELP } from './shared-options.ts';
import { undoOnNodes, undoClockRate } from '../actions/changes.ts';
import { rejectWithChoices } from '../syntax/wording.ts';
import { nodeFaultProbes } from '../probes/effects/on-nodes.ts';

export const clockRuns = statement({
  family: 'disks and clocks',
  injects: ['timing-faults'],
  syntax: [
    'clock',
    { nodes: node },
    'runs',
    { percent: count('the speed in percent', 0, 1_000, 'P') },
    '%',
    { duration },
  ],
  help: 'Sets the speed of a clock; 100% is normal.',
  options: DURATION_HELP,
  example: 'clock 1 runs 150%',
  also: {
    '(clock [of/on] GROUP | GROUP [OF] clock) (run~ [at] | speed/rate) SHARE [speed] [FOR]':
      'clock GROUP runs SHARE% FOR',
    '(skew/drift [clock [of/on]] GROUP | clock skew/drift [on] GROUP) [by] [TIME | SHARE]':
      rejectWithChoices('a clock has a speed, and no offset', {
        'clock GROUP runs 150%': 'for a fast one',
        'clock GROUP runs 50%': 'for a slow one',
      }),
    'set GROUP [OF] (clock [.] [rate/speed] | clockrate/clockspeed) to/= SHARE':
      'clock GROUP runs SHARE%',
    '(clock [of/on] GROUP | GROUP [OF] clock) [runs/is] fast/faster': rejectWithChoices(
      'say how fast',
      {
        'clock GROUP runs 150%': '',
      },
    ),
    '(clock [of/on] GROUP | GROUP [OF] clock) [runs/is] slow/slower/slowly': rejectWithChoices(
      'say how slow',
      { 'clock GROUP runs 50%': '' },
    ),
    '(clock [of/on] GROUP | GROUP [OF] clock) runs (DIGITS x/times faster | twice as fast)': ({
      GROUP,
      DIGITS,
    }) => `clock ${GROUP} runs ${Number(DIGITS || 2) * 100}%`,
  },
  changes: ({ nodes }, run) => undoOnNodes([nodes], run, undoClockRate),
  effect: ({ nodes, percent }, run) => {
    const rate = numberOf(percent, run);
    return rate === 100
      ? []
      : nodeFaultProbes([nodes], run, {
          ...CLOCK_FAULT_EFFECT,
          holds: ({ clock }) => clock.ratePercent === rate,
        });
  },
  act: ({ nodes, percent }, run) =>
    actOnPresentAndFutureNodes([nodes], run, (id) =>
      faults.setClockRate(run.world, id, numberOf(percent, run)),
    ),
});

export const clockStops = statement({
  family: 'disks and clocks',
  injects: ['timing-faults'],
  syntax: [
    'clock',
    { nodes: node },
    'stops for?',
    { duration: count('the number of ticks') },
    'ticks?',
  ],
  help: 'Stops a clock for N ticks.',
  example: 'clock 1 stops 20',
  effect: ({ nodes }, run) =>
    nodeFaultProbes([nodes], run, {
      ...CLOCK_FAULT_EFFECT,
      holds: ({ clock }, { now }) => clock.stoppedUntil >= now,
    }),
  act: ({ nodes, duration }, run) =>
    actOnPresentAndFutureNodes([nodes], run, (id) =>
      faults.stopClock(run.world, id, numberOf(duration, run)),
    ),
});

const CLOCK_FAULT_EFFECT = {
  shownBy: { tick: ({ clock }: HostView, { now }: World) => clock.lastTick === now },
  reason: 'the node ran for no tick while it lasted',
};
