// Finds statements that inject a fault which the library's fault model excludes. Faults of links and options
// depend on what happens in the run, so the simulator detects those itself.

import { type ExcludableFault, type Implementation, isOutsideFaultModel } from '../../sim/index.ts';
import { statementKinds } from '../kinds/kinds.ts';
import type { Action } from '../syntax/ast.ts';

/** In the order in which a report prefers them. */
const STATEMENT_FAULTS = ['disk-faults', 'timing-faults', 'crashes', 'clients'] as const;

/** The excluded fault that a statement, or the statement after its colon, injects. Undefined if there is none. */
export function excludedFaultOf(
  action: Action,
  about: Implementation,
): ExcludableFault | undefined {
  if (about.model?.excludes === undefined) return undefined;
  if (about.server?.takesOnlyWriteErrors === true && isWriteError(action)) return undefined;
  return STATEMENT_FAULTS.find(
    (fault) => isOutsideFaultModel(about, fault) && causesFault(action, fault),
  );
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
  return faultsOf(action).includes(fault);
}

/** What a statement `injects`. For torn writes, latencies and bandwidths, that depends on its words. */
function faultsOf(action: Action): readonly ExcludableFault[] {
  if (action.kind === 'crash' && (action.kept || action.how === 'with torn tail'))
    return ['disk-faults', 'crashes'];
  if (action.kind !== 'set') return statementKinds.get(action.kind)?.injects ?? [];
  const { selector, names } = action.target;
  const owner = selector?.kind === 'word' ? selector.text.toLowerCase() : '';
  if (!/^(latency|bandwidth)$/i.test(names[0]?.text ?? '')) return [];
  return owner === 'disk' ? ['disk-faults'] : owner === 'network' ? ['timing-faults'] : [];
}
