// Editor support, shared by the language server, the viewer and the REPL. It is derived from the declarations
// of the statements.

export { fixesOf } from './fixes.ts';
export { endsInCode, helpAt, helpFor, propertyAt } from './help.ts';
export { type Highlight, highlightPattern, highlights, kindOfMatch } from './highlights.ts';
export { type ClusterStateAfterLine, type LiveRun, runLive } from './live-run.ts';
export { completionNamesIn } from './names.ts';
export { partBeforeFirstError } from './readable-part.ts';
export { type Reference, type OutlineSection, type FileOutline, structureOf } from './structure.ts';
