import { row } from '../row.ts';

const REBOOT = { fault: 'reboot' } as const;

export const CLOCKS = [
  row(
    'sleep',
    'Sleeps for 100 ms, and sees whether the time of day and the monotonic clock gain at least 90.',
    ['both advance'],
  ),
  row('timer-order', 'Starts timers of 10 and 500 ms.', ['10 500']),
  row('timer-cancelled', 'Cancels a timer of 500 ms, and waits for 600.', ['silent']),
  row(
    'timer-periodic',
    'Waits for three beats of 50 ms, and sees whether the clock gains at least 140.',
    ['clock agrees'],
  ),
  // `now` sleeps for 300 ms, and returns the time of day in ms. The next step gets that as its argument.
  row(
    'clock-restart',
    'Compares the time of day before and after a restart.',
    ['goes on'],
    'now',
    REBOOT,
    'clock-restart',
  ),
  // `draw` returns a number of the usual generator, secure bytes and a UUID. None may come again.
  row(
    'random-restart',
    'Draws a number, secure bytes and a UUID, before and after a restart.',
    ['all differ'],
    'draw',
    REBOOT,
    'random-restart',
  ),
];
