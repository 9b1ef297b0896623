// A correct leader may step down like this:
//
//   1. term = request.term
//   2. await save()
//   3. role = 'follower'
//
// During the save, its status says that it leads the new term. So that status counts only after the save.

import type { NodeId, Term } from '../../../core/index.ts';
import { endpointName } from '../../common/endpoint.ts';
import { keepsLeadingInHigherTerm } from '../facts/elections/leaders.ts';
import { type Check, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

/** With `interleavesIo`, a node may wait this many ticks for I/O that Whitewater does not see as a write. */
const UNSEEN_IO_TICKS = 3;

interface PendingStepDown {
  /** The term in which the node was elected. */
  readonly from: Term;
  /** The node's own clock when it adopted the higher term, or when it was last seen writing since. */
  readonly activeAt: number;
}

export const leaderAdoptsTerm = rule({
  property: 'election-safety',
  code: 'leader-adopts-term',
  headline: 'Leader adopts a higher term, and goes on leading',
  evidence: 'act',
  says: 'A leader that adopts a higher term steps down.',
  source: 'paper 5.1',
  reports: ['status'],
  needs: ['opaque-messages'],
  exemptions: {
    'during-write': {
      when: `a leader’s status shows a newer term during a write, or with \`interleavesIo\` up to ${UNSEEN_IO_TICKS} ticks before or after one`,
      still: 'the node has stepped down after that',
    },
  },
  state: () => ({ updates: new Map<NodeId, PendingStepDown>() }),
  on: {
    changed(check, host, node, before) {
      const { updates } = check.state;
      if (keepsLeadingInHigherTerm(node, before) && !updates.has(host.id))
        updates.set(host.id, { from: before.term, activeAt: host.clock.ownTicks });
      checkPendingStepDown(check, host);
    },
    tickEnded(check) {
      for (const id of check.state.updates.keys())
        checkPendingStepDown(check, check.world.nodes[id]);
    },
    crashing({ state }, { id }) {
      state.updates.delete(id);
    },
  },
});

function checkPendingStepDown(
  check: Check<{ updates: Map<NodeId, PendingStepDown> }, 'during-write'>,
  host: HostView,
): void {
  const { world, state, ledger } = check;
  const { id, name, core, disk } = host;
  const { ownTicks } = host.clock;
  const update = state.updates.get(id);
  if (update === undefined) return;
  if (core?.role.kind !== 'leader') return void state.updates.delete(id);
  const isWriting = disk.pending.length > 0 || world.out.write.needed;
  if (isWriting) state.updates.set(id, { ...update, activeAt: ownTicks });
  const mayWaitUnseen =
    host.life.choices?.interleavesIo === true && ownTicks - update.activeAt < UNSEEN_IO_TICKS;
  if (isWriting || mayWaitUnseen) return check.exempt('during-write');
  state.updates.delete(id);
  const { currentTerm: term } = core;
  const rival = ledger.leaders.get(term) ?? id;
  const beside = rival === id ? '' : `, although ${endpointName(rival)} has won that term`;
  check.fail(id, {
    about: { term },
    message: `${name}, the leader of term ${update.from}, adopts term ${term} and goes on leading${beside}`,
    expected: `a follower in term ${term}`,
    observed: 'its status says that it leads, and it has no write under way',
  });
}
