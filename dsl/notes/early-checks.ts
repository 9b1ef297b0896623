// Finds a `check` that a request has not worked, before any node could have seen the request.

import type { Ask } from '../../core/client/index.ts';
import type { RequestId } from '../../core/index.ts';
import { askText, type World, CarefulOperator } from '../../sim/index.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import { CLIENTS_MAX } from '../syntax/operand-checker.ts';
import { letsNodesAct, withAssertion } from '../untested/assertions.ts';
import { type LostRequest, mayDenySuccess } from '../untested/lost-requests.ts';
import type { Remark } from '../results/result.ts';

/** The most requests of one tick that are remembered. */
const REQUESTS_MAX = 100;

/** Copies of a run share the array, so it is replaced. */
export class EarlyChecks {
  /** The requests of the newest tick that has any, unless nodes have acted since. */
  private unseen: readonly LostRequest[];

  constructor(copied?: EarlyChecks) {
    this.unseen = copied?.unseen ?? [];
  }

  /** Call this for each statement that is carried out. */
  began({ statement }: StatementContext): void {
    if (letsNodesAct(statement.action)) this.unseen = [];
  }

  /** Call this when a line has made a request. */
  requested(place: StatementContext, request: RequestId, world: World): void {
    const since = world.now;
    if (this.unseen.at(0)?.since !== since) this.unseen = [];
    // The rest of its tick follows a request that is made between two events.
    if (place.isInside === true) return;
    const ask = this.unseen.length < REQUESTS_MAX ? newestAskOf(request, world) : undefined;
    if (ask) this.unseen = [...this.unseen, { place, request, ask, since, endedAt: Infinity }];
  }

  remarkOn(check: StatementContext, world: World): Remark | undefined {
    if (this.unseen.at(0)?.since !== world.now) return undefined;
    const assertion = withAssertion(null, check, world);
    const early = this.unseen.findLast((request) => mayDenySuccess(assertion, request));
    if (early === undefined) return undefined;
    return {
      kind: 'cannot-fail',
      message: `comes too early: no time has passed since line ${early.place.statement.span.line}, so \`${askText(early.ask)}\` cannot have taken effect`,
      hint: 'put a wait such as `tick 3 timeouts` above it, or add `# keep: REASON`',
    };
  }
}

/** What a request that has just been made asks for. Null if its node is only looked up later. */
function newestAskOf({ client }: RequestId, world: World): Ask | null | undefined {
  if (client >= CLIENTS_MAX) return world.findPart(CarefulOperator)?.unfinished.at(-1);
  const { queue = [], outstanding } = world.clients.get(client) ?? {};
  return (queue.at(-1) ?? outstanding)?.operation.ask;
}
