// Most bugs of a service need no fault, but only its commands in one order. So this pass sends the
// commands that a node has applied to a cluster of one node, and then removes as many as it can.
//
// Without an earlier command, a later one may get another token or id. So a word that a command
// has taken from an earlier answer follows that answer. Such a command must end as it did before: a word
// may only look like an answer, and the user's invariants may not expect the command that results.

import type { Applied } from '../../../core/client/index.ts';
import type { Entry } from '../../../core/index.ts';
import { quoted } from '../../../dsl/index.ts';
import { pathTo, type Service, type World } from '../../../sim/index.ts';
import { withLines } from '../../scenario/index.ts';
import type { ShrinkDraft } from '../draft.ts';
import type { ShrinkPass, ShrinkSearch } from '../search.ts';

/** A command with its answer, each split so that the words have the odd positions. */
interface Exchange {
  readonly command: readonly string[];
  readonly answer: readonly string[];
  readonly client: number;
  /** Absent if it is not known yet, or if the state machine threw. */
  readonly outcome?: string | undefined;
}

/** The commands that a draft sends, and the query that follows them, if that is what fails. */
interface Conversation {
  readonly exchanges: readonly Exchange[];
  readonly query: string | undefined;
}

/** Which earlier answers a word may come from: none, those that its client got, or all. */
const SOURCES = ['none', 'own', 'all'] as const;
type Source = (typeof SOURCES)[number];

export function* replayCommands(search: ShrinkSearch): ShrinkPass {
  if (!search.reproducer.hasService) return;
  const { world } = search.reproducer.run(search.current);
  const { service } = world.setup;
  let all = conversationIn(world);
  if (service === undefined || all === undefined) return;
  // An answer may depend on the position of its entry, so learn where the new cluster puts the first.
  const trial = search.reproducer.run(draftOf(search.current, all)).world.setup.service;
  const first = trial?.lastCall && pathTo(trial.lastCall.replica.step).at(0)?.entry;
  const attempt = function* (old: Conversation, from: number, count: number): ShrinkPass<boolean> {
    for (const source of first === undefined ? SOURCES.slice(0, 1) : SOURCES) {
      const exchanges = without(old.exchanges, from, count, source, service, first);
      if (exchanges === undefined) continue;
      search.reproducer.allowRequests(exchanges.map(({ command }) => command.join('')));
      const draft = draftOf(search.current, { ...old, exchanges });
      if (!(yield count === 0 ? { larger: draft } : draft)) continue;
      all = { ...old, exchanges };
      return true;
    }
    return false;
  };
  if (!(yield* attempt(all, 0, 0))) return;
  for (let count = all.exchanges.length >> 1; count > 0;) {
    const { length } = all.exchanges;
    for (let from = length - count; from > -count; from -= count)
      yield* attempt(all, Math.max(0, from), count + Math.min(0, from));
    if (count > 1 || all.exchanges.length === length) count >>= 1;
  }
  // A command and the one that undoes it can only go together.
  for (let from = all.exchanges.length - 2; from >= 0; from--) yield* attempt(all, from, 2);
}

/** What led to the last call of the state machine, which is where the run has failed. */
function conversationIn({ setup }: World): Conversation | undefined {
  const call = setup.service?.lastCall;
  if (call === undefined) return undefined;
  const exchanges = pathTo(call.after).map(({ entry, seen }) => ({
    command: split(entry.command),
    answer: split(seen.value),
    client: entry.request.client,
    outcome: seen.kind,
  }));
  if (call.method === 'read') return { exchanges, query: call.text };
  const last = { command: split(call.text), answer: [], client: ANY_CLIENT };
  return { exchanges: [...exchanges, last], query: undefined };
}

const ANY_CLIENT = -1;

function split(text: string): string[] {
  return text.split(/([\w.-]+)/);
}

/** The exchanges without `count` of them, as a new copy of the state machine answers them. Undefined if an edited command ends in another way. */
function without(
  old: readonly Exchange[],
  from: number,
  count: number,
  source: Source,
  service: Service,
  first: Entry | undefined,
): Exchange[] | undefined {
  const kept: Exchange[] = [];
  const answers = new Map<Exchange, readonly string[]>();
  const apply = answererOf(service, first);
  for (const [at, exchange] of old.entries()) {
    if (at >= from && at < from + count) continue;
    const { client } = exchange;
    const earlier = old
      .slice(0, source === 'none' ? 0 : at)
      .filter((one) => source === 'all' || client === ANY_CLIENT || one.client === client);
    const command = exchange.command.map((word, place) => {
      const giver = place % 2 === 1 ? earlier.findLast((one) => givesWord(one, word)) : undefined;
      const answer = giver && answers.get(giver);
      const isAlike = answer !== undefined && answer.length === giver?.answer.length;
      return isAlike ? answer[giver.answer.indexOf(word)] : word;
    });
    const { outcome, value = '' } = apply(command.join('')) ?? {};
    const isEdited = command.join('') !== exchange.command.join('');
    if (isEdited && outcome !== (exchange.outcome ?? outcome)) return undefined;
    const answer = split(value);
    answers.set(exchange, answer);
    kept.push({ command, answer, client, outcome });
  }
  return kept;
}

/** An answer that only repeats a word of its command is not where that word comes from. */
function givesWord({ command, answer }: Exchange, word: string): boolean {
  return answer.includes(word) && !command.includes(word);
}

/** Applies commands to a new copy. A copy that throws answers nothing: the draft's run reports that. */
function answererOf(
  service: Service,
  first: Entry | undefined,
): (command: string) => Applied | undefined {
  const instance = service.create();
  let applied = 0;
  return (command) => {
    try {
      if (first === undefined) return undefined;
      const rejection = instance.rejects(command);
      if (rejection !== undefined) return { outcome: 'mismatch', value: rejection };
      return instance.apply({ ...first, index: first.index + applied++, command });
    } catch {
      return undefined;
    }
  };
}

function draftOf(draft: ShrinkDraft, { exchanges, query }: Conversation): ShrinkDraft {
  const cluster = draft.language('cluster of 1') as ShrinkDraft['cluster'];
  return withLines({ ...draft, cluster, convergence: true }, [
    'elect 0',
    ...exchanges.map(({ command }) => `client 1 sends ${quoted(command.join(''))}`),
    ...(query === undefined ? [] : [`client 1 reads ${quoted(query)}`]),
    'settle',
  ]);
}
