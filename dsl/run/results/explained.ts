// The reasons of a problem, as a failure keeps them: as sentences, and as data.

import { reasonText, subjectsOf, told, whyStalled, type World } from '../../../sim/index.ts';
import type { Failure, Problem } from './result.ts';

export function explained(
  problem: Problem,
  hints: readonly string[],
  world: World,
): Pick<Failure, 'why' | 'reasons' | 'about' | 'symptom' | 'unexpected'> {
  const { symptom, unexpected, node = -1 } = problem;
  const given = problem.why ?? (problem.isOfCluster === true ? whyStalled(world) : []);
  const signs = world.nodes.flatMap(({ adapterSign }) => adapterSign ?? []).slice(0, 1);
  const found = [...signs, ...(typeof given === 'function' ? given() : given), ...hints];
  // The same fact about several nodes can give the same sentence.
  const texts = found.map((each) => (typeof each === 'string' ? each : reasonText(each)));
  const all = found.filter((_, at) => texts.indexOf(texts[at]) === at);
  const about = problem.about ?? subjectsOf(all.find((each) => typeof each !== 'string') ?? []);
  return {
    why: [...new Set(texts)],
    reasons: all.map((each) =>
      typeof each === 'string' ? [{ code: 'remark', nodes: [], text: each }] : each.map(told),
    ),
    about: {
      ...about,
      nodes: [...new Set([node, ...(about.nodes ?? [])])].filter((id) => id >= 0),
    },
    ...(symptom === undefined ? {} : { symptom }),
    ...(unexpected === undefined ? {} : { unexpected }),
  };
}
