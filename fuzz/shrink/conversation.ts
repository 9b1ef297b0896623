// The requests that one node's copy of a service has got, with its answers.
//
// Without an earlier command, a later one may get another token or id. So a word that a request
// has taken from an earlier answer follows that answer. Such a request must end as it did before: a word
// may only look like an answer, and the user's invariants may not expect the command that results.

import { type LoneCall, LoneNode, pathTo, type Service } from '../../sim/index.ts';

interface Exchange extends LoneCall {
  readonly answer: string;
  /** Absent if it is not known, or if the state machine threw. */
  readonly outcome?: string | undefined;
  /** The client that sent it first, whose answers it may have used. Absent if that is not known. */
  readonly sender?: number | undefined;
}

export interface Conversation {
  readonly exchanges: readonly Exchange[];
  /** Whether all requests are of one client, which has a session. */
  readonly hasSession: boolean;
}

/** Which earlier answers a word may come from: none, those that its client got, or all. */
const SOURCES = ['none', 'own', 'all'] as const;

/** What led to the last call of the state machine, which is where the run has failed. */
export function conversationIn({ lastCall, damaged, old }: Service): Conversation | undefined {
  if (lastCall === undefined) return undefined;
  const looks = [];
  for (let look = lastCall.replica.looks; look !== null; look = look.earlier) looks.push(look);
  const requests = [
    ...pathTo(lastCall.after).map((step) => ({
      ...{ order: step.count, method: 'apply', text: step.entry.command, entry: step.entry },
      ...{ answer: step.seen.value, outcome: step.seen.kind, oldCode: old?.oldCodeAt(step) },
    })),
    ...looks.reverse().map(({ step, method, text, value }) => ({
      ...{ order: step.count + 0.5, method, text, entry: undefined },
      ...{ answer: value, outcome: method === 'read' ? 'done' : 'mismatch', oldCode: undefined },
    })),
  ].sort((one, other) => one.order - other.order);
  const last = {
    ...lastCall,
    answer: '',
    outcome: undefined,
    oldCode: old?.oldCodeOfCall(lastCall),
  };
  let [client, term, code] = [1, 0, 0];
  const all = [...requests, last];
  const firstCode = all.find(({ oldCode }) => oldCode !== undefined)?.oldCode ?? 0;
  const exchanges = all.flatMap(
    ({ method, text, entry, answer, outcome, oldCode: own }, at): Exchange[] => {
      const oldCode = own ?? (at === 0 ? firstCode : code);
      const isSwitch = entry?.kind === 'no-op';
      if (entry !== undefined && !isSwitch) [client, term] = [entry.request.client, entry.term];
      const change: Exchange[] =
        oldCode === code ? [] : [{ kind: 'code', text: `${oldCode}`, client, term, answer: '' }];
      code = oldCode;
      if (isSwitch) return change;
      const kind = method === 'read' ? 'query' : damaged.has(text) ? 'damaged' : 'command';
      return [
        ...change,
        { kind, text, client, term, answer, outcome, sender: entry?.request.client },
      ];
    },
  );
  return { exchanges: withoutEmptyTerms(exchanges), hasSession: false };
}

function withoutEmptyTerms(exchanges: readonly Exchange[]): Exchange[] {
  const terms = [...new Set(exchanges.map(({ term }) => term))].filter((term) => term > 0);
  return exchanges.map((one) => ({ ...one, term: Math.max(0, terms.indexOf(one.term)) + 1 }));
}

/** The conversation with one client, with one term, or with both. The simplest comes first. */
export function simplerForms({ exchanges, hasSession }: Conversation): Conversation[] {
  const form = (change: Partial<Exchange>): Conversation => ({
    exchanges: exchanges.map((one) => ({ ...one, ...change })),
    hasSession: hasSession || change.client !== undefined,
  });
  const hasTerms = exchanges.some(({ term }) => term > 1);
  return [
    ...(hasTerms && !hasSession ? [form({ client: 1, term: 1 })] : []),
    ...(hasSession ? [] : [form({ client: 1 })]),
    ...(hasTerms ? [form({ term: 1 })] : []),
  ];
}

/** The different ways to leave out `count` exchanges. */
export function* variantsWithout(
  old: Conversation,
  from: number,
  count: number,
  service: Service,
): Generator<Conversation> {
  const seen = new Set<string>();
  for (const source of SOURCES) {
    const exchanges = without(old, from, count, source, service);
    const key = JSON.stringify(exchanges?.map(({ text }) => text));
    if (exchanges !== undefined && !seen.has(key)) yield { ...old, exchanges };
    seen.add(key);
  }
}

/** The other exchanges, as a new copy of the state machine answers them. Undefined if an edited request ends in another way. */
function without(
  { exchanges, hasSession }: Conversation,
  from: number,
  count: number,
  source: (typeof SOURCES)[number],
  service: Service,
): Exchange[] | undefined {
  const kept = withoutEmptyTerms(exchanges.toSpliced(from, count));
  const node = new LoneNode(service, { hasSession, isUnchecked: true });
  /** By a word of an old answer, also behind the client that got it: the word that is there now. */
  const renamed = new Map<string, string>();
  for (const [at, old] of kept.entries()) {
    const prefix = source === 'own' && old.sender !== undefined ? `${old.sender} ` : '';
    const words = split(old.text);
    const text =
      source === 'none' || old.kind === 'damaged' || old.kind === 'code'
        ? old.text
        : words.map((word) => renamed.get(`${prefix}${word}`) ?? word).join('');
    const { outcome, value = '' } = answerOf(node, { ...old, text }) ?? {};
    if (text !== old.text && outcome !== (old.outcome ?? outcome)) return undefined;
    kept[at] = { ...old, text, answer: value, outcome };
    const [before, now] = [split(old.answer), split(value)];
    for (const [place, word] of before.entries()) {
      // An answer that only repeats a word of its request is not where that word comes from.
      if (place % 2 === 0 || words.includes(word)) continue;
      const next = before.length === now.length ? now[place] : word;
      renamed.set(word, next).set(`${old.sender ?? ''} ${word}`, next);
    }
  }
  return kept;
}

/** The words of a text get the odd positions. */
function split(text: string): string[] {
  return text.split(/([\w.-]+)/);
}

/** A copy that throws answers nothing: the judge of the conversation reports that. */
function answerOf(node: LoneNode, call: LoneCall) {
  try {
    return node.make(call);
  } catch {
    return undefined;
  }
}
