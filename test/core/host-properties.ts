// What the low-level calls promise to any host, where the simulated host cannot show it. Each
// property takes the core, so that it also runs on one with a planted bug.

import { expect } from 'vitest';
import type * as Module from '../../core/index.ts';
import type { DurableState, Node, Output, SyncedChecksums } from '../../core/index.ts';
import { appendRequest, entries } from './driver.ts';

type Core = typeof Module;

function soleLeader(core: Core): { node: Node; out: Output } {
  const node = core.createNode(0, core.completeOptions({}), core.configurationOf([0]));
  const out = new core.Output();
  core.campaign(node, { preVote: false, force: false }, out);
  syncAll(core, node, out);
  return { node, out };
}

function syncAll(core: Core, node: Node, out: Output): void {
  while (out.write.needed) {
    const { position } = out;
    out.clear();
    core.acknowledgeWrite(node, position, out);
    for (const { index } of out.committed) core.acknowledgeApply(node, index);
  }
  out.clear();
}

function stateOf({ currentTerm: term, votedFor, snapshot, log }: Node): DurableState {
  return { term, votedFor, snapshot, base: log.base, entries: log.entriesFrom(1) };
}

/** A disk with entries of these terms, of which a snapshot has replaced the first `covered`. */
function diskOf(core: Core, terms: readonly number[], covered = 0): DurableState {
  const node = core.createNode(
    1,
    core.completeOptions({}),
    core.configurationOf([0, 1, 2], [3], [3]),
  );
  const out = new core.Output();
  core.step(node, appendRequest(0, 1, terms.at(-1) ?? 1, entries(terms), 0, covered), out);
  for (const { index } of out.committed) core.acknowledgeApply(node, index);
  core.takeSnapshot(node, 'state', out);
  core.compactLog(node, covered, out);
  return stateOf(node);
}

function recordOf(core: Core, state: DurableState, upTo = Infinity): [number, SyncedChecksums] {
  const last = state.entries.findLast(({ index }) => index <= upTo) ?? state.base;
  const termAndVote = core.termAndVoteChecksum(state.term, state.votedFor);
  return [last.index, { log: last.checksum, termAndVote }];
}

/** Every copy of plain data with one wrong number or text. A new field needs no change here. */
function damaged(value: unknown): readonly unknown[] {
  if (typeof value === 'number') return [0, 1, 2, 30].map((bit) => value ^ (1 << bit));
  if (typeof value === 'string') return [`${value}x`];
  if (Array.isArray(value))
    return value.flatMap((item, at) =>
      damaged(item).map((one): unknown => (value as unknown[]).with(at, one)),
    );
  return Object.entries(value ?? {}).flatMap(([field, inner]) =>
    damaged(inner).map((one) => ({ ...(value as object), [field]: one })),
  );
}

