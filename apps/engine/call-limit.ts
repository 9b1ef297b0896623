// Stops a call of the user's code that does not return, so that its run fails like any other.

import { Session as InspectorSession, url as debuggerUrl } from 'node:inspector';
import { startCpuProfile } from 'node:v8';
import { type OwnCall, ServiceMistake } from '../../sim/index.ts';
import { busiestPlaceIn } from './places.ts';

/** An array that grows in an endless loop ends the whole process after little more than a second. */
const CALL_CPU_MS_MAX = 500;
/** The limit for a call that has already exceeded the full one, and in a search for its whole function. */
const REPEATED_CPU_MS_MAX = 20;
/** The longest try of a call that uses too little CPU time to be judged by it. */
const WAIT_MS_MAX = 8_000;

const ENTRY = 'whitewater.limitedCall';
let session: InspectorSession | undefined;

/**
 * Calls `run`, and returns undefined if that was cut off after `ms` milliseconds of wall time. Its
 * `finally` blocks are then skipped. `node:vm` can do the same, but starts a thread for each call.
 */
export function withinTime<Result>(ms: number, run: () => Result): { value: Result } | undefined {
  // A debugger may pause the call for as long as its user likes.
  if (isDebugged()) return { value: run() };
  if (session === undefined) (session = new InspectorSession()).connect();
  let ended: { value: Result } | { error: unknown } | undefined;
  (globalThis as Record<symbol, unknown>)[Symbol.for(ENTRY)] = () => {
    try {
      ended = { value: run() };
    } catch (error) {
      ended = { error };
    }
  };
  session.post('Runtime.evaluate', { expression: `this[Symbol.for('${ENTRY}')]()`, timeout: ms });
  if (ended !== undefined && 'error' in ended) throw ended.error;
  return ended;
}

export function isDebugged(): boolean {
  return debuggerUrl() !== undefined;
}

/** By the name of a function: its calls that have exceeded the full limit in this thread, each with its place. */
const hung = new Map<string, Map<string, string | undefined>>();

export function hasSeenHang(): boolean {
  return hung.size > 0;
}

/**
 * Makes a call, and makes it again if it is cut off. A try that the busy machine has given too little
 * CPU time does not count. Errors: a `ServiceMistake` if two tries exceed the limit.
 */
export function limitedCall<Result>(call: OwnCall, run: () => Result, isSearch: boolean): Result {
  const earlier = hung.get(call.name);
  const isRepeated = earlier?.has(describeCall(call)) === true;
  const limitMs = isRepeated || (isSearch && earlier) ? REPEATED_CPU_MS_MAX : CALL_CPU_MS_MAX;
  let wallMs = limitMs * 1.2;
  for (let tries = 0, overruns = 0; ; tries += 1) {
    const profile = tries > 0 && limitMs === CALL_CPU_MS_MAX ? startProfile() : undefined;
    const before = cpuMs();
    let ended, samples;
    try {
      ended = withinTime(wallMs, run);
    } finally {
      samples = profile?.stop();
    }
    if (ended !== undefined) return ended.value;
    const isOverrun = cpuMs() - before >= limitMs;
    if (isOverrun ? ++overruns === 2 : wallMs === WAIT_MS_MAX) {
      const shown = describeCall(call);
      const place = samples === undefined ? earlier?.get(shown) : busiestPlaceIn(samples);
      if (isOverrun && limitMs === CALL_CPU_MS_MAX)
        hung.set(call.name, new Map(earlier).set(shown, place));
      const how = isOverrun
        ? `twice, after ${isRepeated ? CALL_CPU_MS_MAX : limitMs} ms of CPU time each`
        : `after it had waited for ${WAIT_MS_MAX / 1000} seconds`;
      throw hangMistake(call, how, place);
    }
    if (!isOverrun) wallMs = Math.min(wallMs * 2, WAIT_MS_MAX);
    call.undo?.();
  }
}

function startProfile() {
  // A profile cannot name a loop that was optimized before it began. Coverage discards such code.
  for (const method of ['enable', 'startPreciseCoverage', 'stopPreciseCoverage'])
    session?.post(`Profiler.${method}`);
  return startCpuProfile();
}

function cpuMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
}

function hangMistake(call: OwnCall, how: string, place: string | undefined): ServiceMistake {
  return new ServiceMistake(`${call.name} does not return`, {
    ...(call.name.startsWith('the state machine') && {
      rule: 'hangs',
      facts: [call.name.replace(/.* /, '')],
    }),
    expected: `a result within ${CALL_CPU_MS_MAX} ms of CPU time`,
    observed: `${describeCall(call)} was stopped ${how}`,
    why: place === undefined ? [] : [`it spent that time at ${place}`],
  });
}

/** A call with its arguments, and the client's command if those lack it. */
export function describeCall({ name, shown, request }: OwnCall): string {
  // The text of an invariant or a `sometimes` has no call, and ends with "it".
  const call = shown().endsWith('it') ? name : shown();
  if (request === undefined || /^(apply|read|rejects)\(/.test(call)) return call;
  return `${call} after ${JSON.stringify(request.slice(0, 120))}`;
}
