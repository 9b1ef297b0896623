// Keeps compiled sources in a file, from one command to the next. The key is a hash of the source's
// text, so neither an edit nor a file's date can make an entry stale.

import { createHash, randomUUID } from 'node:crypto';
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';

export class CodeCache {
  private readonly path: string;
  private readonly codes: Map<string, string>;
  private isChanged = false;

  /** A file that is missing or damaged counts as empty. */
  constructor(path: string) {
    this.path = path;
    try {
      this.codes = new Map(JSON.parse(readFileSync(path, 'utf8')) as [string, string][]);
    } catch {
      this.codes = new Map();
    }
  }

  /** Calls `compile` only for a text that is new. Errors: those of `compile`. */
  async codeOf(text: string, compile: () => Promise<string>): Promise<string> {
    const key = createHash('sha256').update(text).digest('base64');
    const known = this.codes.get(key);
    if (known !== undefined) return known;
    const code = await compile();
    this.codes.set(key, code);
    this.isChanged = true;
    return code;
  }

  /** Does nothing in a folder that is read-only. Other processes never see half a file. */
  save(): void {
    if (!this.isChanged) return;
    const draft = `${this.path}.${randomUUID()}`;
    try {
      writeFileSync(draft, JSON.stringify([...this.codes]));
      renameSync(draft, this.path);
    } catch {
      rmSync(draft, { force: true });
    }
  }
}
