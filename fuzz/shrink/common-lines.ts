// Lines that a person would write in a scenario. The shrinker tries these lines in the place of others.

import { type ScenarioLine, parseValidLines, initialNodeCount } from '../scenario/index.ts';
import type { ShrinkDraft } from './draft.ts';

/** Templates of lines, in which N and M stand for two different nodes. */
const COMMON_LINE_TEMPLATES = `
delay 5
delay 15
settle
tick
tick 2
tick 5
tick 10
tick 20
tick 40
heal
client foo
client 1 writes x = 1
client 2 reads x
client 1 retries
release
hold append-request
hold append-response
duplicate 100%
drop all append-response
drop all append-request
campaign N
campaign N by force
crash N
restart N
isolate N
drop all append-request to N
drop all vote-request to N
step down N
drop all append-response from N
drop next append-request to N
disk N slow 5
disk N fails next sync
crash N before next sync
compact N to 1
compact N to 2
snapshot N
remove N
wipe N
add N
transfer leadership to N
client 1 writes x = 1 to N
client 2 reads x from N
delay 15 on N -> M
cut N -> M
hold append-request from N to M
hold append-response from N to M
drop all append-request from N to M
drop next append-request from N to M`;

/** The templates are filled in only for this many nodes. */
const NODES_MAX = 5;

/** All common lines for the nodes of a draft, and one that adds another node. */
export function commonLines(draft: ShrinkDraft): readonly ScenarioLine[] {
  const count = Math.min(NODES_MAX, initialNodeCount(draft));
  const nodes = Array.from({ length: count }, (_, node) => String(node));
  const texts = COMMON_LINE_TEMPLATES.trim()
    .split('\n')
    .flatMap((text) => {
      if (!text.includes('N')) return [text];
      if (!text.includes('M')) return nodes.map((node) => text.replace('N', node));
      return nodes.flatMap((from) =>
        nodes.filter((to) => to !== from).map((to) => text.replace('N', from).replace('M', to)),
      );
    });
  return parseValidLines(draft, [...texts, `add ${count}`]);
}
