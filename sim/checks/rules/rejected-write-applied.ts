// Checks that no rejected attempt at a write is applied. All retries of a write have the same data, and
// sessions hide every entry but the first. So the rule pairs a write's entries with its attempts that were
// not rejected. An entry that is left over must come from a rejected attempt.

import type { LogIndex, NodeId, RequestId, Term } from '../../../core/index.ts';
import { endpointName, requestName } from '../../common/endpoint.ts';
import { isReported } from '../../common/declared/model.ts';
import { UNPLACED } from '../../common/raft.ts';
import { type Check, rule } from '../rule.ts';

interface Position {
  readonly index: LogIndex;
  readonly term: Term;
}

/** A call of `propose` that a node accepted. Its index is `UNPLACED` unless the node appended it in that call. */
interface AcceptedAttempt extends Position {
  readonly node: NodeId;
  readonly isAtLeader: boolean;
}

interface Rejection {
  readonly node: NodeId;
  readonly tick: number;
  readonly why: string;
  /**
   * Whether the node first accepted the attempt. The adapter protocol does not say which attempt it then
   * rejects.
   */
  readonly isLate: boolean;
}

interface WriteAttempts {
  readonly accepted: readonly AcceptedAttempt[];
  readonly rejections: readonly Rejection[];
  readonly entries: readonly Position[];
}

type WriteCheck = Check<{ readonly writes: Map<string, WriteAttempts> }, 'forwarded'>;

const NO_ATTEMPTS: WriteAttempts = { accepted: [], rejections: [], entries: [] };

export const rejectedWriteApplied = rule({
  property: 'exactly-once',
  code: 'rejected-write-applied',
  headline: 'Rejected write is applied',
  evidence: 'outcome',
  says: 'No node applies an attempt at a write that the library has rejected.',
  source: 'the adapter protocol',
  reports: [],
  needs: ['adapter'],
  exemptions: {
    forwarded: {
      when: 'a follower accepted another attempt and may forward it twice; without a status, the network must have duplicated a message',
      still: 'a write has no entry if all of its attempts were rejected',
    },
  },
  state: () => ({ writes: new Map<string, WriteAttempts>() }),
  on: {
    proposed(check, { id: node, core }, { request, ask }, outcome) {
      if (ask.kind !== 'command' || request.sequence === 0) return;
      const { writes } = check.state;
      const name = requestName(request);
      const write = writes.get(name) ?? NO_ATTEMPTS;
      if (outcome.ok) {
        const { index, term } = outcome;
        const attempt = { node, index, term, isAtLeader: core?.role.kind === 'leader' };
        writes.set(name, { ...write, accepted: [...write.accepted, attempt] });
      } else {
        const why = 'why' in outcome ? outcome.why : outcome.reason;
        const rejection = { node, tick: check.world.now, why, isLate: false };
        writes.set(name, { ...write, rejections: [...write.rejections, rejection] });
      }
    },
    rejectedLate(check, { id: node }, request, why) {
      const write = check.state.writes.get(requestName(request));
      if (write === undefined) return;
      const rejection = { node, tick: check.world.now, why, isLate: true };
      checkEntriesAgainstAttempts(check, request, {
        ...write,
        rejections: [...write.rejections, rejection],
      });
    },
    libraryApplied(check, { request, index, term }) {
      const write = check.state.writes.get(requestName(request));
      if (write === undefined || write.entries.some((entry) => entry.index === index)) return;
      checkEntriesAgainstAttempts(check, request, {
        ...write,
        entries: [...write.entries, { index, term }],
      });
    },
  },
});

function checkEntriesAgainstAttempts(
  check: WriteCheck,
  request: RequestId,
  write: WriteAttempts,
): void {
  check.state.writes.set(requestName(request), write);
  const { rejections, entries } = write;
  if (rejections.length === 0) return;
  const sources = possibleSources(write);
  if (entries.length <= sources.length) return;
  const { raft, network } = check.world;
  const mayRepeat = isReported(raft.about, 'status') || network.hasDuplicated;
  if (mayRepeat && sources.some(({ isAtLeader }) => !isAtLeader)) return check.exempt('forwarded');
  const { node, tick, why, isLate } = rejections.findLast((one) => one.isLate) ?? rejections[0];
  const places = entries.map(({ index }) => `at index ${index}`).join(' and ');
  const others = rejections.length > 1 ? `, one of ${rejections.length} rejections` : '';
  check.fail(node, {
    facts: [isLate ? 'rejected-late' : 'rejected-at-once'],
    message: `${endpointName(node)} rejected the write ${requestName(request)} (tick ${tick}: ${why}${others}), but it is applied ${places}`,
    expected: 'no entry for a rejected attempt',
    observed: `entries: ${entries.length}; other attempts that can account for one: ${sources.length}`,
    why: [
      `if the library means that the outcome is unknown, the adapter must not report it as \`${isLate ? 'failed' : 'refused'}\``,
    ],
    request,
  });
}

/**
 * The accepted attempts that can account for an applied entry. Each late rejection cancels one attempt of its
 * node. In the library's favour, it cancels an attempt without an entry first.
 */
function possibleSources({
  accepted,
  rejections,
  entries,
}: WriteAttempts): readonly AcceptedAttempt[] {
  const isSource = ({ index, term }: AcceptedAttempt): boolean =>
    index === UNPLACED || entries.some((entry) => entry.index === index && entry.term === term);
  const left = accepted.toSorted((one, other) => Number(isSource(one)) - Number(isSource(other)));
  for (const { node, isLate } of rejections) {
    const at = isLate ? left.findIndex((attempt) => attempt.node === node) : -1;
    if (at >= 0) left.splice(at, 1);
  }
  return left.filter(isSource);
}
