// The example servers with bugs in how they store and return data, and with legal habits that look alike.

export type Language = 'go' | 'javascript' | 'python';

/** The first match of `old` in a file of the example is replaced. `$&` stands for the match. */
export type Edit = readonly [file: 'server' | 'adapter' | 'disk', old: string, replacement: string];

export interface Variant {
  readonly edits: Partial<Record<Language, readonly Edit[]>>;
  /** The files of the suite that decide. */
  readonly tests: string;
  /** The positions of `powerCuts` to try. Default: on. */
  readonly powerCuts?: readonly boolean[];
}

export interface Bug extends Variant {
  /** Matches the JSON report. */
  readonly finds: RegExp;
}

const EITHER = [true, false];

export const POWER_CUTS_OFF: Record<Language, Edit> = {
  go: ['adapter', 'Heartbeat: ', 'PowerCuts: false, $&'],
  javascript: ['adapter', "reads: 'log',", '$& powerCuts: false,'],
  python: ['adapter', 'address=address,', '$& power_cuts=False,'],
};

/** The files keep the entries that a conflict has removed. `count`: how many new ones they hide. */
const replaysWrongly = (count: string): readonly Edit[] => [
  ['server', 'let progress = [];', '$& let removed = [], removedAt = 0;'],
  [
    'server',
    'log.splice(prevLogIndex + offset - snapshot.index,',
    'const at = prevLogIndex + offset - snapshot.index; if (at < log.length) [removed, removedAt] = [log.slice(at), at]; log.splice(at,',
  ],
  [
    'server',
    'vote, snapshot, log })',
    `vote, snapshot, log: log.toSpliced(removedAt, ${count}, ...removed) })`,
  ],
];

const NEWEST_IN_LOG =
  '(log.findLast((entry) => entry.key === key) ?? { value: values.get(key) }).value';

const NEVER_SYNCS: Variant['edits'] = {
  javascript: [
    ['server', ', { flush: true }', ''],
    ['server', 'fs.fsyncSync(folder);', ''],
  ],
  python: [
    ['server', 'os.fsync(file)', 'pass'],
    ['server', 'os.fsync(folder)', 'pass'],
  ],
  go: [
    ['disk', 'file.Sync(), ', ''],
    ['disk', 'folder.Sync(), ', ''],
  ],
};

const SYSTEM_CALLS = 'storage/failed-system-calls.raft';

