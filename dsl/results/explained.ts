// Collects the explanations of a problem for its `Failure`, both as sentences and as data.

import {
  sanitizedLine,
  lastRefusalIn,
  type PropertyId,
  reasonText,
  subjectsOf,
  renderClause,
  whyStalled,
  type CheckedWorld,
} from '../../sim/index.ts';
import type { Failure, Problem, UnnamedFile } from './result.ts';

export function explanationOf(
  problem: Problem,
  hints: readonly string[],
  world: CheckedWorld,
  property?: PropertyId,
): Pick<Failure, 'why' | 'reasons' | 'about' | 'symptom' | 'unexpected' | 'unnamedFile'> {
  const { symptom, unexpected, node = -1 } = problem;
  const given = problem.why ?? (problem.isOfCluster === true ? whyStalled(world) : []);
  const signs = world.nodes.flatMap(({ diagnostics }) => diagnostics.adapterSign ?? []).slice(0, 1);
  const reasons = typeof given === 'function' ? given() : given;
  // A rejected request can explain a lack of progress, but never a safety violation.
  const isOfProgress = property === undefined || property === 'convergence';
  const unnamedFile = unnamedFileOf(world, property);
  const found = [
    ...signs,
    ...missingFsyncHints(world, property, unnamedFile),
    ...(isOfProgress ? withLastRejection(reasons, world) : reasons),
    ...hints,
  ];
  // The same fact about several nodes can give the same sentence.
  const texts = found.map((each) => (typeof each === 'string' ? each : reasonText(each)));
  const all = found.filter((_, at) => texts.indexOf(texts[at]) === at);
  const about = problem.about ?? subjectsOf(all.find((each) => typeof each !== 'string') ?? []);
  return {
    why: [...new Set(texts)],
    reasons: all.map((each) =>
      typeof each === 'string'
        ? [{ code: 'remark', nodes: [], text: each }]
        : each.map(renderClause),
    ),
    about: {
      ...about,
      nodes: [...new Set([node, ...(about.nodes ?? [])])].filter((id) => id >= 0),
    },
    ...(symptom === undefined ? {} : { symptom }),
    ...(unexpected === undefined ? {} : { unexpected }),
    ...(unnamedFile && { unnamedFile }),
  };
}

/** Any failure can follow a crash that has lost a file. Before a crash, only a rule about durability sees the loss. */
function unnamedFileOf(
  { nodes }: CheckedWorld,
  property: PropertyId | undefined,
): UnnamedFile | undefined {
  return nodes
    .map(({ name, diagnostics }) => {
      const present = isOfDurability(property) ? diagnostics.unnamedFile : '';
      return { node: name, path: present || diagnostics.unnamedFileAtCrash };
    })
    .find(({ path }) => path !== '');
}

function isOfDurability(property: PropertyId | undefined): boolean {
  return property === 'durable-promises' || property === 'commit-durability';
}

export function unnamedFileText({ node, path }: UnnamedFile): string {
  return `${node} has synced ${sanitizedLine(path, 100)}, but not its folder`;
}

/** The search for the cause replaces this hint with the result of a rerun. */
export function unnamedFileHint(file: UnnamedFile): string {
  return `${unnamedFileText(file)}, so by POSIX a power cut may lose the file; the search for the cause tries whether that is why the test fails`;
}

function missingFsyncHints(
  { raft: { about }, nodes }: CheckedWorld,
  property: PropertyId | undefined,
  unnamedFile: UnnamedFile | undefined,
): string[] {
  if (about.server === undefined || about.unseenSyncs !== undefined) return [];
  if (!isOfDurability(property)) return [];
  if (unnamedFile !== undefined) return [unnamedFileHint(unnamedFile)];
  if (nodes.some(({ disk }) => disk.term > 0 || disk.pending.length > 0)) return [];
  return [
    'no node would recover a term after a power cut: a file needs `fsync`, and a new or renamed file also needs a sync of its folder',
  ];
}

/**
 * Adds the last rejection of a client to the reasons: first if a leader sent it, and otherwise last, because
 * followers reject requests routinely.
 */
function withLastRejection<Reason>(
  reasons: readonly Reason[],
  world: CheckedWorld,
): readonly (Reason | string)[] {
  const refusal = lastRefusalIn(world);
  if (refusal === undefined) return reasons;
  const { id, asLeader, tick, words } = refusal;
  const text = `n${id} last refused a client in tick ${tick}${asLeader ? ', as the leader' : ''}: ${sanitizedLine(words, 300)}`;
  return asLeader ? [text, ...reasons] : [...reasons, text];
}
