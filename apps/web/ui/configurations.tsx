// The configurations of the nodes, in runs that change them.

import { computed } from '@preact/signals';
import { type ConfigurationGroup, configurationGroups } from '../model/configurations.ts';
import { nodes } from '../state/time.ts';
import { timeline } from '../state/versions.ts';

/** The lines below the ring. Their room is always kept, so that the ring does not move. */
const LINES = 3;

export const changesMembers = computed(() =>
  timeline.value.entries.some(({ isConfiguration }) => isConfiguration),
);

const groups = computed(() => configurationGroups(timeline.value, nodes.value));

function Line({ ids, members, entries }: ConfigurationGroup) {
  return (
    <p>
      <b>n{ids.join(' n')}</b> {members}
      {entries !== '' && ` · ${entries}`}
    </p>
  );
}

/** Below the ring. */
export function Configurations() {
  if (!changesMembers.value) return null;
  const all = groups.value;
  const shown = all.length > LINES ? all.slice(0, LINES - 1) : all;
  return (
    <div class="configurations">
      {shown.map(Line)}
      {shown.length < all.length && <p>“State” has {all.length - shown.length} older ones</p>}
    </div>
  );
}

/** In the panel "State". */
export function AllConfigurations() {
  return changesMembers.value ? (
    <>
      <h2>Configurations</h2>
      {groups.value.map(Line)}
    </>
  ) : null;
}
