// A leader's decision on a request to change the members. Source: thesis chapter 4.

import { type Answer, type Ask, isDone, type MemberChange, membersAfter } from '../client/index.ts';
import {
  changeConfiguration,
  type ChangeRefusal,
  type Configuration,
  isMember,
  type Leader,
  type LogIndex,
  type Members,
  type Node,
  type Output,
  type ProposalOutcome,
  recordRequest,
  type RequestId,
} from '../index.ts';
import type { Applier } from './applier.ts';
import { type Contacts, patienceOf } from './contacts.ts';
import { proposeNote } from './notes.ts';
import { CHANGE } from './session-rows.ts';
import type { CompleteSettings, Position } from './settings.ts';
import { NOT_YET, refused, rejected } from './waiting.ts';

/** What a change waits for: its entry, the entry that records its refusal, or news of peers. */
export type ChangeWait =
  | ({ readonly kind: 'change'; readonly change: MemberChange } & Position)
  | ({ readonly kind: 'no-change'; readonly refusal: Answer } & Position)
  | typeof UNDECIDED;

export const UNDECIDED = { kind: 'undecided' } as const;

const EXPIRED: Answer = { ok: false, reason: 'session-expired' };

export class Changes {
  private readonly node: Node;
  private readonly applier: Applier;
  private readonly contacts: Contacts;
  private readonly settings: CompleteSettings;

  constructor(node: Node, applier: Applier, contacts: Contacts, settings: CompleteSettings) {
    this.node = node;
    this.applier = applier;
    this.contacts = contacts;
    this.settings = settings;
  }

  /** `waited`: for how many ticks the request has been undecided. */
  begin(
    leader: Leader,
    request: RequestId,
    { change, endsIfRejected }: Ask & { kind: 'change' },
    waited: number,
    out: Output,
  ): Answer | ChangeWait {
    const { node, applier } = this;
    const { configuration, configurationIndex: index } = node;
    // The sessions and the used ids know only the configurations that are applied.
    if (index > applier.position.index) {
      // A new leader cannot tell yet whether its last change is long complete.
      if (node.log.termAt(index) !== node.currentTerm) return NOT_YET;
      // That change may be a copy of this one, so it is too early for a verdict.
      if (endsIfRejected === true) return refused('another change is in progress');
      return { ok: false, reason: 'change-in-progress', index };
    }
    if (change.kind === 'add-then-promote' && configuration.staged.includes(change.node))
      return { kind: 'change', change, ...applier.position };
    // A late copy of a request must not undo the changes that followed it.
    const earlier = applier.resultOf(request, CHANGE);
    // The entry that issues its session may not be applied yet.
    if (earlier === 'unknown') return applier.hasReached(node.currentTerm) ? EXPIRED : NOT_YET;
    if (earlier?.outcome === 'refused') return rejected(earlier.value);
    if (earlier?.outcome === 'mismatch' && earlier.value !== '') return rejected(earlier.value);
    if (earlier?.outcome === 'mismatch') return { ok: false, reason: 'no-change', configuration };
    if (earlier !== undefined) return changed(change, configuration, index) ?? EXPIRED;
    if (this.isInFlight(request)) return UNDECIDED;
    const members = membersAfter(configuration, change);
    const reused = [...members.voters, ...members.learners].find(
      (id) => applier.hasBeenMember(id) && !isMember(configuration, id),
    );
    if (reused !== undefined)
      return rejected(`n${reused} was a member before, and ids are never reused: choose a new id`);
    const why = this.objectionTo(members, leader, waited, out);
    if (why === UNDECIDED) return why;
    if (typeof why === 'string')
      return onceApplied(proposeNote(node, request, { refused: why }, out), rejected(why));
    const outcome = changeConfiguration(node, members, request, out);
    if (outcome.ok) return { kind: 'change', change, index: outcome.index, term: outcome.term };
    if (outcome.reason === 'no-change')
      return onceApplied(recordRequest(node, request, out), outcome);
    const verdict = endsIfRejected === true ? verdictOf(outcome) : undefined;
    if (verdict === undefined) return outcome;
    return onceApplied(proposeNote(node, request, { refused: verdict }, out), outcome);
  }

  /** Whether an unapplied entry has this id or a later one. A configuration would ignore that. */
  private isInFlight({ client, sequence }: RequestId): boolean {
    if (sequence === 0) return false;
    return this.node.log
      .entriesFrom(this.applier.position.index + 1)
      .some(({ request }) => request.client === client && request.sequence >= sequence);
  }

  private objectionTo(
    members: Members,
    leader: Leader,
    waited: number,
    out: Output,
  ): string | typeof UNDECIDED | undefined {
    const { configuration, options } = this.node;
    const danger = this.dangerOf(members);
    if (danger === undefined) return undefined;
    const added = members.voters.filter((id) => !isMember(configuration, id));
    const unheard = added.filter((id) => this.contacts.isSilent(id));
    for (const id of unheard) this.contacts.probes.ask(id, out);
    // The leader may not have heard from a healthy node yet, because one of the two is new.
    const timeout = patienceOf(options);
    return leader.ticks < timeout || (unheard.length > 0 && waited < timeout) ? UNDECIDED : danger;
  }

  /** Why the cluster would stop with these members. etcd's strict reconfiguration check. */
  private dangerOf({ voters }: Members): string | undefined {
    const now = this.node.configuration.voters;
    const wanted = [...new Set(voters)].sort((one, other) => one - other);
    if (!this.settings.refusesUnsafeChanges || wanted.join() === now.join()) return undefined;
    const silent = this.contacts.missingFromQuorum(wanted).map((id) => `n${id}`);
    if (silent.length === 0) return undefined;
    const [verb, them] = silent.length === 1 ? ['has', 'it'] : ['have', 'them'];
    return `the voters {${wanted.join(' ')}} would have no quorum, because ${silent.join(' and ')} ${verb} been silent for an election timeout: start ${them}, or leave ${them} out`;
  }
}

/** What the copies of a rejected request are told. Undefined if every client asks again. */
function verdictOf(refusal: ChangeRefusal): string | undefined {
  switch (refusal.reason) {
    case 'change-in-progress':
      return 'the configuration is joint: complete that change first';
    case 'not-caught-up':
      return `n${refusal.learner} has not caught up with the leader: wait, or use add-then-promote`;
    case 'no-voters':
      return 'no voter would be left: add another one first';
    case 'more-than-one':
      return `without jointConsensus, a change may affect one voter, and this affects ${refusal.count}`;
    case 'no-change':
    case 'not-leader':
    case 'no-commit-in-term':
    case 'transfer-in-progress':
      return undefined;
  }
}

/**
 * These refusals go through the log. A deposed leader's view of the members is out of date, and a
 * late copy of the request must not take effect after the client has been told that it had none.
 */
function onceApplied(recorded: ProposalOutcome, refusal: Answer): Answer | ChangeWait {
  if (!recorded.ok) return recorded;
  return { kind: 'no-change', refusal, index: recorded.index, term: recorded.term };
}

/** The answer to a change, if a committed configuration completes it. */
export function changed(
  change: MemberChange,
  committed: Configuration | null,
  index: LogIndex,
): Answer | undefined {
  if (committed === null || !isDone(committed, change)) return undefined;
  return { ok: true, kind: 'changed', index };
}
