// Stores whose native code opens files without `fs`. Each is refused before it does, inside a node or not.

import { createRequire, syncBuiltinESMExports } from 'node:module';
import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { ONLY_FS } from './limits.mjs';
import { readOutside } from './outside.mjs';
import { before, placeOf, refuse, runningProgram, shown } from './running.mjs';
import { prepareStandIn } from './scratch.mjs';

const ADVICE = "it would write real files, so give the server ':memory:' or a store that uses `fs`";
const IN_MEMORY =
  /^(|:memory:|file::memory:(\?.*)?|file:[^?]*\?(.*&)?(mode=memory|vfs=memdb)(&.*)?)$/;
const ON_DISK =
  /node_modules[\\/](classic-level|leveldown|rocksdb(-native)?|@?lmdb|node-lmdb)[\\/]/;
/** Comments, quoted texts, words, and single signs. */
const SQL_TOKENS = /--.*|\/\*[^]*?\*\/|(?:'[^']*')+|"[^"]*"|`[^`]*`|\[[^\]]*\]|\w+|\S/g;

const sqlite = experimental('node:sqlite');
guardDatabase(sqlite, 'DatabaseSync', (values) => values[1]?.readOnly);
before(sqlite, 'backup', (values) => refuseFile(values[1]));
before(experimental('node:wasi'), 'WASI', ([options]) => {
  if (Object.keys(options?.preopens ?? {}).length > 0) refuse('a folder for WASI', ONLY_FS);
});
syncBuiltinESMExports();

// A node cannot load a native module, but the adapter and a shared package can.
const { dlopen } = process;
process.dlopen = (module, file, ...flags) => {
  const [, store] = ON_DISK.exec(file) ?? [];
  if (store) refuse(`the native store \`${store}\``, ONLY_FS);
  dlopen(module, file, ...flags);
  const exports = Reflect.get(module, 'exports');
  if (/better[-_]sqlite3/.test(file)) guardDatabase(exports, 'Database', (values) => values[3]);
  if (file.endsWith('node_sqlite3.node')) guardDatabase(exports, 'Database', () => false);
};

/**
 * Loads a module of Node without its warning.
 * @param {string} name
 */
function experimental(name) {
  const { emitWarning } = process;
  process.emitWarning = () => {};
  try {
    return createRequire(import.meta.url)(name);
  } finally {
    process.emitWarning = emitWarning;
  }
}

/**
 * @param {any} owner
 * @param {string} name Of a class whose first argument is the file.
 * @param {(values: any[]) => boolean} isReadOnly
 */
function guardDatabase(owner, name, isReadOnly) {
  const prototype = owner[name]?.prototype ?? {};
  before(prototype, 'exec', ([sql]) => refuseOtherFiles(String(sql)));
  before(prototype, 'prepare', ([sql]) => refuseOtherFiles(String(sql)));
  before(prototype, 'backup', () => refuse("SQLite's `backup`", 'it would write a real file'));
  before(owner, name, (values) => {
    const file = values[0] instanceof URL ? fileURLToPath(values[0]) : String(values[0]);
    if (IN_MEMORY.test(file)) return;
    const [, path = file, query = ''] = /^file:([^?]*)(.*)/.exec(file) ?? [];
    if (!isReadOnly(values) && !/[?&]mode=ro\b/.test(query)) refuseFile(path);
    const copy = copyOf(resolve(path));
    values[0] = query === '' ? copy : pathToFileURL(copy).href + query;
  });
}

/**
 * Even a reader makes files beside the database, so it gets a copy.
 * @param {string} path
 */
function copyOf(path) {
  const program = runningProgram();
  if (program === undefined) readOutside.set(path, placeOf());
  else program.disk.noteLoaded(shown(path));
  prepareStandIn(`${path}-wal`, true);
  return prepareStandIn(path, true);
}

/** @param {unknown} file */
function refuseFile(file) {
  if (!IN_MEMORY.test(String(file))) refuse(`SQLite's file ${shown(String(file))}`, ADVICE);
}

/**
 * A database in memory reaches files with `ATTACH 'raft.db' AS old` and `VACUUM INTO 'raft.db'`.
 * @param {string} sql
 */
function refuseOtherFiles(sql) {
  if (!/attach|vacuum/i.test(sql)) return;
  const tokens = (sql.match(SQL_TOKENS) ?? []).filter((token) => !/^(--|\/\*)/.test(token));
  const bare = tokens.map((token) => {
    if (!/^['"`[]/.test(token)) return token;
    return IN_MEMORY.test(token.slice(1, -1)) ? '<memory>' : '<text>';
  });
  if (/(^|; )(attach (?!(database )?<memory> as )|vacuum (\S+ )?into )/i.test(bare.join(' ')))
    refuse("a file in SQLite's `ATTACH` or `VACUUM INTO`", ADVICE);
}
