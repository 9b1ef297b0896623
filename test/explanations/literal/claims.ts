// Reads what a printed report claims about changed tests, and turns each claim into what a user would do to try it.
// It knows only the text of the report and of the scenario.

/** What `run --json` says about a test. */
export interface Tested {
  readonly verdict: string;
  readonly failure?: {
    readonly line: number;
    readonly message?: string;
    readonly refusal?: string;
    readonly finding?: { readonly property: string; readonly rule: string };
  };
}

export interface Claim {
  readonly kind: string;
  readonly sentence: string;
  /** The scenario to run. Undefined if the sentence cannot be carried out, which makes it false. */
  readonly text?: string | undefined;
  /** Whether to leave out `--adapter` or `--bug`. */
  readonly onBuiltIn?: boolean;
  readonly holds: (now: Tested, before: Tested) => boolean;
}

const passes = ({ verdict }: Tested): boolean => verdict === 'passed';
const ruleOf = ({ failure }: Tested): string =>
  [failure?.finding?.property, failure?.finding?.rule].join('/');
const isAlike = (now: Tested, before: Tested): boolean =>
  now.failure !== undefined && ruleOf(now) === ruleOf(before);

/** The claims in the report of one failure, from its `✗` on. */
export function claimsIn(report: string, scenario: string): Claim[] {
  const [title] = report.split('\n');
  const lines = scenario.split('\n');
  const fact = (label: string): string[] =>
    new RegExp(`^  ${label} +(.*(?:\\n {14}.*)*)`, 'm').exec(report)?.slice(1).map(unwrapped) ?? [];
  const failed = Number(/:(\d+)/.exec(fact('where').join())?.[1]);
  const marked = [...report.matchAll(/^ +(?:line )?(\d+) .*← cause$/gm)];
  return [
    ...title
      .split(' · ')
      .slice(1)
      .flatMap((tag) => tagClaims(tag, lines)),
    ...fact('compare').flatMap((text) => tagClaims(text.replace(/: .*/, ''), lines)),
    ...[...report.matchAll(/^ +option +(.*?) +← cause$/gm)].flatMap(([, option]) =>
      tagClaims(`only with \`${option}\``, lines),
    ),
    ...['tried', 'also', 'chance'].flatMap(fact).flatMap((text) => triedClaims(text, lines)),
    ...fact('hint').map((sentence): Claim => {
      const wait = /write `(.*)`$/.exec(sentence)?.[1];
      const text = wait && lines.with(failed - 1, wait).join('\n');
      const holds = (now: Tested): boolean => passes(now) || (now.failure?.line ?? 0) > failed;
      return { kind: 'passes with a wait', sentence, text, holds };
    }),
    ...marked.map(([sentence, line]) => {
      const text = edited(lines, [Number(line)], []);
      return { kind: 'passes without lines', sentence, text, holds: passes };
    }),
  ];
}

function unwrapped(text: string): string {
  return text.replace(/\n +/g, ' ');
}

function tagClaims(sentence: string, lines: readonly string[]): Claim[] {
  if (sentence.startsWith('only with ')) {
    return sentence
      .slice('only with `'.length, -1)
      .split(', ')
      .map((option) => edited(lines, [], [option]))
      .map((text) => ({ kind: 'needs an option', sentence, text, holds: passes }));
  }
  const does = /the built-in Raft (.*)/.exec(sentence)?.[1];
  if (does === undefined) return [];
  const [, line, refusal] = /line (\d+)(?: \((.*?)\))?/.exec(does) ?? [];
  const rule = /^fails in another way \((.*)\)/.exec(does)?.[1];
  const holds = (now: Tested, before: Tested): boolean => {
    const { failure } = now;
    if (does.startsWith('passes')) return passes(now);
    if (does === 'cannot run this test')
      return failure?.message?.includes('cannot run the test') === true;
    if (does === 'breaks the same rule') return isAlike(now, before);
    if (does === 'fails at the same line') return failure?.line === before.failure?.line;
    if (rule !== undefined) return failure?.finding?.rule === rule && !isAlike(now, before);
    return failure?.line === Number(line) && failure.refusal === refusal;
  };
  const kind = `the built-in Raft ${does.split(' ', 1).join()}`;
  return [{ kind, sentence, text: lines.join('\n'), onBuiltIn: true, holds }];
}

function triedClaims(sentence: string, lines: readonly string[]): Claim[] {
  // The hint has the line to write.
  if (/^line \d+ comes true/.test(sentence)) return [];
  const seed = /other seeds, such as `(seed \d+)`$/.exec(sentence)?.[1];
  if (seed !== undefined) {
    const text = [seed, ...lines.filter((line) => !line.startsWith('seed '))].join('\n');
    return [{ kind: 'passes with another seed', sentence, text, holds: passes }];
  }
  if (sentence.startsWith('the test fails in the same way without its faults')) {
    const text = edited(lines, numbersIn(sentence), []);
    return [{ kind: 'fails without faults', sentence, text, holds: isAlike }];
  }
  if (!sentence.startsWith('the test passes without '))
    return [{ kind: 'not understood', sentence, holds: () => false }];
  return sentence.split(', or without ').map((edit) => {
    const options = [...edit.matchAll(/the option `(.*?)`/g)].map(([, option]) => option);
    const quotes = [...edit.matchAll(/`([^`]*)` \(line (\d+)\)/g)];
    const isQuoted = quotes.every(([, quote, line]) => lines[Number(line) - 1].includes(quote));
    const text = isQuoted ? edited(lines, numbersIn(edit), options) : undefined;
    return { kind: 'passes without lines', sentence: edit, text, holds: passes };
  });
}

function numbersIn(sentence: string): number[] {
  const lists = sentence.replace(/`.*?`/g, '').match(/lines? \d+(?:(?:, | and )\d+)*/g) ?? [];
  return (lists.join().match(/\d+/g) ?? []).map(Number);
}

/** Undefined if `cluster of` does not have one of the options. */
function edited(
  lines: readonly string[],
  gone: readonly number[],
  options: readonly string[],
): string | undefined {
  const rest = lines.filter((_, at) => !gone.includes(at + 1));
  if (options.length === 0) return rest.join('\n');
  const at = rest.findIndex((line) => line.startsWith('cluster of'));
  const [, size, list = ''] = /^(cluster of \S+)(?: with ([^#]*))?/.exec(rest[at]) ?? [];
  const all = list.split(',').map((option) => option.trim());
  if (!options.every((option) => all.includes(option))) return undefined;
  const kept = all.filter((option) => !options.includes(option));
  return rest.with(at, kept.length === 0 ? size : `${size} with ${kept.join(', ')}`).join('\n');
}
