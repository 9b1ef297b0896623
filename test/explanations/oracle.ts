// Judges the reasons, the steps and the table of a failure by its trace.

import type { StateRow, Step, TraceEvent } from '../../sim/index.ts';
import { type Claim, CLAIMS } from './claims.ts';
import { VIOLATIONS } from './violations.ts';
import type { Witness } from './witness.ts';

/** `unseen`: no event can show it. A sentence that the oracle does not understand is `false`. */
export interface Judgement {
  readonly text: string;
  readonly verdict: 'true' | 'false' | 'unseen';
}

const compiled = (claims: readonly Claim[]) =>
  claims.map(
    ([pattern, check]) => [new RegExp(`^${pattern.replaceAll('#', '(\\d+)')}$`), check] as const,
  );
const PATTERNS = compiled(CLAIMS);
const VIOLATION_PATTERNS = compiled(VIOLATIONS);

function judged(text: string, isTrue: boolean): Judgement {
  return { text, verdict: isTrue ? 'true' : 'false' };
}

export function judgeReason(witness: Witness, clauses: readonly string[]): Judgement[] {
  const head = (clauses[0].match(/\d+/g) ?? []).map(Number);
  return clauses.map((text) => {
    // The options of a cluster are in no event.
    if (text.startsWith('every node campaigns after exactly')) return { text, verdict: 'unseen' };
    const [pattern, check] = PATTERNS.find(([each]) => each.test(text)) ?? [];
    if (pattern === undefined) return judged(text, false);
    if (check === undefined) return { text, verdict: witness.showsInside ? 'unseen' : 'false' };
    const words = pattern.exec(text)!.slice(1);
    return judged(text, check(witness, words.map(Number), words, head));
  });
}

/** The message of a violation, and each line of what was observed. Any that names a tick must be understood. */
export function judgeViolation(
  witness: Witness,
  { message, observed }: { readonly message: string; readonly observed: string },
): Judgement[] {
  // Its events are those of a copy of the world, which goes on after the run has ended.
  if (message.startsWith('when the final check tries'))
    return [{ text: message, verdict: 'unseen' }];
  const head = (message.match(/\d+/g) ?? []).map(Number);
  return [message, ...observed.split('\n')].map((text) => {
    const [pattern, check] = VIOLATION_PATTERNS.find(([each]) => each.test(text)) ?? [];
    if (pattern === undefined && /\bticks?\b/.test(text)) return judged(text, false);
    if (pattern === undefined || check === undefined) return { text, verdict: 'unseen' };
    const words = pattern.exec(text)!.slice(1);
    return judged(text, check(witness, words.map(Number), words, head));
  });
}

/** A step is in the tick of its event. Its count lies between the same events and the similar ones. */
export function judgeStep({ events }: Witness, { event, tick, text }: Step): Judgement {
  const first = events[event];
  const [, times, until = tick] =
    /([\d,]+) times(?: until tick (\d+))?(?:; line \d+)?\)$/.exec(text) ?? [];
  if (times === undefined) return judged(text, first.tick === tick);
  const count = Number(times.replaceAll(',', ''));
  const isLoss = first.message !== null && first.kind !== 'send';
  const sortOf = ({ kind, message, change, text: own }: TraceEvent): string =>
    isLoss
      ? [
          kind,
          message?.from,
          message?.kind,
          text.includes('heartbeat') && own.includes('heartbeat'),
          / (is |waits|will ).*$/.exec(own)?.[0],
        ].join()
      : [change?.kind ?? kind, message?.kind, change?.kind === 'core' && change.event.kind].join();
  const alike = events
    .slice(event)
    .filter((each) => each.tick <= Number(until) && sortOf(each) === sortOf(first));
  // The failure may come in the middle of the last tick.
  const least = alike.filter(
    (each) =>
      each.tick < Number(until) &&
      (isLoss || (each.text === first.text && each.line === first.line)),
  );
  return judged(
    text,
    first.tick === tick &&
      alike.at(-1)?.tick === Number(until) &&
      least.length < count &&
      count <= alike.length,
  );
}

export function judgeRow(witness: Witness, row: StateRow): Judgement {
  const { isUp, isPaused, role, term, last, terms, commit } = witness.node(
    Number(row.node.slice(1)),
  );
  const seen = [
    isPaused ? `${role}, paused` : role,
    term,
    last === 0 ? '-' : `${last}@${terms[last]}`,
    commit,
  ];
  const fits = isUp
    ? seen.join() === [row.state, row.term, row.log, row.commit].join()
    : row.commit === '-';
  return judged(
    Object.values(row).join(' '),
    fits && (witness.showsInside || !/\d/.test(row.timer)),
  );
}
