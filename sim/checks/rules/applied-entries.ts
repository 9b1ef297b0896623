import type { ConfigurationAt, Entry, LogIndex, NodeId, Term } from '../../../core/index.ts';
import { entryText } from '../../common/text/describe-entry.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { endpointName, positionName } from '../../common/endpoint.ts';
import { haveSameMembers, commitQuorumTestOf } from '../../common/majority.ts';
import { isReported } from '../../common/declared/model.ts';
import type { NodeView } from '../../common/node-view.ts';
import { writtenMembersOf } from '../../common/written-members.ts';
import { hasStoredEntry } from '../facts/replication/disks.ts';
import type { Ledger } from '../facts/ledger.ts';
import { chainedHashAfter } from '../facts/replication/seen-entries.ts';
import { type Breach, type Check, rule } from '../rule.ts';
import type { HostView } from '../../state/view.ts';

export const uncommittedEntryApplied = rule({
  property: 'state-machine-safety',
  code: 'uncommitted-entry-applied',
  headline: 'Uncommitted entry applied',
  evidence: 'convention',
  paperReliesOnIt: true,
  says: 'A node applies only what it knows to be committed.',
  source: 'paper 5.3',
  reports: ['status', 'writes'],
  exemptions: {
    'beyond-log': {
      when: 'a library applies an entry that its log does not have yet, or no longer has',
      still: 'that entry is committed, and `entry-removed` reports a truncation',
    },
  },
  on: {
    applyInDoubt(check, host, node, entry) {
      if (isCommitted(check.ledger, node, entry.index)) return;
      if (isCommittedBeyondLog(check, node, entry)) return check.exempt('beyond-log');
      const { index, term } = entry;
      check.fail(host.id, {
        facts: [node.role.kind === 'leader' ? 'by-leader' : 'by-follower'],
        about: { index },
        message: `${host.name} applies ${positionName(index, term)}, which is not committed`,
        expected: `nothing beyond commitIndex ${node.commitIndex} is applied`,
        observed: `entry ${positionName(index, term)} is applied`,
      });
    },
  },
});

export const otherEntryApplied = rule({
  property: 'state-machine-safety',
  code: 'other-entry-applied',
  headline: 'Wrong entry applied',
  evidence: 'act',
  says: 'At each index, a node applies the committed entry.',
  source: 'paper 5.4.3',
  reports: ['status', 'writes'],
  exemptions: {
    'unseen-commit': {
      when: 'a node has stored a configuration, and crashed before it reported that as applied',
      still:
        'the entry is committed, or a quorum acknowledged it to that leader with an entry of its term',
    },
  },
  on: {
    libraryWrote(check, host, write) {
      if (write.kind === 'covered-apply' && differsFromCommitted(check.ledger, host, write.entry))
        check.fail(host.id, wrongEntryAppliedBreach(check.ledger, host, write.entry));
      if (write.kind !== 'stored-members') return;
      const { id, name } = host;
      const { index, configuration } = write.members;
      const known = check.ledger.configurations.find((one) => one.index === index)?.configuration;
      if (known !== undefined && haveSameMembers(known, configuration)) return;
      if (known === undefined && mayBeAppliedUnseen(check, host, write.members))
        return check.exempt('unseen-commit');
      check.fail(id, {
        about: { index },
        message: `${name} uses the stored configuration ${configurationText(configuration)} of entry ${index}, which no node has applied there`,
        expected: known === undefined ? 'a committed configuration' : configurationText(known),
        observed: configurationText(configuration),
      });
    },
    applyInDoubt(check, host, node, entry) {
      const { claim, committed, seen } = check.ledger;
      const { index } = entry;
      // If conventions fail the run, `uncommitted-entry-applied` already reports an entry beyond commitIndex.
      if (index >= committed.length || (claim.isTrusted && index > node.commitIndex)) return;
      if (committed.chain[index] !== seen.chainOf(host.observed.chain[index - 1], entry))
        check.fail(host.id, wrongEntryAppliedBreach(check.ledger, host, entry));
    },
  },
});

