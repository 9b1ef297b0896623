// Compares a node's state with those of its peers.
//
// Nodes report the digests of their samples. One that no quorum agrees with fetches the sample of each peer that
// has another digest, and examines it. If it finds a different state, that peer examines its sample in turn. Both
// must find a difference, because only the later of two formats knows the other:
//
// 1. n0 has earlier code, whose `restore` keeps any JSON as it is. n1 and n2 have a new format.
// 2. So n0 writes the sample of n1 again unchanged, and finds a different state.
// 3. n1 converts the sample of n0, and finds the two incomparable. Neither node stops.

import {
  type LogIndex,
  membersOf,
  type Message,
  type Node,
  type NodeId,
  type Output,
  quorumIndex,
} from '../index.ts';
import { contradiction, DISPUTE_MAX, disputeText } from './agreement.ts';
import type { Applier } from './applier.ts';
import type { Contacts } from './contacts.ts';
import { isProbe } from './probes.ts';
import { type Sample, Samples } from './samples.ts';
import type { CompleteSettings } from './settings.ts';
import {
  DIFFERENT,
  INCOMPARABLE,
  reportIn,
  stampOf,
  type StateReport,
  type StateStamp,
  UNEXAMINED,
} from './state-report.ts';
import { areDifferent } from './states.ts';

/** Of a peer's sample. `text` is what has arrived. */
interface Examination {
  readonly digest: number;
  text: string;
  verdict: number;
}

/** The comparison of one sample. */
interface Round {
  readonly sample: Sample;
  readonly since: number;
  /** The last tick in which a piece has arrived or left. */
  movedAt: number;
  isShared: boolean;
  readonly examinations: Map<NodeId, Examination>;
}

export class StateAgreement {
  readonly samples: Samples;
  /** The newest sample that no majority contradicts. */
  cleared: Sample | undefined;
  private readonly node: Node;
  private readonly applier: Applier;
  private readonly contacts: Contacts;
  private readonly warn: (text: string) => void;
  private readonly reports = new Map<NodeId, StateReport>();
  /** A finding lasts until the two have equal samples again, so that a correct peer is examined only once. */
  private readonly findings = new Map<NodeId, 'incomparable' | 'different'>();
  private round: Round | undefined;
  /** The snapshot that waits for a sample, and for how many ticks the log has grown meanwhile. */
  private held = { index: 0, ticks: 0, seenIndex: 0 };
  private hasNews = false;
  private ticks = 0;

  constructor(
    node: Node,
    applier: Applier,
    contacts: Contacts,
    settings: CompleteSettings,
    warn: (text: string) => void,
  ) {
    this.node = node;
    this.applier = applier;
    this.contacts = contacts;
    this.warn = warn;
    this.samples = new Samples(node, applier, settings);
  }

  get differing(): NodeId[] {
    return this.peers.filter((id) => this.findings.get(id) === 'different');
  }

  get incomparable(): NodeId[] {
    return this.peers.filter((id) => this.isIncomparable(id));
  }

  /**
   * Whether a snapshot may replace the log up to an index, which asks for a sample. The earlier code of this node
   * would restore a wrong state from that snapshot. But the log must not grow for ever where no quorum agrees.
   */
  allowsSnapshotAt(index: LogIndex): boolean {
    if (index !== this.held.index) this.held = { index, ticks: 0, seenIndex: index };
    const isOverdue = this.held.ticks > DISPUTE_MAX * this.node.options.electionTimeoutTicksMax;
    return isOverdue || index <= (this.cleared?.index ?? 0) || this.isAlone;
  }

  tick(out: Output): void {
    const { node, samples, held, round } = this;
    this.ticks += 1;
    this.hasNews = true;
    samples.tick();
    const { index } = this.applier.position;
    if (index > held.seenIndex && !this.isExamining) held.ticks += 1;
    held.seenIndex = index;
    if (node.role.kind === 'leader') this.lead();
    if (round !== undefined) this.askAround(round, out);
  }

