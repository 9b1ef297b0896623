import type { Configuration, ConfigurationAt, NodeId } from '../../../core/index.ts';
import type { ConfirmedChange } from '../../common/declared/whole-server.ts';
import { endpointName, endpointNames } from '../../common/endpoint.ts';
import { commitQuorumTestOf } from '../../common/majority.ts';
import type { ReadOnly } from '../../common/read-only.ts';
import { type Check, rule } from '../rule.ts';

interface OpenChange extends ConfirmedChange {
  readonly by: NodeId;
  readonly tick: number;
}

export const uncommittedChangeConfirmed = rule({
  property: 'linearizability',
  code: 'uncommitted-change-confirmed',
  headline: 'Confirmed membership change is not committed',
  evidence: 'outcome',
  says: 'A membership change that a server confirms is committed.',
  source: 'thesis 4.1',
  reports: [],
  needs: ['view', 'changes'],
  state: () => ({ open: [] as OpenChange[] }),
  on: {
    changeConfirmed({ state, world }, { id }, change) {
      state.open.push({ ...change, by: id, tick: world.now });
    },
    // By the end of the tick, the ledger has seen what the confirming call has committed.
    tickEnded(check) {
      if (check.state.open.length === 0) return;
      for (const change of check.state.open.splice(0))
        if (!isCommitted(check, change)) checkHolders(check, change);
    },
  },
});

function isMadeBy(
  { index, configuration }: ReadOnly<ConfigurationAt>,
  { node, adds, after }: ConfirmedChange,
): boolean {
  return index > after && configuration.voters.includes(node) === adds;
}

function isCommitted({ ledger }: Check, change: ConfirmedChange): boolean {
  let known: ConfigurationAt | undefined = ledger.committedConfiguration;
  while (known !== undefined && known.index > change.after && !isMadeBy(known, change))
    known = ledger.configurationAt(known.index - 1);
  return known !== undefined && isMadeBy(known, change);
}

/** A server may answer once a quorum has the entry, before its view shows the commit. */
function checkHolders(check: Check, change: OpenChange): void {
  const { nodes, raft } = check.world;
  const { node, adds, by, tick } = change;
  const madeOn = (id: NodeId): ReadOnly<Configuration> | undefined =>
    nodes.at(id)?.observed.configurations.find((one) => isMadeBy(one, change))?.configuration;
  const holders = nodes.flatMap(({ id }) => (madeOn(id) === undefined ? [] : id));
  const configurations = [
    check.ledger.committedConfiguration.configuration,
    ...holders.map(madeOn),
  ];
  const isQuorum = commitQuorumTestOf(raft.about);
  if (configurations.some((one) => one && isQuorum(one, (id) => holders.includes(id)))) return;
  const observed =
    holders.length === 0 ? 'it is in no log' : `only ${endpointNames(holders)} had it in the log`;
  check.fail(by, {
    about: { nodes: [node] },
    message: `${endpointName(by)} confirmed the ${adds ? 'addition' : 'removal'} of ${endpointName(node)} in tick ${tick}, but ${observed}`,
    expected: 'success only for a membership change that is committed',
    observed,
    why: [
      'the server, or the adapter’s `change`, must wait for the commit as it does for a write; otherwise a new leader can undo the change',
    ],
  });
}
