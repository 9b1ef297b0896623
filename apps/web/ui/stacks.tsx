// Where in its own code the library broke the rule.

import { type ShownStack, stackLines } from '../../../sim/view/index.ts';

export function Stacks({ stacks }: { stacks: readonly ShownStack[] }) {
  if (stacks.length === 0) return null;
  return (
    <details class="stacks" open>
      <summary>In the library’s code</summary>
      <pre>{stacks.map((stack) => stackLines(stack).join('\n  ')).join('\n')}</pre>
    </details>
  );
}