  /** Only a probe's answer has room for a piece. */
  stampFor(message: Message): StateStamp {
    const { node, samples, round } = this;
    const { index = 0, origin = 0, digest = 0, text = '' } = round?.sample ?? {};
    const examination = round?.examinations.get(message.to);
    const report = this.reports.get(message.to);
    const mayHavePiece = message.kind === 'read-response' && isProbe(message);
    const offset = mayHavePiece && report?.index === index ? report.asks : -1;
    if (round !== undefined && offset >= 0) round.movedAt = this.ticks;
    return stampOf({
      isDurable: Number(this.applier.versions.isDurable),
      due: node.role.kind === 'leader' ? samples.due : 0,
      wanted: this.wanted,
      index,
      origin,
      digest,
      size: text.length,
      isShared: Number(round?.isShared ?? false),
      isBusy: Number(this.isBusy),
      verdict: examination?.verdict ?? UNEXAMINED,
      judged: examination?.digest ?? 0,
      asks: examination?.verdict === UNEXAMINED ? examination.text.length : -1,
      offset,
      piece: offset < 0 ? '' : text.slice(offset, offset + node.options.snapshotChunkSize),
    });
  }

  take(message: Message, out: Output): void {
    const { from: peer } = message;
    const report = reportIn(message);
    if (report === undefined) return;
    this.reports.set(peer, report);
    this.hasNews = true;
    if (report.due > 0 && this.node.role.kind !== 'leader') this.samples.due = report.due;
    const { round } = this;
    const examination = round?.examinations.get(peer);
    if (round?.sample.index !== report.index || examination?.digest !== report.digest) return;
    if (examination.verdict !== UNEXAMINED || examination.text.length !== report.offset) return;
    examination.text += report.piece;
    round.movedAt = this.ticks;
    this.contacts.probes.askNow(peer, out);
  }

  /** Errors: throws if a quorum has another state than this node. */
  compare(): void {
    const { samples, ticks } = this;
    samples.check();
    const sample = samples.newest;
    if (sample !== this.round?.sample) {
      const begun = { since: ticks, movedAt: ticks, isShared: false, examinations: new Map() };
      this.round = sample && { sample, ...begun };
    } else if (!this.hasNews) return;
    this.hasNews = false;
    if (this.round !== undefined) this.judge(this.round);
  }

  private get peers(): NodeId[] {
    return membersOf(this.node.configuration).filter((id) => id !== this.node.id);
  }

  private get isAlone(): boolean {
    return this.peers.every((id) => this.isIncomparable(id));
  }

  /** A node wants a sample after its start, and one that covers its next snapshot. */
  private get wanted(): LogIndex {
    const { position, versions } = this.applier;
    const hasOne = this.samples.takenIndex >= Math.max(1, this.held.index) && this.hasSample;
    const isPending = this.held.index === 0 || !this.isAlone;
    return hasOne || !isPending || versions.isDurable ? 0 : position.index;
  }

  private get hasSample(): boolean {
    return this.samples.isInProgress || this.samples.newest !== undefined;
  }

  private get isBusy(): boolean {
    const { round } = this;
    if (round === undefined) return this.samples.isInProgress;
    return this.isExamining || (this.isRecent(round) && this.cleared !== round.sample);
  }

  private get isExamining(): boolean {
    const { round } = this;
    if (round === undefined || !this.isRecent(round)) return false;
    return round.examinations.values().some(({ verdict }) => verdict !== INCOMPARABLE);
  }

  private isRecent({ movedAt }: Round): boolean {
    return this.ticks - movedAt < 2 * this.node.options.electionTimeoutTicksMax;
  }

  private isIncomparable(peer: NodeId): boolean {
    if (this.applier.versions.isDurable || this.reports.get(peer)?.isDurable === 1) return true;
    return this.findings.get(peer) === 'incomparable';
  }

  /** Nodes keep only one sample, so the leader lets those that it hears finish with that. */
  private lead(): void {
    const { samples, contacts, node } = this;
    const isEarly = samples.ticksSinceNamed < node.options.electionTimeoutTicksMax;
    const heard = this.peers.flatMap((id) =>
      contacts.isSilent(id) ? [] : (this.reports.get(id) ?? []),
    );
    const isAwaited = ({ isBusy, isDurable, index, wanted }: StateReport): boolean =>
      isBusy === 1 || (isEarly && isDurable === 0 && index < samples.due && wanted <= samples.due);
    const isOwnAwaited = isEarly && this.applier.position.index < samples.due;
    if (this.isBusy || isOwnAwaited || heard.some(isAwaited)) return;
    samples.name(Math.max(this.wanted, ...heard.map(({ wanted }) => wanted)));
  }

