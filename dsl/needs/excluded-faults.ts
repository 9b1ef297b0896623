// Finds statements that inject a fault which the library's fault model excludes. Faults of links and options
// depend on what happens in the run, so the simulator detects those itself.

import { type ExcludableFault, type Implementation, isOutsideFaultModel } from '../../sim/index.ts';
import type { Action } from '../syntax/ast.ts';

const STATEMENTS_BY_FAULT: Partial<Record<ExcludableFault, RegExp>> = {
  'disk-faults':
    /^(disk(Completes|Errs.*|Fails|Full|Loses|Slow)|corrupt.*|wipe|apply.*|pauseApply|torn|disk\.latency)$/,
  'timing-faults': /^(clock.*|pause|tickNode|network\.latency)$/,
  crashes: /^(crash|shutDown|torn|restart|chaos|wipe)$/,
  clients: /^(client|keepBusy)/,
};

/** The excluded fault that a statement, or the statement after its colon, injects. Undefined if there is none. */
export function excludedFaultOf(
  action: Action,
  about: Implementation,
): ExcludableFault | undefined {
  if (about.model?.excludes === undefined) return undefined;
  if (about.server?.takesOnlyWriteErrors === true && isWriteError(action)) return undefined;
  const faults = Object.keys(STATEMENTS_BY_FAULT) as ExcludableFault[];
  return faults.find((fault) => isOutsideFaultModel(about, fault) && causesFault(action, fault));
}

/**
 * Like `excludedFaultOf`, for a line that a user wrote. Crashes of a whole server differ in two ways. An in-memory
 * server cannot restart, but its nodes may crash and stay down. And a crash before a sync counts as a disk
 * fault: the line expects a write to be lost, which takes a simulated power cut.
 */
export function excludedFaultOfUserLine(
  action: Action,
  about: Implementation,
): ExcludableFault | undefined {
  if ('statement' in action) return excludedFaultOfUserLine(action.statement.action, about);
  if (about.server === undefined || action.kind !== 'crash') return excludedFaultOf(action, about);
  if (action.how !== null && isOutsideFaultModel(about, 'disk-faults')) return 'disk-faults';
  const isFinal = about.server.inMemory && action.duration === null && !action.kept;
  return isFinal ? undefined : excludedFaultOf(action, about);
}

function isWriteError(action: Action): boolean {
  if ('statement' in action) return isWriteError(action.statement.action);
  return action.kind === 'diskErrs' && action.access === 'write';
}

/** Whether a statement, or the statement after its colon, causes `fault`. */
export function causesFault(action: Action, fault: ExcludableFault): boolean {
  if ('statement' in action) return causesFault(action.statement.action, fault);
  return STATEMENTS_BY_FAULT[fault]?.test(faultLookupName(action)) === true;
}

/**
 * The name to match against `STATEMENTS_BY_FAULT`: the statement's kind, except for torn writes,
 * and for latency settings, which include bandwidths.
 */
function faultLookupName(action: Action): string {
  if (action.kind === 'crash' && (action.kept || action.how === 'with torn tail')) return 'torn';
  if (action.kind !== 'set') return action.kind;
  const { selector, names } = action.target;
  const owner = selector?.kind === 'word' ? selector.text : '';
  const isSpeed = /^(latency|bandwidth)$/i.test(names[0]?.text ?? '');
  return isSpeed ? `${owner.toLowerCase()}.latency` : 'set';
}