export const BUGS: Record<string, Bug> = {
  'it never syncs': {
    tests: 'elections/sole-node.raft',
    finds: /"property":"(durable-promises|commit-durability)"/,
    edits: NEVER_SYNCS,
  },
  'a failed sync of the folder is ignored': {
    tests: SYSTEM_CALLS,
    finds: /"rule":"entries-not-durable"/,
    edits: {
      javascript: [['server', "if (process.platform !== 'win32') throw error;", '']],
      python: [['server', 'suppress(PermissionError)', 'suppress(OSError)']],
      go: [['disk', 'check(errors.Join(folder.Sync(), folder.Close()))', 'folder.Sync()']],
    },
  },
  'a failed sync of the file is ignored': {
    tests: SYSTEM_CALLS,
    finds: /"rule":"(entries-not-durable|cannot-recover)"/,
    edits: {
      python: [['server', 'os.fsync(file)', 'with contextlib.suppress(OSError): $&']],
      go: [['disk', 'file.Sync(), ', 'func() error { file.Sync(); return nil }(), ']],
    },
  },
  'a failed rename is ignored': {
    tests: SYSTEM_CALLS,
    powerCuts: EITHER,
    finds: /"rule":"entries-not-durable"/,
    edits: {
      javascript: [['server', 'fs.renameSync(`${file}.new`, file);', 'try { $& } catch {}']],
      python: [['server', 'os.replace(', 'with contextlib.suppress(OSError): $&']],
      go: [['disk', 'check(os.Rename(file.Name(), name))', 'os.Rename(file.Name(), name)']],
    },
  },
  'a failed write leads to a nil dereference': {
    tests: 'storage/failed-write-is-not-acknowledged.raft',
    finds: /"rule":"crash"/,
    edits: {
      javascript: [
        [
          'server',
          'function save() {',
          '$& let done; try { replaceFile(); done = {}; } catch {} done.at = 0; }\nfunction replaceFile() {',
        ],
      ],
      go: [
        [
          'disk',
          'check(errors.Join(json.NewEncoder(file).Encode(s), ',
          'if json.NewEncoder(file).Encode(s) != nil { s = nil; s.Term++ }; check(errors.Join(',
        ],
      ],
    },
  },
  'it stops accepting after an error': {
    tests: 'replication/failed-accept.raft',
    finds: /"verdict":"(failed|stalled)"/,
    edits: {
      python: [
        [
          'server',
          'await asyncio.start_server(serve, host, port)',
          `import socket
    listener, loop = socket.create_server((host, int(port))), asyncio.get_running_loop()
    listener.setblocking(False)
    async def accept():
        with contextlib.suppress(OSError):
            while True:
                connection, _ = await loop.sock_accept(listener)
                raft.tasks.add(loop.create_task(serve(*await asyncio.open_connection(sock=connection))))
    raft.tasks.add(loop.create_task(accept()))`,
        ],
      ],
    },
  },
  'a snapshot gets no more time than a heartbeat': {
    tests: 'snapshots/slow-to-arrive.raft',
    finds: /"verdict":"(failed|stalled)"/,
    edits: {
      javascript: [['server', 'timeout(5 * ELECTION_MILLISECONDS)', 'timeout(200)']],
      python: [['server', '5 * ELECTION_SECONDS', '0.2']],
    },
  },
  'write errors are ignored': {
    tests: 'storage/failed-write-is-not-acknowledged.raft',
    powerCuts: EITHER,
    finds: /"rule":"entries-not-durable"/,
    edits: {
      javascript: [
        [
          'server',
          'function save() {',
          '$& try { replaceFile(); } catch {} }\nfunction replaceFile() {',
        ],
      ],
      python: [['server', 'sys.exit(f"cannot save: {error}")', 'pass']],
      go: [
        [
          'disk',
          'check(errors.Join(json.NewEncoder(file).Encode(s), file.Sync(), file.Close()))',
          'if errors.Join(json.NewEncoder(file).Encode(s), file.Sync(), file.Close()) != nil { return }',
        ],
      ],
    },
  },
  'a compaction removes the file before it renames the new one': {
    tests: 'clients/deletes-last.raft',
    powerCuts: EITHER,
    finds: /"rule":"cannot-recover"/,
    edits: {
      javascript: [
        [
          'server',
          'fs.renameSync(',
          'if (snapshot.index > 0 && log.length === 0) fs.rmSync(file); $&',
        ],
      ],
      python: [
        [
          'server',
          'os.replace(',
          'if self.snapshot["index"] and not self.log:\n            os.remove(self.file)\n        $&',
        ],
      ],
      go: [
        [
          'disk',
          'check(os.Rename(',
          'if s.SnapshotIndex > 0 && len(s.Log) == 1 { os.Remove(name) }; $&',
        ],
      ],
    },
  },
  'the replay of the log skips a truncation': {
    tests: 'replication/extra-tail-is-replaced.raft',
    powerCuts: EITHER,
    finds: /"rule":"disk-differs"/,
    edits: { javascript: replaysWrongly('0') },
  },
  'the replay of the log keeps the first entry for each index': {
    tests: 'replication/extra-tail-is-replaced.raft',
    finds: /"rule":"entries-not-durable".*its disk has an entry of term/,
    edits: { javascript: replaysWrongly('removed.length') },
  },
  'a snapshot’s second chunk is dropped': {
    tests: 'snapshots/large-snapshot.raft',
    finds: /"rule":"store-differs"/,
    edits: {
      go: [
        [
          'server',
          'if r.has(request.LastIncludedIndex,',
          'if len(fmt.Sprint(request.Data)) > 32<<10 { request.Data = nil }; $&',
        ],
      ],
    },
  },
  'a snapshot is read back only up to 64 kB': {
    tests: 'snapshots/large-snapshot.raft',
    finds: /"rule":"store-differs"/,
    edits: {
      javascript: [
        [
          'server',
          'new Map(snapshot.values)',
          'new Map(snapshot.values.filter((_, at, all) => JSON.stringify(all.slice(0, at)).length < 65536))',
        ],
      ],
    },
  },
  'a get returns the newest put in the log': {
    tests: 'reads/write-that-is-lost.raft',
    finds: /"property":"linearizability"/,
    edits: { javascript: [['server', 'value: values.get(key)', `value: ${NEWEST_IN_LOG}`]] },
  },
  'a local get returns the newest put in the log': {
    tests: 'reads/write-that-is-lost.raft',
    finds: /stale from 0 expecting kept/,
    edits: {
      javascript: [
        ['adapter', "reads: 'log'", "reads: 'local'"],
        [
          'server',
          'if (command === undefined)',
          `if (path === '/get') return [200, { value: ${NEWEST_IN_LOG} }]; $&`,
        ],
      ],
    },
  },
  'a put is confirmed if the store already has its value': {
    tests: 'clients/repeated-values.raft',
    finds: /"property":"linearizability"/,
    edits: {
      javascript: [
        [
          'server',
          'const isApplied =',
          "if (path === '/set' && values.get(key) === value) return [200, {}]; $&",
        ],
      ],
    },
  },
  'a put that the log already has counts as a duplicate': {
    tests: 'clients/repeated-values.raft',
    finds: /reads x expecting \\"on_call/,
    edits: {
      javascript: [
        [
          'server',
          'const isApplied =',
          "if (path === '/set' && log.some((entry) => entry.value === value)) return [200, {}]; $&",
        ],
      ],
    },
  },
  'a value is cut at its first space': {
    tests: 'clients/untidy-values.raft',
    finds: /"rule":"store-differs".*changed by the server/,
    edits: {
      python: [['server', '= entry["value"]', '$&.split(" ")[0]']],
      go: [
        [
          'server',
          'r.store[entry.Key] = entry.Value',
          'var word string; fmt.Sscan(entry.Value, &word); r.store[entry.Key] = word',
        ],
      ],
    },
  },
  'the file is read in another encoding': {
    tests: 'clients/untidy-values.raft',
    finds: /changed by the server/,
    edits: {
      javascript: [['server', "readFileSync(file, 'utf8')", "readFileSync(file, 'latin1')"]],
    },
  },
  'the file has escapes that JSON lacks': {
    tests: 'clients/untidy-values.raft',
    finds: /"rule":"cannot-recover"/,
    edits: {
      javascript: [['server', 'snapshot, log })', "$&.replaceAll(/\\p{Cf}/gu, '\\\\U000e0067')"]],
    },
  },
  'a line end in a value breaks the file': {
    tests: 'clients/untidy-values.raft',
    finds: /"rule":"cannot-recover"/,
    edits: { javascript: [['server', 'snapshot, log })', "$&.replaceAll('\\\\n', '\\n')"]] },
  },
};

