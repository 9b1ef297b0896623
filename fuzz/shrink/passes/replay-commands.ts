// Most bugs of a service need no fault, but only its requests in one order. So this pass sends the
// requests that a node has got to a cluster of one node, and removes as many as it can. If the state
// machine shows the bug alone, only the result is run on a cluster.

import {
  bugIdOf,
  type Finding,
  findingOfError,
  LoneNode,
  type Service,
} from '../../../sim/index.ts';
import { loneCallLines, loneClusterLine, withLines } from '../../scenario/index.ts';
import {
  type Conversation,
  conversationIn,
  simplerForms,
  variantsWithout,
} from '../conversation.ts';
import type { ShrinkDraft } from '../draft.ts';
import type { ShrinkPass, ShrinkSearch } from '../search.ts';

/** Returns the conversation, or the start of it that is needed, if it shows the bug. */
type Judge = (conversation: Conversation) => ShrinkPass<Conversation | undefined>;

export function* replayCommands(search: ShrinkSearch): ShrinkPass {
  const { reproducer } = search;
  if (!reproducer.hasService) return;
  const { world, result } = reproducer.run(search.current);
  const { service } = world.setup;
  const whole = service && conversationIn(service);
  if (service === undefined || whole === undefined) return;
  const onCluster: Judge = function* (conversation) {
    reproducer.allowRequests(conversation.exchanges.map(({ text }) => text));
    return (yield { larger: draftOf(search.current, conversation) }) ? conversation : undefined;
  };
  const finding = result.failure?.finding;
  const alone = finding && (yield* reducedAlone(whole, service, finding));
  if (alone === undefined || (yield* onCluster(alone)) === undefined)
    yield* reduced(whole, service, onCluster);
}

/** The least conversation with which a lone node shows the same bug. Undefined if there is none. */
export function reducedAlone(
  whole: Conversation,
  service: Service,
  finding: Finding,
): ShrinkPass<Conversation | undefined> {
  return reduced(whole, service, judgeAlone(service, bugIdOf(finding)));
}

function judgeAlone(service: Service, bug: string): Judge {
  return function* ({ exchanges, hasSession }) {
    yield null;
    const node = new LoneNode(service, { hasSession });
    try {
      for (const exchange of exchanges) node.make(exchange);
    } catch (error) {
      const finding = findingOfError(error);
      if (finding !== undefined && bugIdOf(finding) === bug)
        return { exchanges: exchanges.slice(0, node.calls.length), hasSession };
    }
    return undefined;
  };
}

/** Undefined if no form of the conversation shows the bug. */
function* reduced(
  whole: Conversation,
  service: Service,
  judge: Judge,
): ShrinkPass<Conversation | undefined> {
  let best = whole;
  const attempt = function* (old: Conversation, from = 0, count = 0): ShrinkPass<boolean> {
    for (const variant of variantsWithout(old, from, count, service)) {
      const failing = yield* judge(variant);
      best = failing ?? best;
      if (failing !== undefined) return true;
    }
    return false;
  };
  const simplify = function* (): ShrinkPass<boolean> {
    for (const form of simplerForms(best)) if (yield* attempt(form)) return true;
    return false;
  };
  if (!(yield* simplify()) && !(yield* attempt(whole))) return undefined;
  /** The last request is the one that fails. */
  const removable = (): number => best.exchanges.length - 1;
  for (let count = Math.ceil(removable() / 2); count > 0;) {
    const before = removable();
    for (let from = before - count; from > -count; from -= count)
      if (from < removable()) yield* attempt(best, Math.max(0, from), count + Math.min(0, from));
    if (count > 1 || removable() === before) count >>= 1;
  }
  // A command and the one that undoes it can only go together.
  for (let from = removable() - 2; from >= 0; from--)
    if (from + 2 <= removable()) yield* attempt(best, from, 2);
  yield* simplify();
  return best;
}

function draftOf(draft: ShrinkDraft, { exchanges, hasSession }: Conversation): ShrinkDraft {
  const cluster = draft.language(loneClusterLine(hasSession, exchanges)) as ShrinkDraft['cluster'];
  return withLines({ ...draft, cluster, convergence: true }, loneCallLines(exchanges));
}
