// The results so far, one on each line of a file, so that a search can go on after an interruption.

import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';

export class Journal<Result> {
  private readonly path: string;
  private readonly results: Map<string, Result>;

  constructor(path: string, resumes: boolean) {
    const text = resumes && existsSync(path) ? readFileSync(path, 'utf8') : '';
    // The last line may have been cut short.
    const lines = text.split('\n').slice(0, -1);
    if (!text.endsWith('\n')) writeFileSync(path, lines.map((line) => `${line}\n`).join(''));
    this.path = path;
    this.results = new Map(lines.map((line) => JSON.parse(line) as [string, Result]));
  }

  get(key: string): Result | undefined {
    return this.results.get(key);
  }

  add(key: string, result: Result): Result {
    this.results.set(key, result);
    appendFileSync(this.path, `${JSON.stringify([key, result])}\n`);
    return result;
  }
}
