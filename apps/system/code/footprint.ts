// A footprint lists all inputs and outputs of a build. Only a build with a footprint may be
// skipped. That pays for tsc and Maven, which need seconds to find that nothing has changed.

import { checksumOfData, stampsOf } from './checksums.ts';

export interface Footprint {
  /** Added to the command, so that the tool prints the path of each file that it reads. */
  readonly listFlags: readonly string[];
  /**
   * The build's inputs, given the paths that the tool printed for `listFlags`. Undefined if some
   * input cannot be known.
   */
  inputs(listed: readonly string[]): BuildInputs | undefined;
  /** The absolute paths of the build's outputs. */
  outputs(): string[];
  /**
   * Makes the tool rebuild its outputs. Called before a build if something else has changed them,
   * for a tool that would not notice.
   */
  distrustOutputs?(): void;
}

export interface BuildInputs {
  /** The absolute paths of the input files, including missing files that the build would read. */
  readonly files: readonly string[];
  /** Further files, which the build itself may download. */
  readonly fetched?: readonly string[];
  /** The names of environment variables. */
  readonly variables: readonly string[];
}

/** A checksum that changes with any input file or environment variable. */
export function stateOfInputs(inputs: BuildInputs | undefined): string | undefined {
  if (inputs === undefined) return undefined;
  const { files, fetched = [], variables } = inputs;
  const values = variables.map((name) => process.env[name]);
  return checksumOfData([stampsOf([...files, ...fetched], ''), values]);
}

export function stateOfOutputs(footprint: Footprint | undefined): string | undefined {
  return footprint && checksumOfData(stampsOf(footprint.outputs(), ''));
}
