// Describes all inputs and outputs of a build (its "footprint"), so that the build can be skipped
// if none has changed. That saves time with tsc and Maven, which need seconds to find that out.

import { checksumOfData, metadataStampsOf } from './checksums.ts';

export interface BuildFileSet {
  /**
   * Flags to add to the build command, so that the build tool prints the path of each file that it
   * reads.
   */
  readonly listFlags: readonly string[];
  /**
   * The build's inputs, given the paths of the files that the build tool says it has read.
   * Undefined if some input cannot be known.
   */
  inputs(listed: readonly string[]): BuildInputs | undefined;
  /** The absolute paths of the build's outputs. */
  outputs(): string[];
  /**
   * Forces the next build to rewrite its outputs. Called if something else has changed the output
   * files, which an incremental build would not notice.
   */
  distrustOutputs?(): void;
}

export interface BuildInputs {
  /** The absolute paths of the input files, including missing files that the build would read. */
  readonly files: readonly string[];
  /** Further input files, such as dependencies, which the build itself may download. */
  readonly fetched?: readonly string[];
  /** The names of the environment variables that affect the build. */
  readonly variables: readonly string[];
}

/** A checksum that changes with any input file or environment variable. */
export function checksumOfBuildInputs(inputs: BuildInputs | undefined): string | undefined {
  if (inputs === undefined) return undefined;
  const { files, fetched = [], variables } = inputs;
  const values = variables.map((name) => process.env[name]);
  return checksumOfData([metadataStampsOf([...files, ...fetched], ''), values]);
}

export function checksumOfBuildOutputs(footprint: BuildFileSet | undefined): string | undefined {
  return footprint && checksumOfData(metadataStampsOf(footprint.outputs(), ''));
}