export const LEGAL: Record<string, Variant> = {
  'the example': {
    tests: `clients/untidy-values.raft clients/repeated-values.raft reads/write-that-is-lost.raft ${SYSTEM_CALLS} replication/failed-accept.raft snapshots/slow-to-arrive.raft`,
    edits: { javascript: [], python: [], go: [] },
  },
  'a server that never syncs': {
    tests: 'storage persistence',
    powerCuts: [false],
    edits: NEVER_SYNCS,
  },
  'a server that panics at a write error': {
    tests: 'storage/failed-write-is-not-acknowledged.raft',
    powerCuts: EITHER,
    edits: {
      go: [
        [
          'disk',
          'check(errors.Join(json.NewEncoder(file).Encode(s), ',
          'if err := json.NewEncoder(file).Encode(s); err != nil { panic(err) }; check(errors.Join(',
        ],
      ],
    },
  },
  'a server that panics at a failed rename': {
    tests: SYSTEM_CALLS,
    edits: {
      go: [
        [
          'disk',
          'check(os.Rename(file.Name(), name))',
          'if err := os.Rename(file.Name(), name); err != nil { panic(err) }',
        ],
      ],
    },
  },
  'a server that rejects untidy values': {
    tests: 'clients/untidy-values.raft clients/repeated-values.raft',
    edits: {
      javascript: [
        [
          'server',
          'const isApplied =',
          "if (/[^\\w-]/.test(value)) return [400, { error: 'bad value' }]; $&",
        ],
      ],
    },
  },
  'a get that returns bytes': {
    tests: 'clients/untidy-values.raft',
    edits: {
      javascript: [
        ['adapter', "post('/get', { key })", '$&.then((text) => text && Buffer.from(text))'],
      ],
      python: [['adapter', 'response["value"] if', '(response["value"] or "").encode() if']],
    },
  },
};
