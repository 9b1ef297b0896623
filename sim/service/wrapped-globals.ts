// Wraps the clocks and the sources of randomness of this thread. During a call of the user's state
// machine, they give the values of that copy's luck. At all other times, they give the real ones.

import { type Luck, present } from './luck.ts';

type Callable = (...values: unknown[]) => unknown;
/** Gives a function's result for a copy. `real` calls the real function, which checks the arguments. */
type StandIn = (luck: Luck, real: () => unknown, values: readonly unknown[]) => unknown;

/** The globals that are wrapped. An engine may lack some, and only Node has `process`. */
interface Globals {
  Date: DateConstructor;
  readonly Math: object;
  readonly performance?: object;
  readonly crypto?: object;
  readonly Temporal?: {
    readonly Now: { timeZoneId(): string };
    readonly Instant: {
      fromEpochMilliseconds(time: number): {
        toZonedDateTimeISO(zone: unknown): Record<string, () => unknown>;
      };
    };
  };
  readonly process?: {
    readonly hrtime: object;
    getBuiltinModule(name: string): { syncBuiltinESMExports(): void };
  };
}

/**
 * Does nothing the second time. Call it before the user's module loads, or a function that the
 * module has put into a variable stays the real one.
 */
export function wrapClocksAndRandomness(): void {
  if (present.isWrapped) return;
  present.isWrapped = true;
  // eslint-disable-next-line no-restricted-globals -- This keeps the real values out of a run.
  const globals = globalThis as unknown as Globals;
  wrapDate(globals);
  wrapTemporal(globals);
  wrap(globals.performance, 'performance', { now: (luck) => luck.now() });
  wrap(globals.Math, 'Math', { random: (luck) => luck.fraction() });
  wrap(globals.crypto, 'crypto', { getRandomValues: filledResult, randomUUID: uuid });
  wrapNode(globals);
}

function wrap(owner: object | undefined, name: string, standIns: Record<string, StandIn>): void {
  for (const [key, standIn] of Object.entries(standIns)) {
    const target = owner && (Reflect.get(owner, key) as Callable | undefined);
    if (owner === undefined || target === undefined) continue;
    const apply = (real: Callable, self: unknown, values: unknown[]): unknown => {
      const { luck } = present;
      if (luck === undefined) return Reflect.apply(real, self, values);
      luck.use(`${name}.${key}`);
      return standIn(luck, () => Reflect.apply(real, self, values), values);
    };
    Reflect.set(owner, key, new Proxy(target, { apply }));
  }
}

function wrapDate(globals: Globals): void {
  wrap(globals.Date, 'Date', { now: (luck) => luck.now() });
  globals.Date = new Proxy(globals.Date, {
    construct(real, values, target) {
      const luck = values.length === 0 ? present.luck : undefined;
      luck?.use('new Date');
      return Reflect.construct(real, luck ? [luck.now()] : values, target) as object;
    },
    apply(real) {
      const { luck } = present;
      luck?.use('Date');
      return luck ? new real(luck.now()).toString() : real();
    },
  });
  globals.Date.prototype.constructor = globals.Date;
}

function wrapTemporal({ Temporal: temporal }: Globals): void {
  if (temporal === undefined) return;
  const instant = (luck: Luck) => temporal.Instant.fromEpochMilliseconds(luck.now());
  const zoned = (luck: Luck, [zone = temporal.Now.timeZoneId()]: readonly unknown[]) =>
    instant(luck).toZonedDateTimeISO(zone);
  wrap(temporal.Now, 'Temporal.Now', {
    instant,
    zonedDateTimeISO: (luck, _, values) => zoned(luck, values),
    plainDateTimeISO: (luck, _, values) => zoned(luck, values)['toPlainDateTime'](),
    plainDateISO: (luck, _, values) => zoned(luck, values)['toPlainDate'](),
    plainTimeISO: (luck, _, values) => zoned(luck, values)['toPlainTime'](),
  });
}

function wrapNode({ process: node }: Globals): void {
  if (node === undefined) return;
  wrap(node.hrtime, 'process.hrtime', { bigint: (luck) => BigInt(luck.now()) * 1_000_000n });
  wrap(node, 'process', {
    uptime: (luck) => luck.now() / 1000,
    hrtime(luck, _, [since = [0, 0]]) {
      const [seconds, nanoseconds] = since as [number, number];
      const time = luck.now() - seconds * 1000 - Math.floor(nanoseconds / 1e6);
      const whole = Math.floor(time / 1000);
      return [whole, (time - whole * 1000) * 1e6];
    },
  });
  wrap(node.getBuiltinModule('node:crypto'), 'crypto', {
    randomBytes: filledResult,
    randomUUID: uuid,
    randomUUIDv7: (luck) => uuidOf(luck, '7', luck.now().toString(16).padStart(12, '0').slice(-12)),
    randomFillSync(luck, real, [target, offset = 0, size]) {
      const result = real();
      const { BYTES_PER_ELEMENT: unit = 1 } = target as { BYTES_PER_ELEMENT?: number };
      const from = Number(offset) * unit;
      const to = size === undefined ? undefined : from + Number(size) * unit;
      fill(luck, bytesOf(target).subarray(from, to));
      return result;
    },
    randomInt(luck, real, values) {
      // With a callback, there is no result.
      if (real() === undefined) return undefined;
      const [min, max] = (values.at(1) === undefined ? [0, values[0]] : values) as number[];
      return min + Math.floor(luck.fraction() * (max - min));
    },
  });
  // Lets `import { randomUUID } from 'node:crypto'` see the wrapper.
  node.getBuiltinModule('node:module').syncBuiltinESMExports();
}

function filledResult(luck: Luck, real: () => unknown): unknown {
  const result = real();
  if (result !== undefined) fill(luck, bytesOf(result));
  return result;
}

function bytesOf(data: unknown): Uint8Array {
  if (!ArrayBuffer.isView(data)) return new Uint8Array(data as ArrayBuffer);
  return new Uint8Array(data.buffer, data.byteOffset, data.byteLength);
}

function fill(luck: Luck, bytes: Uint8Array): void {
  for (let at = 0; at < bytes.length; at++) bytes[at] = luck.bits();
}

function uuid(luck: Luck): string {
  return uuidOf(luck, '4', hexDigits(luck, 12));
}

/** `start` has the first twelve digits. */
function uuidOf(luck: Luck, version: string, start: string): string {
  const rest = `${version}${hexDigits(luck, 3)}-8${hexDigits(luck, 3)}-${hexDigits(luck, 12)}`;
  return `${start.slice(0, 8)}-${start.slice(8)}-${rest}`;
}

function hexDigits(luck: Luck, count: number): string {
  return Array.from({ length: count }, () => (luck.bits() % 16).toString(16)).join('');
}
