// A user who reads reports and tries each of their claims, with files and the command line alone.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommandLine } from '../../../apps/cli/program.ts';
import type { CommandOutput } from '../../../apps/system/common/host.ts';
import { claimsIn, type Tested } from './claims.ts';

export interface Tried {
  readonly kind: string;
  readonly sentence: string;
  readonly scenario: string;
  readonly isTrue: boolean;
}

/** The report of a failure, and the text of its scenario. */
type Reported = readonly [report: string, scenario: string];

export class User {
  /** The failures whose reports were read. */
  failures = 0;
  readonly tried: Tried[] = [];
  private readonly folder: string;
  private files = 0;

  constructor(folder: string) {
    this.folder = folder;
  }

  /** Runs scenarios with options such as `--adapter`, and tries the claims of each failure. */
  async run(scenarios: readonly string[], options: readonly string[] = []): Promise<void> {
    const reported: Reported[] = [];
    for (const scenario of scenarios) {
      const out = await this.type(['run', this.save(scenario), ...options]);
      reported.push(...reportsIn(out).map((report): Reported => [report, scenario]));
    }
    await this.tryAll(reported, options);
  }

  /** The same for the bugs of a fuzz session. `words` are for `fuzz` alone. */
  async fuzz(words: readonly string[], options: readonly string[]): Promise<void> {
    const saved = `saved-${this.files++}`;
    const out = await this.type(['fuzz', '--jobs', '1', '--out', saved, ...words, ...options]);
    const reported = reportsIn(out).flatMap((report): Reported[] => {
      const file = /^ {2}view +\S+ view (\S+\.raft)/m.exec(report)?.[1];
      return file === undefined ? [] : [[report, readFileSync(join(this.folder, file), 'utf8')]];
    });
    await this.tryAll(reported, options);
  }

  /** What becomes of each scenario, without a search. Undefined for one with an error. */
  async results(
    scenarios: readonly string[],
    options: readonly string[],
  ): Promise<readonly ((Tested & { readonly ticks: number }) | undefined)[]> {
    if (scenarios.length === 0) return [];
    const files = scenarios.map((scenario) => this.save(scenario));
    const out = await this.type(['run', ...files, '--json', '--no-cause', ...options]);
    const objects = out
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as Tested & { type: string; file: string; ticks: number });
    return files.map((name) => objects.find(({ type, file }) => type === 'test' && file === name));
  }

  private async tryAll(reported: readonly Reported[], options: readonly string[]): Promise<void> {
    this.failures += reported.length;
    const claims = reported.flatMap(([report, scenario]) =>
      claimsIn(report, scenario).map((claim) => ({ ...claim, scenario })),
    );
    const resultsOf = async (texts: readonly string[], words: readonly string[]) => {
      const distinct = [...new Set(texts)];
      const results = await this.results(distinct, words);
      return new Map(distinct.map((text, at) => [text, results[at]]));
    };
    const textsOf = (onBuiltIn: boolean): string[] =>
      claims.flatMap((claim) => ((claim.onBuiltIn ?? false) === onBuiltIn && claim.text) || []);
    const own = await resultsOf([...claims.map((c) => c.scenario), ...textsOf(false)], options);
    const builtIn = await resultsOf(textsOf(true), []);
    for (const { kind, sentence, scenario, text = '', onBuiltIn, holds } of claims) {
      const now = (onBuiltIn === true ? builtIn : own).get(text);
      const before = own.get(scenario);
      const isTrue = now !== undefined && before !== undefined && holds(now, before);
      this.tried.push({ kind, sentence, scenario, isTrue });
    }
  }

  private save(scenario: string): string {
    const file = `${this.files++}.raft`;
    writeFileSync(join(this.folder, file), scenario);
    return file;
  }

  private async type(words: readonly string[]): Promise<string> {
    let text = '';
    const output = (write: CommandOutput['write']): CommandOutput => {
      return { write, ready: () => Promise.resolve(), terminal: false, columns: 100, colours: 0 };
    };
    await runCommandLine(words, {
      folder: this.folder,
      out: output((more) => void (text += more)),
      err: output(() => undefined),
      interrupted: new AbortController().signal,
      now: () => 0,
      readInput: () => Promise.resolve({ ok: true, text: '' }),
    });
    return text;
  }
}

/** A common cause also starts with `✗`, but has no command that views it. */
function reportsIn(out: string): string[] {
  return out.split(/^(?=✗ )/m).filter((part) => /^✗ [^]*^ {2}view /m.test(part));
}
