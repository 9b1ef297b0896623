export { buildCommand } from './command.ts';
export { licencesOf } from './licences.ts';
