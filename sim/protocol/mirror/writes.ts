// Applies a node's reported changes of its log and snapshot to its mirror, from which the simulated disk
// copies them.

import {
  continueAfterFailures,
  type LogIndex,
  NOBODY,
  type Output,
  sameConfiguration,
  type Snapshot,
} from '../../../core/index.ts';
import { type LogWrite, withWrittenMembers } from '../../index.ts';
import { AdapterFailure, adapterFault } from '../connection.ts';
import type { AdapterEntry, AdapterOutput } from '../messages.ts';
import {
  configurationFrom,
  fromAdapterEntry,
  toAdapterEntry,
  fromAdapterSnapshot,
} from '../translate.ts';
import { adoptMembers, rollBackMembers } from './members.ts';
import type { MirroredNode } from './mirror.ts';
import { WrittenLog } from './written-log.ts';

type Write = NonNullable<AdapterOutput['write']>;

export function takeWrite(node: MirroredNode, write: Write, out: Output): void {
  const { mirror } = node;
  mirror.writesAsked += 1;
  out.hardStateChanged();
  if (write.diskOnly === true) {
    trackDiskLogSeparately(node, out);
    if (write.taken !== undefined) storeTakenSnapshot(node, fromAdapterSnapshot(write.taken), out);
  } else changeLog(node, write, out);
  mirror.written?.take(node, write);
}

/**
 * Applies a change of the log that is only in memory. The checks see it in `out.write`, but no disk write
 * begins.
 */
export function applyMemoryChange(node: MirroredNode, change: Write, out: Output): void {
  const { needed } = out.write;
  trackDiskLogSeparately(node, out);
  changeLog(node, change, out);
  out.write.needed = needed;
}

/** Starts to track the log on disk separately from the log in memory. */
function trackDiskLogSeparately({ mirror, log, snapshot }: MirroredNode, out: Output): void {
  mirror.written ??= new WrittenLog(log.copy(), snapshot, out.write);
}

function changeLog(node: MirroredNode, change: Write, out: Output): void {
  const { snapshot, keepsLog = false, taken, truncate, entries, compact } = change;
  if (snapshot !== undefined) install(node, fromAdapterSnapshot(snapshot), keepsLog, out);
  if (taken !== undefined) storeTakenSnapshot(node, fromAdapterSnapshot(taken), out);
  if (truncate !== undefined) truncateFrom(node, truncate, out);
  if (entries !== undefined) takeEntries(node, entries, out);
  if (compact !== undefined) compactTo(node, compact, out);
}

/** A received snapshot replaces the state machine and, unless the node keeps it, the log. */
function install(node: MirroredNode, snapshot: Snapshot, keepsLog: boolean, out: Output): void {
  const { index, term } = snapshot;
  const { log } = node;
  // The snapshot covers the entries that were waiting to be applied.
  out.committed.clear();
  node.mirror.waiting = [];
  node.handedOutIndex = index;
  node.lastApplied = index;
  out.events.push({ kind: 'snapshot-installed', index });
  out.install = snapshot;
  node.mirror.uncheckedStep = 'installed-snapshot';
  if (keepsLog && (index < log.baseIndex || log.holds(index, term))) {
    node.commitIndex = Math.max(node.commitIndex, index);
    if (index > coveredIndex(node)) store(node, snapshot, out);
    if (node.configurationIndex <= index) {
      adoptMembers(node, snapshot.configurationIndex, snapshot.configuration, 'snapshot');
    }
    return;
  }
  const rest = keepsLog ? log.entriesFrom(index + 1) : [];
  if (rest.length > 0)
    reportLogWrite(node, {
      kind: 'rest-kept',
      snapshot,
      ownTerm: log.termAt(index) ?? 0,
      next: rest[0],
    });
  replaceLog(node, snapshot, out);
  for (const entry of rest) append(node, toAdapterEntry(entry), out);
}

function replaceLog(node: MirroredNode, snapshot: Snapshot, out: Output): void {
  const { index, configuration, configurationIndex } = snapshot;
  const isNews = configurationIndex !== node.configurationIndex;
  store(node, snapshot, out);
  node.log.resetTo(snapshot);
  out.baseMoved();
  node.stableIndex = Math.min(node.stableIndex, index);
  node.commitIndex = index;
  if (adoptsConfigurationOnAppend(node)) {
    node.configurations = [];
    if (isNews)
      out.events.push({ kind: 'configuration-adopted', configuration, index: configurationIndex });
  }
  adoptMembers(node, configurationIndex, configuration, 'snapshot');
}

function storeTakenSnapshot(node: MirroredNode, snapshot: Snapshot, out: Output): void {
  node.mirror.notify({ kind: 'taken', snapshot });
  // A newer snapshot may have been installed while this one was being written.
  if (snapshot.index <= coveredIndex(node) || snapshot.index > node.log.lastIndex) return;
  store(node, snapshot, out);
  node.mirror.uncheckedStep ??= 'own-snapshot';
  out.events.push({ kind: 'snapshot-taken', index: snapshot.index });
}

