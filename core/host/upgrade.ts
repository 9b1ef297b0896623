// A leader's part in a rolling upgrade. A cluster follows the rules of 1.2 until every member has
// said that it knows today's. Then an entry makes all nodes change over at the same index.

import type { Answer } from '../client/index.ts';
import {
  type Leader,
  membersOf,
  NO_REQUEST,
  type Node,
  type Output,
  type RequestId,
} from '../index.ts';
import type { Applier } from './applier.ts';
import type { Contacts } from './contacts.ts';
import { proposeNote } from './notes.ts';
import { OLDER_BASE } from './older-sessions.ts';
import type { CompleteSettings, Position } from './settings.ts';
import { NOT_YET, refused } from './waiting.ts';

/** `done` also if the entry is only in the log. `soon`: it waits for an answer or a commit. */
type Progress = 'done' | 'soon' | 'blocked';

export class Upgrade {
  private readonly node: Node;
  private readonly applier: Applier;
  private readonly contacts: Contacts;
  private readonly settings: CompleteSettings;
  private proposed: Position | undefined;

  constructor(node: Node, applier: Applier, contacts: Contacts, settings: CompleteSettings) {
    this.node = node;
    this.applier = applier;
    this.contacts = contacts;
    this.settings = settings;
  }

  /** Whether today's rules hold for the next entry. */
  get isDone(): boolean {
    return this.applier.sessions.isUpgraded || this.isProposed;
  }

  private get isProposed(): boolean {
    return this.proposed?.term === this.node.currentTerm;
  }

  /** Puts today's rules, with this leader's limit, into the log if they are not there. */
  advance(leader: Leader, out: Output): Progress {
    const { node, applier } = this;
    const { isUpgraded, chosenMax, older } = applier.sessions;
    const wanted = this.settings.chosenSessionsMax;
    if (this.isProposed || (isUpgraded && chosenMax === wanted)) return 'done';
    const progress = isUpgraded ? 'done' : this.readiness(leader, out);
    if (progress !== 'done') return progress;
    if (leader.transfer !== null) return isUpgraded ? 'done' : 'soon';
    const rules = { chosenMax: wanted, open: isUpgraded ? [] : older.openOnAll() };
    const outcome = proposeNote(node, NO_REQUEST, { rules }, out);
    if (outcome.ok) this.proposed = outcome;
    return 'done';
  }

  /** Prepares for a command or a change. Returns an answer if members could disagree about it. */
  admit(leader: Leader, request: RequestId, out: Output): Answer | undefined {
    const { node, applier } = this;
    const { client, sequence } = request;
    const { isUpgraded, chosenMax, older } = applier.sessions;
    const mayBeOlder = client > OLDER_BASE && client <= OLDER_BASE + node.log.lastIndex;
    if (mayBeOlder || chosenMax !== this.settings.chosenSessionsMax) this.advance(leader, out);
    if (!mayBeOlder || sequence === 0 || isUpgraded || this.isProposed) return undefined;
    if (!applier.hasReached(node.currentTerm)) return NOT_YET;
    if (!older.hasIssued(client)) return undefined;
    if (!older.isOpenOnAll(client)) return { ok: false, reason: 'session-expired' };
    // Its response could end this session on some nodes only.
    if (this.olderInFlight().every((other) => other === client)) return undefined;
    return refused('during an upgrade, sessions of 1.2 take turns');
  }

  private readiness(leader: Leader, out: Output): Progress {
    const { node, contacts, applier } = this;
    const unsure = membersOf(node.configuration)
      .filter((id) => id !== node.id)
      .map((id) => ({ id, release: contacts.probes.ask(id, out) }))
      .filter(({ release }) => release !== 'current');
    const hasListened = leader.ticks >= node.options.electionTimeoutTicksMin;
    if (
      unsure.some(
        ({ id, release }) => release === 'older' || (hasListened && contacts.isSilent(id)),
      )
    )
      return 'blocked';
    const isSettled = applier.hasReached(node.currentTerm) && this.olderInFlight().length === 0;
    return unsure.length === 0 && isSettled ? 'done' : 'soon';
  }

  /** The sessions of 1.2 with a request that is in the log, but not yet applied. */
  private olderInFlight(): number[] {
    const { position, sessions } = this.applier;
    return this.node.log
      .entriesFrom(position.index + 1)
      .map(({ request }) => request.client)
      .filter((client) => sessions.older.hasIssued(client));
  }
}
