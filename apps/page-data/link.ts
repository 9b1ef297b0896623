// Links. Everything is in the fragment, which a browser does not send to the host:
//
//   v=2.0.0&seed=7&test=1&at=120&bug=ID&embed=1&hash=3f9a1c&check=SUM&run=PACKED
//
// The packed scenario comes last, so a link that is cut off keeps its settings and its first lines.

import { hasLinkChecksum, mayDifferText, migratedLink } from '../../dsl/migrations/index.ts';
import { foldText, isNewerVersion } from '../../sim/index.ts';
import type { Scenario } from './carried.ts';
import { deflate, inflate } from './deflate.ts';

/** The most text in a link, with the files that it uses, before compression. */
const BYTES_MAX = 1_000_000;
/** Separates paths and texts. The language does not allow it in a file. */
const SEPARATOR = '\0';

/** How many digits of its run's hash a link carries. */
const HASH_DIGITS = 6;

/** The parameters that make sense without a packed scenario. */
const WITHOUT_RUN = ['scenario', 'story', 'bug', 'embed', 'at'];

const AGAIN = 'Copy the whole link again.';

/** What a link opens. */
export interface Link {
  readonly scenario?: Scenario | undefined;
  /** Instead of `scenario`: the path of one that ships, such as `scenarios/elections/split-vote.raft`. */
  readonly shipped?: string | undefined;
  /** The id of a story. */
  readonly story?: string | undefined;
  /** The moment, as the number of events that have happened. */
  readonly at?: number | undefined;
  /** The tick of the moment, if it is later than that of its last event. */
  readonly tick?: number | undefined;
  /** The id of a bug in the gallery. */
  readonly bug?: string | undefined;
  readonly embed?: boolean | undefined;
  /** The hash of the run, or its first digits. Absent if the link was made without a finished run. */
  readonly hash?: string | undefined;
}

/** What is wrong with a link. */
export interface LinkProblem {
  readonly kind: 'cut-off' | 'other-version' | 'newer' | 'huge' | 'foreign';
  readonly sentence: string;
}

/** As much of a link as is usable, and what is wrong with it. */
export interface DecodedLink {
  readonly link: Link;
  readonly problem: LinkProblem | null;
}

/** The fragment of a link, without `#`. Errors: throws a sentence for the user if the scenario is larger than 1 MB. */
export async function encodeLink(link: Link, version: string): Promise<string> {
  const { scenario, shipped, story, at, tick, bug, embed, hash } = link;
  const fields = {
    v: scenario === undefined && at === undefined ? undefined : version,
    story,
    scenario: shipped,
    seed: scenario?.seed === '1' ? undefined : scenario?.seed,
    test: scenario?.test === 0 ? undefined : scenario?.test,
    at,
    tick,
    bug,
    embed: embed === true ? 1 : undefined,
    hash: hash?.slice(0, HASH_DIGITS),
    check: scenario && checksumOf(link),
    run: scenario && (await packScenario(scenario)),
  };
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(fields)) {
    if (value !== undefined) query.set(name, String(value));
  }
  return query.toString().replaceAll('%2F', '/');
}

/** Covers the run's hash, and what decides the run besides the packed scenario, which has a checksum of its own. */
function checksumOf({ scenario, bug, hash = '' }: Link): string {
  const settings = JSON.stringify([scenario?.seed, scenario?.test, bug]);
  return (foldText(0, settings + hash.slice(0, HASH_DIGITS)) >>> 8).toString(36);
}

/** The sentence for a link whose run, with this hash, is not the one that the link was made of. */
export function otherRunSentence(link: Link, hash: string | undefined): string | undefined {
  if (link.hash === undefined || hash === undefined || hash.startsWith(link.hash)) return undefined;
  return `This is another run than the link’s, whose hash begins with ${link.hash}. Whitewater has changed since the link was made, so a pass shows no fix.`;
}

function packScenario({ file, text, used }: Scenario): Promise<string> {
  const parts = [file, text, ...used.flat()].map((part) => part.replaceAll(SEPARATOR, '\uFFFD'));
  const joined = parts.join(SEPARATOR);
  if (new Blob([joined]).size <= BYTES_MAX) return deflate([joined]);
  throw new Error('This scenario is larger than 1 MB, so it does not fit into a link.');
}

