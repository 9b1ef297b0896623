// Turns measurements into comparable numbers: medians, spreads and ratios to one contender.

import { cpus } from 'node:os';
import { BLOCK_TICKS, type Measurement, undisturbed } from './measurement.ts';

/** All measurements of one contender, by round. */
export interface Series {
  readonly name: string;
  readonly measurements: readonly Measurement[];
}

export interface Spread {
  readonly median: number;
  readonly min: number;
  readonly max: number;
}

export interface Summary {
  readonly contender: string;
  readonly committedPerSecond: Spread;
  /** The same in the fastest fifth of the blocks of all rounds. */
  readonly undisturbedPerSecond: number;
  readonly messagesPerSecond: Spread;
  /** Null if the contender does not measure it. */
  readonly bytesPerEntry: number | null;
  /** How many times as fast the first contender is: round by round, and undisturbed. */
  readonly ratio: Spread;
  readonly undisturbedRatio: number;
}

/** Compares the first contender with each of them. */
export function summarize(all: readonly Series[]): Summary[] {
  const ours = all[0].measurements;
  return all.map(({ name, measurements }) => {
    const rates = measurements.map(committedRate);
    return {
      contender: name,
      committedPerSecond: spreadOf(rates),
      undisturbedPerSecond: undisturbedRate(measurements),
      messagesPerSecond: spreadOf(measurements.map(({ messages, seconds }) => messages / seconds)),
      bytesPerEntry: measurements[0].bytesPerEntry ?? null,
      ratio: spreadOf(rates.map((rate, round) => committedRate(ours[round]) / rate)),
      undisturbedRatio: undisturbedRate(ours) / undisturbedRate(measurements),
    };
  });
}

/** Ticks per second in the fastest fifth of all blocks. Without faults, each commits one command. */
export function undisturbedRate(measurements: readonly Measurement[]): number {
  return BLOCK_TICKS / undisturbed(measurements.flatMap(({ blocks }) => blocks));
}

function committedRate({ committed, seconds }: Measurement): number {
  return committed / seconds;
}

/** The median of an even count is the mean of the two in the middle. */
export function spreadOf(values: readonly number[]): Spread {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  const low = sorted[Math.floor(middle)] ?? Number.NaN;
  const high = sorted[Math.ceil(middle)] ?? Number.NaN;
  const [min = Number.NaN] = sorted;
  return { median: (low + high) / 2, min, max: sorted.at(-1) ?? Number.NaN };
}

export function renderReport(
  summaries: readonly Summary[],
  run: { readonly rounds: number; readonly ticks: number },
): string {
  const head = [
    '',
    'undisturbed',
    'ratio',
    'overall (min..max)',
    'ratio (min..max)',
    'messages/s',
    'B/entry',
  ];
  const rows = summaries.map((summary) => [
    summary.contender,
    thousands(summary.undisturbedPerSecond),
    summary.undisturbedRatio.toFixed(2),
    `${thousands(summary.committedPerSecond.median)} (${range(summary.committedPerSecond)})`,
    ratioText(summary.ratio),
    thousands(summary.messagesPerSecond.median),
    summary.bytesPerEntry?.toFixed(0) ?? '',
  ]);
  const machine = `node ${process.version}, ${cpus().length} cores, ${cpus()[0]?.model ?? ''}`;
  return [
    `5 nodes, one proposal a tick; ${run.rounds} rounds of ${run.ticks} ticks; ${machine.trim()}`,
    'commands committed per second; a ratio says how many times as fast the first row is',
    '',
    ...table([head, ...rows]),
  ].join('\n');
}

function range({ min, max }: Spread): string {
  return `${thousands(min)}..${thousands(max)}`;
}

export function ratioText({ median, min, max }: Spread): string {
  return `${median.toFixed(2)} (${min.toFixed(2)}..${max.toFixed(2)})`;
}

export function thousands(value: number): string {
  return `${(value / 1000).toFixed(1)}k`;
}

/** Columns of equal width; numbers to the right. */
export function table(rows: readonly (readonly string[])[]): string[] {
  const columns = rows[0]?.map((_, column) => rows.map((row) => row[column] ?? '')) ?? [];
  const widths = columns.map((cells) => Math.max(...cells.map((cell) => cell.length)));
  return rows.map((row) =>
    row
      .map((cell, column) => {
        const width = widths[column] ?? 0;
        return column === 0 ? cell.padEnd(width) : cell.padStart(width);
      })
      .join('  ')
      .trimEnd(),
  );
}
