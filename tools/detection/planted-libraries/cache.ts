// Results that were measured before, under the hash of all that they depend on.

import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { replaceFile } from '../../../apps/system/files/replace.ts';

/** A new format, or a new meaning of a result, needs another number. */
const VERSION = 1;

export class Cache {
  private readonly folder: string;

  constructor(folder: string) {
    this.folder = folder;
    mkdirSync(folder, { recursive: true });
  }

  /** The stored result for these inputs, or else that of `measure`, which is then stored. */
  async result<Result>(inputs: unknown, measure: () => Promise<Result>): Promise<Result> {
    const stored = this.stored(inputs) as Result | undefined;
    if (stored !== undefined) return stored;
    const result = await measure();
    replaceFile(this.pathOf(inputs), JSON.stringify(result), this.pathOf(inputs));
    return result;
  }

  /** A file that is missing or damaged only costs time. */
  stored(inputs: unknown): unknown {
    try {
      return JSON.parse(readFileSync(this.pathOf(inputs), 'utf8'));
    } catch {
      return undefined;
    }
  }

  private pathOf(inputs: unknown): string {
    return join(this.folder, `${hashOf(JSON.stringify([VERSION, inputs]))}.json`);
  }
}

/** A hash of the names and contents of files. */
export function hashOfFiles(patterns: readonly string[], root: string): string {
  const files = globSync([...patterns], { cwd: root }).sort();
  return hashOf(files.map((file) => file + hashOf(readFileSync(join(root, file)))).join());
}

function hashOf(content: string | Buffer): string {
  return createHash('sha256').update(content).digest('hex').slice(0, 24);
}
