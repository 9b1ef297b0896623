// `whitewater fmt`: formats `.raft` files in place.

import { isAmbiguity, type ParsedFile, withFormerReadings } from '../../../dsl/index.ts';
import { type Engine, loadProjectEngine } from '../../engine/load.ts';
import { EXIT_STATUS, type ExitStatus, UsageError } from '../../system/common/exit.ts';
import { collectFilesOrStdin, type InputFile } from '../../system/files/collect.ts';
import { createConfinedFileReader } from '../../system/files/port.ts';
import { readText } from '../../system/files/read.ts';
import { editFile } from '../../system/files/replace.ts';
import { followSymlinks } from '../../system/files/target.ts';
import { yieldToEventLoop, type CommandHost } from '../../system/common/host.ts';
import { printable, counted } from '../../../sim/view/index.ts';
import { commandName } from '../../command-line/index.ts';
import { createTextReporter } from '../shared/report/create.ts';
import { withNeededRelease } from '../../system/files/seal.ts';

/**
 * Formats files in place or, with `onlyCheck`, lists those that are not formatted. Standard input
 * is formatted to standard output.
 */
export async function formatCommand(
  paths: readonly string[],
  onlyCheck: boolean,
  host: CommandHost,
): Promise<ExitStatus> {
  const files = await collectFilesOrStdin(paths, host);
  const engine = await loadProjectEngine(paths, host.folder);
  let differing = 0;
  let bad = 0;
  for (const file of files) {
    await yieldToEventLoop();
    if (host.interrupted.aborted) return EXIT_STATUS.interrupted;
    const outcome = formatFile(file, onlyCheck, engine, host);
    if (outcome === 'bad') bad += 1;
    if (outcome === 'differs') differing += 1;
  }
  if (paths.includes('-')) {
    if (bad > 0) return EXIT_STATUS.usage;
    return onlyCheck && differing > 0 ? EXIT_STATUS.failed : EXIT_STATUS.ok;
  }
  const all = counted(files.length, 'file');
  if (bad > 0) host.err.write(`${counted(bad, 'file')} with errors of ${all}\n`);
  else if (onlyCheck && differing > 0) {
    host.err.write(`${differing} of ${all} not formatted; to format: ${commandName()} fmt PATH\n`);
  } else if (differing > 0) host.err.write(`formatted ${differing} of ${all}\n`);
  if (bad > 0) return EXIT_STATUS.usage;
  return onlyCheck && differing > 0 ? EXIT_STATUS.failed : EXIT_STATUS.ok;
}

/** Formats or checks one file. If the formatted text differs, the path is printed. */
function formatFile(
  file: InputFile,
  onlyCheck: boolean,
  engine: Engine,
  host: CommandHost,
): 'same' | 'differs' | 'bad' {
  const { path, shown, text } = file;
  const read = text === undefined ? readText(path, shown) : { ok: true as const, text };
  if (!read.ok) {
    host.err.write(`error: ${read.problem}\n`);
    return 'bad';
  }
  const parse = (source: string): ParsedFile =>
    engine.parseFile(shown, source, createConfinedFileReader(file, host.folder));
  const { text: clear, resolved } = withFormerReadings(read.text, (source) =>
    parse(source).diagnostics.filter((one) => one.file === shown),
  );
  const formatted = engine.formatSource(file.shown, clear);
  if (!formatted.ok) {
    const diagnostics = withNeededRelease(shown, clear, formatted.diagnostics);
    const parsed = { path: shown, diagnostics, sources: new Map([[shown, clear]]) };
    createTextReporter(host.err, engine).diagnosed(parsed, []);
    return 'bad';
  }
  // An ambiguous line that has never run cannot be formatted, so report it here. Other errors are left
  // to `whitewater check`.
  const parsed = parse(clear);
  const diagnostics = parsed.diagnostics.filter((one) => one.file === shown && isAmbiguity(one));
  if (diagnostics.length > 0)
    createTextReporter(host.err, engine).diagnosed({ ...parsed, diagnostics }, []);
  if (diagnostics.some(({ severity }) => severity === 'error')) return 'bad';
  // Git may check a file out with CRLF, so all lines get the line ending of the first.
  const ending = /\r?\n/.exec(read.text)?.[0] ?? '\n';
  const laidOut = formatted.text.replace(/\r?\n/g, ending);
  const isSame = laidOut === read.text;
  if (text !== undefined && !onlyCheck) {
    // The input came from stdin. An editor replaces its file with this output, so write the output
    // verbatim, without escaping text that looks like a CI command.
    if (host.out.writeCommand === undefined) host.out.write(laidOut);
    else host.out.writeCommand(laidOut);
  } else if (!isSame) {
    if (!onlyCheck && !writeFormattedFile(file, read.text, laidOut, host)) return 'bad';
    host.out.write(`${shown}\n`);
  }
  for (const { line, before, after } of resolved) {
    const now = `\`${after.replaceAll('\n', '`, then `')}\``;
    const verb = onlyCheck ? 'would write' : 'wrote';
    const note = `\`${before}\` has several meanings; ${verb} ${now}, which is how it has run`;
    host.err.write(`${shown}:${line}: note: ${printable(note)}\n`);
  }
  return isSame ? 'same' : 'differs';
}

/**
 * Writes the formatted file. Reports an error and returns false if that fails, so that the other
 * files are still formatted.
 */
function writeFormattedFile(
  { path, shown }: InputFile,
  read: string,
  text: string,
  host: CommandHost,
): boolean {
  try {
    // Follow symbolic links. Searching a folder skips links, so if this path is a link, the user
    // named it explicitly.
    editFile(followSymlinks(path), read, text, shown);
    return true;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    host.err.write(`error: ${error.message}\n`);
    return false;
  }
}
