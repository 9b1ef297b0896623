// The faults that a statement names and that a library's model can exclude. Those of links and options depend on what
// happens in the run, so the simulator notes them itself.

import { type ExcludableFault, type Implementation, isOutside } from '../../../sim/index.ts';
import type { Action } from '../../syntax/ast.ts';

const CAUSED_BY: Partial<Record<ExcludableFault, RegExp>> = {
  'disk-faults':
    /^(disk(Completes|Errs.*|Fails|Full|Loses|Slow)|corrupt.*|wipe|apply.*|pauseApply|torn|disk\.latency)$/,
  'timing-faults': /^(clock.*|pause|tickNode|network\.latency)$/,
  crashes: /^(crash|shutDown|torn|restart|chaos|wipe)$/,
  clients: /^(client|keepBusy)/,
};

/** How a statement, or the one after its colon, leaves the model of an implementation. Undefined if it does not. */
export function departureOf(action: Action, about: Implementation): ExcludableFault | undefined {
  if (about.model?.excludes === undefined) return undefined;
  const faults = Object.keys(CAUSED_BY) as ExcludableFault[];
  return faults.find((fault) => isOutside(about, fault) && causes(action, fault));
}

/**
 * `departureOf` for a line that a user has written. A server without files cannot restart, but a node may crash and
 * stay down. And without power cuts, a crash before a sync loses no write, although such a line expects that.
 */
export function writtenDepartureOf(
  action: Action,
  about: Implementation,
): ExcludableFault | undefined {
  if ('statement' in action) return writtenDepartureOf(action.statement.action, about);
  if (about.server === undefined || action.kind !== 'crash') return departureOf(action, about);
  if (action.how !== null && isOutside(about, 'disk-faults')) return 'disk-faults';
  const isFinal = about.server.inMemory && action.duration === null && !action.kept;
  return isFinal ? undefined : departureOf(action, about);
}

/** Whether a statement, or the statement after its colon, causes `fault`. */
export function causes(action: Action, fault: ExcludableFault): boolean {
  if ('statement' in action) return causes(action.statement.action, fault);
  return CAUSED_BY[fault]?.test(nameOf(action)) === true;
}

/** The kind of a statement, unless that does not tell what it does. */
function nameOf(action: Action): string {
  if (action.kind === 'crash' && (action.kept || action.how === 'with torn tail')) return 'torn';
  if (action.kind !== 'set') return action.kind;
  const { selector, names } = action.target;
  const owner = selector?.kind === 'word' ? selector.text : '';
  return names[0]?.text.toLowerCase() === 'latency' ? `${owner.toLowerCase()}.latency` : 'set';
}
