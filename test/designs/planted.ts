// Builds a design with a bug.

import { edited } from '../../tools/designs/edited.ts';
import type { Answerer } from '../../tools/designs/raft/index.ts';
import type { DesignBug } from './bugs.ts';

export { type Edit, edited } from '../../tools/designs/edited.ts';

export function planted({
  design,
  edit,
}: Pick<DesignBug, 'design' | 'edit'>): Promise<() => Answerer> {
  return edited(design, [edit]);
}
