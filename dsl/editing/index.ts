// Editor support, shared by the language server, the viewer and the REPL. It is derived from the declarations
// of the statements.

export { fixesOf } from './fixes.ts';
export { endsInCode, helpAt, helpFor, propertyAt } from './help.ts';
export { type Highlight, highlightPattern, highlights, kindOfMatch } from './highlights.ts';
export { type LineState, type LiveRun, runLive } from './live-run.ts';
export { namesIn } from './names.ts';
export { readablePart } from './readable-part.ts';
export { type Reference, type Section, type Structure, structureOf } from './structure.ts';
