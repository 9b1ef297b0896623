import type { Configuration } from '../../../core/index.ts';
import type { ConfigurationStep } from '../../common/library.ts';
import { haveSameMembers, isJoint, isMember } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import { configurationText } from '../../common/text/describe-requests.ts';
import { type Check, rule } from '../rule.ts';

const STEP_TEXTS: Readonly<Record<ConfigurationStep, string>> = {
  start: 'after its first start',
  restart: 'after a restart',
  truncation: 'after it has truncated its log',
  'installed-snapshot': 'after it has installed a snapshot',
  'own-snapshot': 'after it has taken a snapshot',
  compaction: 'after it has compacted its log',
};

// `node.configuration` is what the node's reported log and its contract amount to: see sim/protocol/mirror/.
export const wrongConfiguration = rule({
  property: 'elected-by-quorum',
  code: 'wrong-configuration',
  headline: 'Node uses the wrong configuration',
  evidence: 'act',
  says: 'After a start, a truncation or a snapshot, a node uses the latest configuration in its log, or by its contract the latest that it has applied.',
  source: 'thesis 4.1, 5.1',
  reports: [],
  needs: ['adapter', 'reported-configuration'],
  exemptions: {
    'founders-entry': {
      when: 'a node that joins has no configuration in its log, and may have received that of the founders as an entry before the first',
      still: 'it uses exactly that configuration, and with an empty log it is no member of that',
    },
    // A leader with a durable state machine can send one that is ahead of the snapshot's index:
    //
    // 1. n0 applies the removal of n2 at index 8. A power cut then takes its stored commit index back to 7.
    // 2. n0 restarts with the configuration {0 1} from its state machine, and leads.
    // 3. It sends n1 that state machine as the snapshot up to index 7, so n1 uses {0 1} too.
    'later-in-snapshot': {
      when: 'a configuration takes effect when it is applied, and an installed snapshot has one from beyond its index',
      still: 'that configuration is committed',
    },
  },
  on: {
    configurationReported(check, { id, name }, node, { reported, after }) {
      if (haveSameMembers(reported, node.configuration)) return;
      const first = node.configurationIndex === 0 && check.world.checker.configurationAt(0);
      const isOfFounders = first && haveSameMembers(reported, first.configuration);
      // A founder that joins again would campaign with that configuration, before any leader has sent it.
      const isPremature = node.log.lastIndex === 0 && isMember(reported, id);
      if (isOfFounders === true && !isPremature) return check.exempt('founders-entry');
      const isApplied = check.world.raft.about.membersCountOn === 'apply';
      if (isApplied && after === 'installed-snapshot' && isCommittedLater(check, node, reported))
        return check.exempt('later-in-snapshot');
      const uses = `${name} uses the ${describe(reported)} ${STEP_TEXTS[after]}`;
      const due = describe(node.configuration);
      check.fail(id, {
        headline: `Wrong configuration: ${uses}`,
        facts: reported.voters.length === 0 ? [after, 'no-voters'] : [after],
        about: { nodes: [id] },
        message: `${uses}, but must use the ${due}`,
        expected: `the ${due}, ${sourceOf(node, isApplied)}`,
        observed: `its status has the ${describe(reported)}`,
      });
    },
  },
});

function isCommittedLater({ ledger }: Check, node: NodeView, reported: Configuration): boolean {
  let known = ledger.configurationAt(ledger.committedIndex);
  for (
    ;
    known !== undefined && known.index > node.log.baseIndex;
    known = ledger.configurationAt(known.index - 1)
  )
    if (haveSameMembers(reported, known.configuration)) return true;
  return false;
}

function describe(configuration: Configuration): string {
  return `${isJoint(configuration) ? 'joint ' : ''}configuration ${configurationText(configuration)}`;
}

function sourceOf({ configurationIndex: index, log }: NodeView, isApplied: boolean): string {
  if (index === 0) return 'with which it first started';
  if (index <= log.baseIndex) return 'which is in its snapshot';
  return `of entry ${index}, the latest ${isApplied ? 'that it has applied' : 'in its log'}`;
}
