// The building blocks with which the files in `dsl/statements/` declare their syntax.

export { condition } from '../conditions/condition.ts';
export { filter } from '../syntax/filter.ts';
export * from '../syntax/parts.ts';
export { statement } from './statement-kind.ts';
export * from '../syntax/values.ts';
