// The model of a scenario that the shrinker, neighbours and variants edit. Each line has its text and
// its parsed action. An edit reads actions, and writes new lines as text.

export * from './cluster.ts';
export * from './language.ts';
export * from './parts.ts';
export * from './renumber.ts';
export * from './scenario.ts';
export * from './script.ts';
export { loneCallLines, loneClusterLine } from './lone-calls.ts';
