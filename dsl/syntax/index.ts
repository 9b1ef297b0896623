// The building blocks with which the files in `dsl/statements/` declare their syntax.

export { condition } from '../conditions/condition.ts';
export { filter } from './filter.ts';
export * from './parts.ts';
export { statement } from './statement-kind.ts';
export * from './values.ts';