  /** Followers do not talk to each other, so one that differs from its leader must ask the others. */
  private askAround(round: Round, out: Output): void {
    if (!this.isRecent(round)) return;
    const isOpen =
      this.cleared !== round.sample &&
      (this.hasWaited(round) || this.reportsOn(round).some(([, one]) => !isLike(one, round)));
    for (const id of this.peers) {
      const verdict = round.examinations.get(id)?.verdict ?? INCOMPARABLE;
      const isUnsettled = verdict !== INCOMPARABLE && this.findings.get(id) !== 'different';
      if (isOpen || isUnsettled) this.contacts.probes.ask(id, out);
    }
  }

  private judge(round: Round): void {
    const { node, findings } = this;
    const reports = this.reportsOn(round);
    const alike = reports.filter(([, report]) => isLike(report, round));
    const equal = alike.map(([id]) => id);
    for (const id of equal) {
      findings.delete(id);
      round.examinations.delete(id);
    }
    if (!round.isShared && (this.isQuorum(equal) || alike.some(([, one]) => one.isShared === 1))) {
      round.isShared = true;
      // This follower would not hear when another one is in step again.
      if (node.role.kind !== 'leader') findings.clear();
    }
    const others = reports.filter(([id]) => !equal.includes(id));
    for (const [id, report] of others) this.examine(id, report, round);
    const isUnopposed =
      this.hasWaited(round) &&
      others.every(([id]) => this.isIncomparable(id)) &&
      this.isQuorum([...equal, ...this.incomparable]);
    if (round.isShared || isUnopposed || this.isAlone) this.cleared = round.sample;
  }

  private examine(peer: NodeId, report: StateReport, round: Round): void {
    const { sample, examinations } = round;
    const theirs = report.judged === sample.digest ? report.verdict : UNEXAMINED;
    if (examinations.get(peer)?.digest !== report.digest) examinations.delete(peer);
    if (report.origin !== sample.origin || theirs === INCOMPARABLE) {
      if (examinations.get(peer)?.verdict !== INCOMPARABLE) examinations.delete(peer);
      this.findings.set(peer, 'incomparable');
      return;
    }
    if (!examinations.has(peer) && (theirs === DIFFERENT || this.doubts(peer, report, round))) {
      examinations.set(peer, { digest: report.digest, text: '', verdict: UNEXAMINED });
      round.movedAt = this.ticks;
    }
    const examination = examinations.get(peer);
    if (examination?.verdict === UNEXAMINED && examination.text.length >= report.size) {
      const other = { origin: report.origin, text: examination.text };
      const isDifferent = areDifferent(this.applier, sample, other, sample);
      examination.verdict = isDifferent ? DIFFERENT : INCOMPARABLE;
      examination.text = '';
    }
    if (examination?.verdict === INCOMPARABLE) this.findings.set(peer, 'incomparable');
    else if (examination?.verdict === DIFFERENT && theirs === DIFFERENT)
      this.dispute(peer, report, round);
  }

  /** A node that a quorum agrees with examines nothing unasked, so a new format costs the others nothing. */
  private doubts(peer: NodeId, { isShared }: StateReport, round: Round): boolean {
    const finding = this.findings.get(peer);
    const isOpen = finding === undefined || (finding === 'different' && isShared === 1);
    return isOpen && !round.isShared && this.hasWaited(round);
  }

  private dispute(peer: NodeId, report: StateReport, { sample, isShared }: Round): void {
    if (report.isShared === 1 && !isShared)
      throw contradiction(this.node.id, 'state', sample.index);
    if (this.findings.get(peer) !== 'different')
      this.warn(disputeText(peer, 'state', sample.index));
    this.findings.set(peer, 'different');
  }

  /** Whether the reports of all peers have had time to arrive. */
  private hasWaited({ since }: Round): boolean {
    return this.ticks - since >= this.node.options.electionTimeoutTicksMin;
  }

  /** Also those of a node that is no member yet, or no longer, and may ask for a verdict. */
  private reportsOn({ sample }: Round): [NodeId, StateReport][] {
    return [...this.reports].filter(([, { index }]) => index === sample.index);
  }

  private isQuorum(peers: readonly NodeId[]): boolean {
    const reached: LogIndex[] = [];
    for (const id of [this.node.id, ...peers]) reached[id] = 1;
    return quorumIndex(this.node.configuration, reached) === 1;
  }
}

function isLike({ origin, digest }: StateReport, { sample }: Round): boolean {
  return origin === sample.origin && digest === sample.digest;
}
