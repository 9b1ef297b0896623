// A backup is a snapshot, the entries after it, or both, as one text with a checksum. A new cluster begins with it.

import {
  configurationOf,
  dataChecksumOf,
  type DurableState,
  type Entry,
  type LogBase,
  LOG_START,
  makeEntry,
  NO_REQUEST,
  NOBODY,
  sealedSnapshot,
  type Snapshot,
} from '../index.ts';
import { noteIn, valueIn } from './notes.ts';
import { type Facts, factsIn, ownerOf, sealed, stateIn, type StoredRecord } from './records.ts';
import type { HostSettings } from './settings.ts';

/** Every later release must read what follows this line. */
const FIRST_LINE = /^whitewater backup (\d+) ([0-9a-f]{8})\n/;
const FORMAT = 1;

type Step = Pick<Entry, 'term' | 'kind' | 'command' | 'request'>;

interface Content {
  readonly snapshot: Pick<Snapshot, 'index' | 'term' | 'data'> | null;
  readonly entries: readonly Step[];
  /** The state before the first entry, if there is no snapshot. */
  readonly initial?: Facts['initial'];
}

export function backupText(content: Content): string {
  const text = JSON.stringify(content);
  return `whitewater backup ${FORMAT} ${checksumOf(text)}\n${text}`;
}

function checksumOf(text: string): string {
  return (dataChecksumOf(text) >>> 0).toString(16).padStart(8, '0');
}

/**
 * A backup of all that one node has stored, for a cluster that has lost its quorum. It may lack acknowledged
 * commands, and have others that were never committed.
 * Errors: throws if the records are damaged.
 */
export function backupOfRecords(records: readonly StoredRecord[]): {
  text: string;
  lastIndex: number;
  lastTerm: number;
} {
  const { snapshot, entries } = stateIn(records);
  const after = entries.filter(({ index }) => index > (snapshot?.index ?? 0));
  const text = backupText({
    snapshot: snapshot && { index: snapshot.index, term: snapshot.term, data: snapshot.data },
    entries: after.map(({ term, kind, command, request }) => ({ term, kind, command, request })),
    initial: factsIn(records).initial,
  });
  const { index: lastIndex, term: lastTerm } = after.at(-1) ?? snapshot ?? LOG_START;
  return { text, lastIndex, lastTerm };
}

/**
 * What a founder of a new cluster puts into its store in place of `FIRST_RECORD`. The new cluster has the state of
 * the backup, and none of the old members and sessions.
 * Errors: throws if the text is not a whole backup, or the node is no founder.
 */
export function firstRecordFrom(
  backup: string,
  { id, founders, learners = [] }: Pick<HostSettings, 'id' | 'founders' | 'learners'>,
): StoredRecord {
  const { content, checksum } = contentOf(backup);
  const configuration = configurationOf(founders, learners);
  if (![...founders, ...learners].includes(id))
    throw new Error(
      `only a founder begins with a backup, and n${id} is none. Start it as a new node`,
    );
  const snapshot =
    content.snapshot &&
    snapshotOf({ ...content.snapshot, configuration, configurationIndex: 0, checksum: 0 });
  const base =
    snapshot === null ? LOG_START : { index: snapshot.index, term: snapshot.term, checksum: 0 };
  const entries = entriesAfter(base, content.entries);
  const term = entries.at(-1)?.term ?? 0;
  const state: DurableState = { term, votedFor: NOBODY, snapshot, base, entries };
  const facts = {
    backup: checksum,
    ...(content.initial !== undefined && { initial: content.initial }),
  };
  return sealed({ kind: 'checkpoint', state, facts }, ownerOf(id, configuration));
}

function contentOf(backup: string): { content: Content; checksum: string } {
  const [line, format, checksum] = FIRST_LINE.exec(backup.slice(0, 100)) ?? [];
  if (line === undefined)
    throw new Error('it is not a backup of Whitewater. Name a file that a backup has written');
  if (Number(format) > FORMAT) throw new Error('a later release has made it. Upgrade Whitewater');
  const text = backup.slice(line.length);
  if (checksumOf(text) !== checksum)
    throw new Error(
      'it is damaged or cut, because it does not match its checksum. Copy it again, or take another backup',
    );
  return { content: JSON.parse(text) as Content, checksum };
}

/** Without the old cluster's id, and the ids of its members. */
function snapshotOf(given: Omit<Snapshot, 'dataChecksum'>): Snapshot {
  const end = given.data.includes('\n') ? given.data.indexOf('\n') : given.data.length;
  const header = {
    ...(valueIn(given.data.slice(0, end)) as object),
    cluster: undefined,
    usedIds: undefined,
  };
  const data = JSON.stringify(header) + given.data.slice(end);
  return sealedSnapshot({ ...given, data, dataChecksum: dataChecksumOf(data) });
}

/** The old sessions decide which of the old commands take effect, so a last entry ends them. */
function entriesAfter(base: LogBase, steps: readonly Step[]): Entry[] {
  const term = Math.max(1, steps.at(-1)?.term ?? base.term);
  const end: Step = { term, kind: 'no-op', command: '{"endsSessions":true}', request: NO_REQUEST };
  const entries: Entry[] = [];
  for (const step of [...steps, end]) {
    const { index, checksum } = entries.at(-1) ?? base;
    const content = { ...(step.kind === 'command' ? step : asNote(step)), configuration: null };
    entries.push(makeEntry(checksum, index + 1, step.term, content));
  }
  return entries;
}

function asNote(step: Step): Step {
  return {
    ...step,
    kind: 'no-op',
    command: JSON.stringify({ ...noteIn(step), cluster: undefined }),
  };
}