/** Reads a whole address, or only its fragment. `version` is that of the reader. Never throws. */
export async function decodeLink(address: string, version: string): Promise<DecodedLink> {
  const fragment = address.slice(address.indexOf('#') + 1);
  const query = new URLSearchParams(fragment);
  const word = (name: string): string | undefined => query.get(name) ?? undefined;
  const number = (name: string): number | undefined =>
    /^\d{1,15}$/.test(word(name) ?? '') ? Number(word(name)) : undefined;
  let link: Link = {
    shipped: word('scenario'),
    story: word('story'),
    at: number('at'),
    tick: number('tick'),
    bug: word('bug'),
    embed: query.has('embed'),
    hash: /^[\da-f]{6}$/.exec(word('hash') ?? '')?.[0],
  };
  const flawed = (kind: LinkProblem['kind'], sentence: string): DecodedLink => ({
    // The hash of a damaged link would blame Whitewater for the other run.
    link: { ...link, hash: undefined },
    problem: { kind, sentence },
  });
  const [packed, made] = [word('run'), word('v')];
  const isVersion = made !== undefined && /^\d+\.\d+\.\d[\w.+-]{0,25}$/.test(made);
  if (isVersion && isNewerVersion(made, version)) {
    const sentence = `This link needs Whitewater ${made} or newer, and this is ${version}. Upgrade to open it.`;
    return { link: {}, problem: { kind: 'newer', sentence } };
  }
  if (packed !== undefined || (made !== undefined && (link.shipped ?? link.story) === undefined)) {
    const { text: joined, status } = await inflate(packed ?? '', BYTES_MAX);
    if (status === 'huge') {
      return flawed('huge', 'The scenario in this link is larger than 1 MB, so it is not opened.');
    }
    const lines = status === 'complete' ? joined : joined.slice(0, joined.lastIndexOf('\n') + 1);
    const [file, ...texts] = lines.split(SEPARATOR);
    if (texts.length === 0) {
      return flawed(
        'cut-off',
        `This link is cut off or damaged, and its scenario is missing. ${AGAIN}`,
      );
    }
    const used: [string, string][] = [];
    for (let at = 2; at < texts.length; at += 2) used.push([texts[at - 1], texts[at]]);
    const [test, seed] = [number('test') ?? 0, word('seed') ?? '1'];
    link = { ...link, scenario: { file, text: texts[0], used, test, seed } };
    if (status === 'damaged') {
      return flawed(
        'cut-off',
        `This link is cut off or damaged, so lines may be missing or wrong. ${AGAIN}`,
      );
    }
  } else if (fragment !== '' && !WITHOUT_RUN.some((name) => query.has(name))) {
    return flawed('foreign', `This link does not contain a scenario. ${AGAIN}`);
  }
  const isChecked = query.has('check') || (isVersion && hasLinkChecksum(made));
  if (link.scenario !== undefined && isChecked && word('check') !== checksumOf(link)) {
    return flawed(
      'cut-off',
      `This link was changed or damaged, so its seed, test or bug may differ. ${AGAIN}`,
    );
  }
  if (made === undefined || made === version) return { link, problem: null };
  if (!isVersion) return flawed('cut-off', `This link has a damaged version. ${AGAIN}`);
  if (link.scenario !== undefined) {
    const { text, why } = migratedLink(link.scenario.text, made);
    link = { ...link, scenario: { ...link.scenario, text } };
    // A hash tells exactly, once the run has been made.
    if (why === undefined || link.hash !== undefined) return { link, problem: null };
    return flawed(
      'other-version',
      `This link is from Whitewater ${made}, and ${mayDifferText('the one that it showed', why)}.`,
    );
  }
  // A scenario that ships may have been rewritten.
  return flawed(
    'other-version',
    `This link is from version ${made} of Whitewater, and this is ${version}, so the run may differ.`,
  );
}

/** A fragment with another moment. Everything else stays as it is, even if it is damaged. */
export function withMoment(fragment: string, { at, tick }: Link): string {
  const parts = fragment.split('&').filter((part) => part !== '' && !/^(at|tick)=/.test(part));
  const moment = Object.entries({ at, tick }).flatMap(([name, value]) =>
    value === undefined ? [] : `${name}=${value}`,
  );
  const packed = parts.findIndex((part) => part.startsWith('run='));
  return parts.toSpliced(packed < 0 ? parts.length : packed, 0, ...moment).join('&');
}

/** An address, or the command that opens a fragment if `homepage` is empty. `fragment` is from `encodeLink`. */
export function shareText(homepage: string, fragment: string): string {
  return homepage === '' ? `whitewater play "#${fragment}"` : addressOf(homepage, fragment);
}

/** The HTML that embeds the playground at `address`. `fragment` is from `encodeLink`, with `embed`. */
export function embedCode(address: string, fragment: string): string {
  const source = addressOf(address, fragment).replaceAll('&', '&amp;').replaceAll('"', '&quot;');
  return (
    `<iframe src="${source}" title="A Raft cluster in Whitewater" width="800" height="580" ` +
    'style="max-width: 100%; border: 0" sandbox="allow-scripts allow-popups allow-downloads" ' +
    'allow="clipboard-write *" loading="lazy"></iframe>'
  );
}

function addressOf(page: string, fragment: string): string {
  return `${page.split('#')[0]}#${fragment}`;
}
