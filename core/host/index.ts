// Runs one node of the built-in Raft on a state machine, a store and a message bus. Like the core,
// it has no I/O, clock or randomness of its own. See docs/internals/embedding.md.
//
// host.ts passes each input to the core, and hands the output to four parts: writer.ts stores,
// messenger.ts sends, applier.ts applies, and requests.ts answers clients, with reads.ts and
// changes.ts. gate.ts keeps out other clusters, and snapshot-policy.ts keeps the log short.
// settings.ts and records.ts check what a node starts with, and backup.ts lets a cluster begin again.
// agreement.ts holds a node's answers against its peers', state-agreement.ts its state, and
// own-record.ts both against its own earlier ones.

export { checkedAsk } from './asks.ts';
export { backupOfRecords, firstRecordFrom } from './backup.ts';
export { Host, type HostStatus } from './host.ts';
export { FIRST_RECORD, type StoredRecord } from './records.ts';
export {
  type HostSettings,
  isNodeId,
  type PreviousVersion,
  type StateMachine,
  type Store,
} from './settings.ts';
export { noteIn } from './notes.ts';
export { Sessions, type StoredSessions } from './sessions.ts';
