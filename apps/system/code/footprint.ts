// A build whose inputs and outputs are all known. Only such a build may be skipped, which is worth it
// for tsc and Maven: they need seconds to find that nothing has changed.

import { checksumOfData, stampsOf } from './checksums.ts';

export interface Footprint {
  /** Added to the command, so that the tool prints the path of each file that it reads. */
  readonly listFlags: readonly string[];
  /** `listed`: what the tool printed for `listFlags`. Undefined if some input cannot be known. */
  inputs(listed: readonly string[]): Inputs | undefined;
  /** Absolute paths. */
  outputs(): string[];
  /** Called before a build if something else has changed the outputs, for a tool that would not notice. */
  distrustOutputs?(): void;
}

export interface Inputs {
  /** Absolute paths, also of files that would count if they existed. */
  readonly files: readonly string[];
  /** Further files, which the build itself may download. */
  readonly fetched?: readonly string[];
  /** The names of environment variables. */
  readonly variables: readonly string[];
}

/** A checksum that changes with any of them. */
export function stateOfInputs(inputs: Inputs | undefined): string | undefined {
  if (inputs === undefined) return undefined;
  const { files, fetched = [], variables } = inputs;
  const values = variables.map((name) => process.env[name]);
  return checksumOfData([stampsOf([...files, ...fetched], ''), values]);
}

export function stateOfOutputs(footprint: Footprint | undefined): string | undefined {
  return footprint && checksumOfData(stampsOf(footprint.outputs(), ''));
}