function store(node: MirroredNode, snapshot: Snapshot, out: Output): void {
  node.snapshot = snapshot;
  out.snapshotChanged(snapshot);
}

function truncateFrom(node: MirroredNode, asked: LogIndex, out: Output): void {
  const covered = coveredIndex(node);
  // A truncation inside the snapshot leaves a gap before the next entry, so drop all that the snapshot
  // covers.
  if (asked <= covered) {
    if (asked > node.log.baseIndex + 1) noteCoveredWrite(node);
    compactTo(node, covered, out);
  }
  const index = Math.max(asked, covered + 1);
  if (index > node.log.lastIndex) return;
  node.log.truncateFrom(index);
  // A library may empty its log as a part of installing a snapshot.
  if (node.mirror.uncheckedStep !== 'installed-snapshot') node.mirror.uncheckedStep = 'truncation';
  node.stableIndex = Math.min(node.stableIndex, index - 1);
  out.logChangedFrom(index);
  if (adoptsConfigurationOnAppend(node)) rollBackMembers(node, index, out);
}

/** Appends entries to the mirror's log, replacing everything from the first entry's index on. */
function takeEntries(node: MirroredNode, entries: readonly AdapterEntry[], out: Output): void {
  const { id, log } = node;
  const covered = coveredIndex(node);
  let previous: LogIndex | undefined;
  for (const entry of entries) {
    const { index, term } = entry;
    const isOutOfSequence =
      previous === undefined ? index === 0 || index > log.lastIndex + 1 : index !== previous + 1;
    if (isOutOfSequence) {
      const range =
        previous === undefined ? `${log.baseIndex + 1} to ${log.lastIndex + 1}` : previous + 1;
      const message = `n${id} writes entries from index ${index} on, but its log can continue only at ${range}`;
      // A library's bug can cause a gap too, so a list of known bugs needs a stable text to match.
      const fact = index > log.lastIndex + 1 ? 'its log has a gap' : '';
      throw new AdapterFailure('unclear', message, fact);
    }
    previous = index;
    if (index <= log.baseIndex) noteCoveredWrite(node);
    if (index <= covered)
      reportLogWrite(node, { kind: 'covered', entry, coveredTerm: log.termAt(index) ?? term });
    else {
      truncateFrom(node, index, out);
      if (term !== log.lastTerm)
        reportLogWrite(node, {
          kind: 'other-term',
          entry,
          last: { index: log.lastIndex, term: log.lastTerm },
        });
      append(node, entry, out);
    }
  }
}

function append(node: MirroredNode, written: AdapterEntry, out: Output): void {
  const { id, log, mirror } = node;
  const plain = fromAdapterEntry(log.lastChecksum, written, adoptsConfigurationOnAppend(node));
  const { members } = written;
  const entry =
    members !== undefined && plain.configuration === null
      ? withWrittenMembers(plain, configurationFrom(members))
      : plain;
  const { index, kind, configuration } = entry;
  // The rules have been told if the term decreases. Append the entry despite the log's assertion, so the run
  // can continue.
  if (entry.term >= log.lastTerm) log.append(entry);
  else
    continueAfterFailures(
      () => undefined,
      () => log.append(entry),
    );
  out.logChangedFrom(index);
  if (configuration !== null) {
    const isUntold = mirror.offeredBy === NOBODY && !mirror.hasGotOther;
    if (isUntold && !sameConfiguration(configuration, node.configuration))
      mirror.inventedMembers = configuration;
    adoptMembers(node, index, configuration);
    out.events.push({ kind: 'configuration-adopted', configuration, index });
  } else if (kind === 'configuration' && adoptsConfigurationOnAppend(node)) {
    const message = `n${id} writes the configuration entry ${index} without \`members\`: add them, because \`contract.configuration\` is \`append\``;
    throw adapterFault(message);
  }
}

export function compactTo(node: MirroredNode, upTo: LogIndex, out: Output): void {
  const covered = coveredIndex(node);
  reportLogWrite(node, { kind: 'compaction', upTo, lastIndex: node.log.lastIndex, covered });
  const agreesAt = Math.min(upTo, node.log.lastIndex);
  if (agreesAt > covered) node.mirror.logStart = { cause: 'compaction', agreesAt };
  const index = Math.min(upTo, covered);
  if (index <= node.log.baseIndex) return;
  node.log.compactTo(index);
  node.mirror.uncheckedStep ??= 'compaction';
  out.baseMoved();
  out.events.push({ kind: 'log-compacted', index });
}

function noteCoveredWrite(node: MirroredNode): void {
  node.mirror.logStart = { cause: 'covered-write', agreesAt: coveredIndex(node) + 1 };
}

function reportLogWrite({ mirror }: MirroredNode, write: LogWrite): void {
  mirror.notify({ kind: 'wrote', write });
}

function coveredIndex({ snapshot }: MirroredNode): LogIndex {
  return snapshot?.index ?? 0;
}

function adoptsConfigurationOnAppend({ mirror }: MirroredNode): boolean {
  return mirror.adapter.about.membersCountOn === 'append';
}