function isCommitted({ committed }: Ledger, node: NodeView, index: LogIndex): boolean {
  return index < committed.length && index <= node.commitIndex;
}

/**
 * Whether an entry beyond the log of a library's node is committed. The mirror limits the node's
 * commit index to its log, so that index cannot show what the node knows about the entry.
 */
function isCommittedBeyondLog({ ledger }: Check, node: NodeView, { index, term }: Entry): boolean {
  const isBeyond = index > node.log.lastIndex;
  return node.isMirror === true && isBeyond && ledger.commitOf(index)?.term === term;
}

/**
 * Whether an entry differs from the committed one at its index. The entries before it are gone, so
 * only its term and command are compared. If nothing is committed there, `snapshot-not-committed`
 * fails instead.
 */
function differsFromCommitted(ledger: Ledger, { identity }: HostView, entry: Entry): boolean {
  const { index, term, command } = entry;
  if (identity.generation !== ledger.generation || index > ledger.committedIndex) return false;
  const known = ledger.seen.withChain(index, ledger.committed.chain[index])?.entry;
  if (known === undefined) return false;
  return known.term !== term || (known.kind === 'command' && known.command !== command);
}

function wrongEntryAppliedBreach(
  { committed, seen }: Ledger,
  { name }: HostView,
  entry: Entry,
): Breach {
  const { index } = entry;
  const { by, chain, term } = committed.get(index);
  const other = seen.withChain(index, chain)?.entry;
  const about = { nodes: [by], index };
  if (other !== undefined && chainedHashAfter(0, other) === chainedHashAfter(0, entry)) {
    return {
      facts: ['same-term'],
      about,
      message: `${name} applies entry ${index} of a log that differs from the committed one at an earlier index`,
      expected: `the entries that ${endpointName(by)} had before ${entryText(entry)}`,
      observed: 'other entries before it',
    };
  }
  return {
    facts: [entry.term === term ? 'same-term' : 'other-term'],
    about,
    message: `${name} applies a different entry at index ${index} than ${endpointName(by)} committed`,
    expected: `entry ${other === undefined ? positionName(index, term) : entryText(other)}`,
    observed: `entry ${entryText(entry)}`,
  };
}

/**
 * Whether a node may have committed and applied a stored configuration without reporting it
 * (`unseen-commit`):
 *
 * 1. The leader n0 appends the removal of n3, and a quorum acknowledges the entry.
 * 2. n0 stores the new configuration as the one in effect.
 * 3. n0 crashes before its status shows the commit.
 * 4. n0 restarts with a configuration that no node was seen to apply.
 */
function mayBeAppliedUnseen(
  { ledger, world }: Check,
  { id, disk }: HostView,
  { index, configuration }: ConfigurationAt,
): boolean {
  const entry = disk.writtenAt(index);
  if (entry?.kind !== 'configuration') return false;
  const written = writtenMembersOf(entry) ?? entry.configuration ?? configuration;
  if (!haveSameMembers(written, configuration)) return false;
  if (index <= ledger.committedIndex) return ledger.committed.term[index] === entry.term;
  // Replicas alone commit nothing (Figure 8). A voter counts only with an entry of the leader's own term.
  const counts = (voter: NodeId, term: Term): boolean => {
    if (!hasStoredEntry(world.nodes[voter], entry)) return false;
    const end =
      voter === id || !isReported(world.raft.about, 'messages')
        ? world.nodes[voter].disk.lastIndex
        : world.evidence.acknowledgedIn(id, term, voter);
    return end >= index && (term === entry.term || ledger.seen.at(end, term) !== undefined);
  };
  const { configuration: members } = ledger.committedConfiguration;
  return [...ledger.leaders].some(
    ([term, leader]) =>
      leader === id &&
      term >= entry.term &&
      commitQuorumTestOf(world.raft.about)(members, (voter) => counts(voter, term)),
  );
}