export const HOST_PROPERTIES = {
  'a position commits only the entries of its own write'(core: Core) {
    for (const synced of [0, 1, 2]) {
      const { node, out } = soleLeader(core);
      const positions = ['a', 'b', 'c'].map((command) => {
        core.propose(node, command, core.NO_REQUEST, out);
        const { position } = out;
        out.clear();
        return position;
      });
      expect(() => out.position).toThrow('when the write starts');
      core.acknowledgeWrite(node, positions[synced], out);
      expect(out.committed.count).toBe(synced + 1);
    }
  },

  'a log gives all its entries from an index on, and 0 is no index'(core: Core) {
    for (const covered of [0, 1, 2, 3]) {
      const disk = diskOf(core, [1, 1, 1, 1, 1], covered);
      const log = new core.Log(disk.entries, disk.base);
      expect(() => log.entriesFrom(0)).toThrow('fromIndex');
      for (let from = 1; from <= 6; from++)
        expect(log.entriesFrom(from)).toEqual(
          entries([1, 1, 1, 1, 1]).slice(Math.max(covered, from - 1)),
        );
    }
  },

  'no call keeps the request id of its caller'(core: Core) {
    const { node, out } = soleLeader(core);
    const id = { client: 7, sequence: 1 };
    core.propose(node, 'a', id, out);
    core.changeConfiguration(node, core.configurationOf([0, 1]), id, out);
    core.readIndex(node, id, 'index', out);
    const before = JSON.stringify([node, out]);
    id.sequence += 1;
    expect(JSON.stringify([node, out])).toBe(before);
  },

  'a node refuses exactly the options that make a lease unsafe'(core: Core) {
    for (const leaseReads of [true, false])
      for (const checkQuorum of [true, false])
        for (const leaseDriftPercent of [-1, NaN, 0, 100]) {
          const given = { leaseReads, checkQuorum, leaseDriftPercent, batchSizeMax: Infinity };
          const create = () =>
            core.createNode(0, core.completeOptions(given), core.configurationOf([0]));
          if (!leaseReads || (checkQuorum && leaseDriftPercent >= 0)) expect(create).not.toThrow();
          else expect(create).toThrow('lease');
        }
  },

  'a disk with any damaged field is refused'(core: Core) {
    for (const covered of [0, 2, 4]) {
      const disk = diskOf(core, [1, 1, 2, 2], covered);
      const isAccepted = (read: unknown) =>
        core.inspectDisk(read as DurableState, ...recordOf(core, disk)).ok;
      expect(isAccepted(disk)).toBe(true);
      expect(damaged(disk).filter(isAccepted)).toEqual([]);
    }
  },

  'checksums that are stored apart survive a crash at each step of a write'(core: Core) {
    const old = diskOf(core, [1, 1, 1], 1);
    const writes = [
      { keeps: 3, states: [{ ...old, votedFor: 2 }] },
      {
        keeps: 2,
        states: [{ ...old, term: 2 }, diskOf(core, [1, 1, 2], 1), diskOf(core, [1, 1, 2, 2], 1)],
      },
      { keeps: 3, states: [diskOf(core, [1, 1, 1], 3)] },
      { keeps: 1, states: [diskOf(core, [1, 2], 2)] },
      { keeps: 1, states: [diskOf(core, [1, 1, 1, 1, 1], 5)] },
    ];
    for (const { keeps, states } of writes) {
      const done = recordOf(core, states.at(-1)!);
      const [index, sums] = recordOf(core, old, keeps);
      const begun = { ...sums, nextTermAndVote: done[1].termAndVote };
      for (const state of [old, ...states]) {
        expect(core.inspectDisk(state, index, begun)).toEqual({ ok: true, state, tornEntries: 0 });
        expect(core.inspectDisk({ ...state, term: 7 }, index, begun).ok).toBe(false);
      }
      expect(core.inspectDisk(states.at(-1)!, ...done).ok).toBe(true);
    }
  },

  'a durable state machine gets each committed entry once, wherever it and the log stopped'(
    core: Core,
  ) {
    const log = entries([1, 1, 2, 2, 2]);
    const disks = [
      [1, 1],
      [1, 1, 1, 1],
      [1, 1, 2, 2],
    ].flatMap((terms) => [0, 2].map((covered) => diskOf(core, terms, covered)));
    const ends = [core.LOG_START, ...log].flatMap(({ index, term }) => [
      { applied: index },
      { applied: index, appliedTerm: term },
    ]);
    for (const disk of disks)
      for (const end of ends) {
        const restore = () =>
          core.restoreNode(1, core.completeOptions({}), core.configurationOf([0, 1, 2]), {
            ...disk,
            ...end,
          });
        if (end.applied > disk.base.index + disk.entries.length && !('appliedTerm' in end)) {
          expect(restore).toThrow('appliedTerm');
          continue;
        }
        const node = restore();
        expect(node.log.checksumAt(node.commitIndex)).toBe(
          log[node.commitIndex - 1]?.checksum ?? 0,
        );
        const out = new core.Output();
        core.step(node, appendRequest(0, 1, 2, log, 0, log.length), out);
        expect([...out.committed]).toEqual(log.slice(out.install?.index ?? end.applied));
      }
  },
};
