// Every statement of the language. Each export name is the `kind` of a public `Action`, so it must not
// change.

export { add } from './add.ts';
export { aim } from './aim.ts';
export { applyLags, applyNext, pauseApply, resumeApply } from './apply.ts';
export { atEvent } from './at-event.ts';
export { after, atTick, every } from './at-tick.ts';
export { attach } from './attach.ts';
export { call } from './call.ts';
export { callOperation } from './call-operation.ts';
export { calm } from './calm.ts';
export { campaign } from './campaign.ts';
export { chaos } from './chaos.ts';
export { check, checkAlone } from './check.ts';
export { client } from './client.ts';
export { clientAppends } from './client-appends.ts';
export { clientCas } from './client-cas.ts';
export { clientDeletes } from './client-deletes.ts';
export { clientReads } from './client-reads.ts';
export { clientRetries } from './client-retries.ts';
export { clientSends } from './client-sends.ts';
export { clientWrites } from './client-writes.ts';
export { clockRuns, clockStops } from './clock.ts';
export { clog } from './clog.ts';
export { cluster } from './cluster.ts';
export { compact } from './compact.ts';
export { corruptEntry, corruptRecord } from './corrupt.ts';
export { crash } from './crash.ts';
export { cut } from './cut.ts';
export { define } from './define.ts';
export { delay } from './delay.ts';
export { delayKind } from './delay-kind.ts';
export { deliver } from './deliver.ts';
export { demote } from './demote.ts';
export {
  diskCompletes,
  diskErrs,
  diskErrsOnSnapshot,
  diskErrsOnWrites,
  diskFails,
  diskFull,
  diskLoses,
  diskSlow,
  diskWorks,
} from './disk.ts';
export { drop } from './drop.ts';
export { dropIt } from './drop-it.ts';
export { dropPending } from './drop-pending.ts';
export { duplicate } from './duplicate.ts';
export { edition } from './edition.ts';
export { elect } from './elect.ts';
export { eventually } from './eventually.ts';
export { allowError, expectError } from './expect-error.ts';
export { failNext } from './fail-next.ts';
export { failOn } from './fail-on.ts';
export { expectViolation } from './expect-violation.ts';
export { forEach as for } from './for.ts';
export { forgetLeader } from './forget-leader.ts';
export { heal, healLink } from './heal.ts';
export { hold } from './hold.ts';
export { isolate } from './isolate.ts';
export { keepBusy } from './keep-busy.ts';
export { leaveJoint } from './leave-joint.ts';
export { let } from './let.ts';
export { lose } from './lose.ts';
export { mark } from './mark.ts';
export { needs } from './needs.ts';
export { delayNext, duplicateNext } from './next-message.ts';
export { noConvergence } from './no-convergence.ts';
export { noHostHelp } from './no-host-help.ts';
export { partition } from './partition.ts';
export { pause } from './pause.ts';
export { pauseGoroutines } from './pause-goroutines.ts';
export { plan } from './plan.ts';
export { promote } from './promote.ts';
export { reconfigure } from './reconfigure.ts';
export { recover } from './recover.ts';
export { release } from './release.ts';
export { remove } from './remove.ts';
export { reorder } from './reorder.ts';
export { repeat } from './repeat.ts';
export { replace } from './replace.ts';
export { replay } from './replay.ts';
export { reportUnreachable } from './report.ts';
export { reseed } from './reseed.ts';
export { restart } from './restart.ts';
export { resume } from './resume.ts';
export { retryReads } from './retry-reads.ts';
export { runRandom } from './run-random.ts';
export { explore } from './explore.ts';
export { seed } from './seed.ts';
export { set } from './set.ts';
export { setting } from './setting.ts';
export { settle } from './settle.ts';
export { show } from './show.ts';
export { shutDown } from './shut-down.ts';
export { shuffle } from './shuffle.ts';
export { snapshot } from './snapshot.ts';
export { source } from './source.ts';
export { stage } from './stage.ts';
export { stepDown } from './step-down.ts';
export { test } from './test.ts';
export { tick, tickNode, tickTo, tickUntil } from './tick.ts';
export { nominate, timeOut } from './time-out.ts';
export { transfer } from './transfer.ts';
export { use } from './use.ts';
export { waive } from './waive.ts';
export { always, never } from './watches.ts';
export { when, whenever } from './when.ts';
export { wipe } from './wipe.ts';
