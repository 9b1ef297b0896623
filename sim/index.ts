// The deterministic world: ticks, network, disks, clocks, clients, faults, trace and checkers.
// Build a `World`, advance it with `tick` and `settle`, change it with `faults` and `submit`, and look
// at its `violations`. `Convergence` checks whether it recovers, `checkIsolatedQuorum` whether some
// nodes recover without the others, and `explainStall` says what blocks it.

export { Before } from './node/before.ts';
export { cellsOf } from './common/text/display-width.ts';
export {
  evidenceOf,
  failOnProblem,
  findRule,
  levelOf,
  needsOf,
  reportsNeededBy,
  type RuleCode,
  RULES,
  waiverProblem,
  reasonRuleIsOff,
} from './checks/catalogue.ts';
export {
  canReport,
  isServer,
  EXCLUDABLE_FAULTS,
  type ExcludableFault,
  type FaultModel,
  isOutsideFaultModel,
  isReported,
  addableReports,
  readsThroughLog,
  type AdapterReport,
  reportRequiredFor,
  ADAPTER_REPORTS,
  omitsSomeReport,
  UNREPORTED_TERM,
  withReport,
} from './common/declared/model.ts';
export {
  EVIDENCE_KINDS,
  type EvidenceKind,
  isFailingEvidence,
  type RuleWaiver,
  type RuleWarning,
  type Strictness,
} from './common/findings/strictness.ts';
export {
  blamedFrames,
  namelessFrames,
  type NodeStack,
  type Panic,
  type ReportedAt,
  STACK_OCCASIONS,
  ownFramesFirst,
  topFrames,
} from './common/findings/stack.ts';
export { type RuleCounts, type RuleCoverage, ruleCoverage, rulesOff } from './checks/coverage.ts';
export { type ExemptionId, EXEMPTIONS } from './checks/catalogue.ts';
export { WAIVERS } from './checks/waivers.ts';
export { copyOfStates, type RuleStates } from './checks/rule-book.ts';
export { SafetyChecker } from './checks/facts/checker.ts';
export {
  AMBIGUOUS_CAUSE_DETAIL,
  findingNameWithDetails,
  type Finding,
  findingName,
  findingOf,
  type FindingPattern,
  findingsOf,
  isPanic,
  type Level,
  ruleName,
  type Tolerated,
} from './common/findings/finding.ts';
export { crashFacts } from './common/findings/panic-message.ts';
export type { Subjects, Violation } from './common/findings/violation.ts';
export { Chaos, chaosOf } from './faults/chaos.ts';
export { checkClientHistory } from './checks/facts/clients/client-history.ts';
export { clientOf, retryLast, submit } from './clients/simulated-clients.ts';
export {
  type Command,
  commandAsk,
  commandText,
  decodeCommand,
  encodeCommand,
  isReadCommand,
  readCommand,
} from './common/command.ts';
export { Convergence } from './liveness/convergence.ts';
export { keepClientsBusy } from './liveness/steady-load.ts';
export { isAdapterHint } from './liveness/stall-report.ts';
export { Coverage, type CoverageData, type Receiver, RECEIVERS } from './coverage/coverage.ts';
export { FAMILIES, type Situation, type SituationId, SITUATIONS } from './coverage/catalogue.ts';
export {
  answerText,
  askText,
  refusedText,
  configurationText,
  errorNameIn,
} from './common/text/describe-requests.ts';
export {
  entriesText,
  isLibraryPacket,
  isHeartbeat,
  isOpaque,
  kindText,
  packetBody,
  packetDetails,
  packetText,
} from './trace/describe.ts';
export { explainStall, newestConfiguration, obstacleOf, clientReasons } from './explain/explain.ts';
export type { Topic } from './explain/facts.ts';
export * from './explain/index.ts';
export { fateTextsOf, MESSAGE_FATE_TEXTS, type MessageFate } from './trace/fates.ts';
export { faultVerb, findEvent } from './trace/find-event.ts';
export { sanitizedLine, LINES_LEFT_OUT } from './trace/library-text.ts';
export { sentenceOf, grammaticalSubjectOf } from './trace/sentence.ts';
export { Disk } from './node/disk.ts';
export {
  clientEndpoint,
  FIRST_OPERATOR_CLIENT,
  clientName,
  clientNumber,
  type Endpoint,
  endpointName,
  endpointNamed,
  endpointNames,
  isClient,
  isProbe,
  FUTURE_NODES,
  probeRequestOf,
  NODES_MAX,
  positionName,
  requestName,
  requestNamed,
  WORLD,
} from './common/endpoint.ts';
export {
  eventLines,
  eventNumber,
  eventPlace,
  eventText,
  type EventWidths,
  eventWidths,
} from './trace/event-line.ts';
export { type Divergence, divergenceOf, type Ending, type Step, stepsTo } from './trace/chain.ts';
export * as faults from './faults/index.ts';
export { recordStallExemption } from './liveness/stall-exemptions.ts';
export { drawIsolatedQuorum, checkIsolatedQuorum } from './liveness/isolated-quorum.ts';
export {
  CannotContinue,
  notCheckedGap,
  EXEMPTION_REASONS,
  type Gap,
  gapsOf,
  withServerWording,
  type Lack,
  skipReasonOfError,
  firstUnmetRequirement,
  faultModelGap,
  NOT_CHECKED_REASONS,
  type Requirement,
  requireReport,
  skipGap,
  uncheckableProperties,
} from './common/findings/gaps.ts';
export { allCases, reachableCasesOn } from './coverage/cases/catalogue.ts';
export { matchesCase } from './coverage/cases/table.ts';
export { reachableCoveragePoints } from './coverage/needs.ts';
export { grouped } from './common/text/grouped.ts';
export { followsInvalidRequest } from './common/findings/invalid-requests.ts';
export { hasMajority, isMember, mayVote } from './common/majority.ts';
export { foldNumber, foldText, RollingHash } from './common/determinism/hash.ts';
export type { Listener } from './state/listener.ts';
export type { WorldView, HostView } from './state/view.ts';
export type { LatencyShape, Range } from './common/latency.ts';
export { recover, recoverEach } from './operators/recovery.ts';
export {
  CarefulOperator,
  type OrderIncident,
  type OperatorOrder,
  type OrderTarget,
} from './operators/careful-operator.ts';
export { unfinishedRequests } from './operators/unfinished-requests.ts';
export * as operators from './operators/operators.ts';
export {
  defineStateMachine,
  type MachineDefinition,
  machineOf,
  OwnCodeFailure,
  type OwnStateMachine,
} from './service/custom-state-machine.ts';
export type { Chance } from './network/chances.ts';
export { directionsOf, linksInheritingFaults, type Link, linkKey } from './network/link.ts';
export type { Network, Rule, Sending } from './network/network.ts';
export { filterText, matches, type PacketFilter } from './network/packet-filter.ts';
export {
  type ClientKnowledge,
  requestOfLastCall,
  type WorkloadAnswer,
  type WorkloadRead,
} from './service/answers.ts';
export {
  type AppliedCommand,
  BrokenInvariant,
  type CommandInvariant,
  complaintOf,
  type Sometimes,
} from './service/command-checks.ts';
export { culpritLines } from './service/culprit.ts';
export { findingOfError, findingOfInvariant } from './service/findings.ts';
export { type LoneCall, LoneNode } from './service/lone-node.ts';
export { damaged } from './service/damage.ts';
export { oldCodeOf } from './host/shipped/code.ts';
export type { OperatorMistake } from './state/setup.ts';
export { oldCodeIn } from './state/host-settings.ts';
export { Trial } from './service/trial.ts';
export { wrapClocksAndRandomness } from './service/wrapped-globals.ts';
export { SERVICE_PROPERTY } from './common/findings/finding.ts';
export { locateOwnFunctions, whyOfMistake } from './service/definitions.ts';
export { type OwnCall, wrapOwnCalls } from './service/own-calls.ts';
export { type FieldDifference, snapshotDifferences } from './service/difference.ts';
export { framesOf } from './service/place.ts';
export { pathTo } from './service/step.ts';
export {
  hasNoSuccess,
  neverDoneNotes,
  outcomeRows,
  type ServiceTally,
  serviceTallyOf,
  sumServiceTallies,
  tallyOf,
  unreachedIn,
} from './service/tally.ts';
export { HOST } from './state/host-settings.ts';
export { isOfLastCall, ServiceMistake } from './service/mistake.ts';
export { greetProgram, programService } from './service/program/service.ts';
export { type ProgramPipe, WIRE_VERSION, type WireReply } from './service/program/wire.ts';
export { Service } from './service/service.ts';
export {
  type Deploy,
  deployedOf,
  type DeployedService,
  oldCodeMax,
  oldestOf,
  type PreviousService,
  type StateMachineFactory,
} from './service/versions.ts';
export { drawRequest, type Workload, WORKLOAD_HEADLINE } from './service/workload.ts';
export { LOAD_KEY } from './clients/load.ts';
export { type Packet, PACKET_KINDS, type PacketKind, isSameRequest } from './common/packet.ts';
export { withPossibleReasons } from './common/possible-reasons.ts';
export {
  answersTo,
  findProperty,
  PROPERTIES,
  type PropertyId,
  propertyOf,
} from './common/findings/properties.ts';
export { draw, drawBetween, drawChance, type Salt, saltOf } from './common/determinism/random.ts';
export {
  type Ahead,
  type AheadPacket,
  type Boot,
  CORE,
  type Raft,
  type RaftFactory,
  type PanicSurvival,
  UNPLACED,
} from './common/raft.ts';
export {
  CAPABILITIES,
  type Capability,
  type Implementation,
  ImplementationFailure,
  nameOf,
  unsupportedOptionChange,
  Unsupported,
} from './common/declared/implementation.ts';
export { pathColumns, pathLines, pathSummary } from './trace/path-lines.ts';
export { type PathStep, RequestPath } from './trace/request-path.ts';
export { callNode } from './host/call.ts';
export { firstChange, mayAffectRules, positionOf } from './host/output-handler.ts';
export { STOPPED_AT_REMOVAL } from './host/lifecycle.ts';
export type { SimulatedHost } from './node/simulated-host.ts';
export {
  SERVER_FUNCTIONS,
  SERVER_READS,
  FAILING_CALLS,
  type FailingCall,
  isSentAsWritten,
  isUntidy,
  type ServerAnswer,
  type ViewFault,
  type WholeServer,
} from './common/declared/whole-server.ts';
export { StateMachine } from './node/state-machine.ts';
export { roleText, type StateRow, stateRows } from './explain/state-rows.ts';
export type { TraceEvent, TraceKind } from './trace/trace.ts';
export type { TraceChange } from './trace/trace-change.ts';
export type { WorldSetup } from './state/setup.ts';
export { setupProblems } from './world/setup-problems.ts';
export {
  functionOfPausePoint,
  GOROUTINE_PAUSE_MODES,
  type PausePoint,
} from './common/declared/places.ts';
export { IS_PLANTED } from './common/planted.ts';
export { type NodeView } from './common/node-view.ts';
export { haveSameMembers } from './common/majority.ts';
export type { ConfigurationStep, Library, LogWrite, Notice, Stored } from './common/library.ts';
export { STORAGE_ACCESSES, type StorageAccess } from './common/library.ts';
export type { OtherMessage } from './common/packet.ts';
export {
  markRejectedByHost,
  markErrorInferredByHost,
  originOfRefusal,
  type StandIns,
} from './common/stand-ins.ts';
export { withWrittenMembers } from './common/written-members.ts';
export { isVoteRequestOfOldIdentity, wouldElectItself } from './host/host-duties.ts';
export { ADAPTER_RULE_PATTERN, adapterRuleCode } from './checks/adapter-rules.ts';
export {
  NO_OPERATIONS,
  type OwnOperation,
  findLibraryOperation,
} from './common/declared/own-operations.ts';
export { openOperationNotes } from './host/own-operations.ts';
export { ADDABLE_CAPABILITIES, asOfEdition } from './common/declared/additions.ts';
export {
  findLibrarySetting,
  whySettingUnsupported,
  SETTING_MAX,
  valueOfSetting,
} from './common/declared/own-settings.ts';
export { canCrashLeaveParts, pendingWriteParts, type WriteParts } from './node/partial-writes.ts';
export { HELLO_DEFAULTS } from './common/declared/contract.ts';
export { designFromContract, isFounder, designOf } from './common/declared/design.ts';
export { World } from './world/world.ts';
export {
  EDITION_NAMES,
  type EditionName,
  normalizeEditionName,
  editionProblems,
  isEdition,
  isNewerEdition,
  isNewerVersion,
  NEWEST_EDITION,
} from './common/edition.ts';
export {
  atStage,
  electionsSuggestion,
  isTopicBeyondStage,
  isEarlierStage,
  isNotImplementedMessage,
  isStage,
  isSkippedForStage,
  laterStageSkipReason,
  excludesFault,
  type Stage,
  stageSkipReason,
  STAGES,
  type StageSuggestion,
  type StageTopic,
  suggestionText,
  topicOfCapability,
  withStageName,
} from './common/declared/stage.ts';
export { canAdapterFixSkip } from './common/declared/server-steps.ts';
export { needsAllToForm } from './liveness/forming.ts';
export { serverGaps, SHARED_CONNECTION_GAP } from './common/findings/server-gaps.ts';
export { lastRefusalIn } from './host/last-refusal.ts';
export { withDeclarationHint } from './common/declared/declarations.ts';
export { topicOfRule } from './checks/stages.ts';
export { rpcTimeoutTicks } from './checks/design.ts';
export { reportOverrun, catchUpDeliveries } from './host/bounds.ts';
export { HOST_EVENT_KINDS, type NodeEventKind } from './node/event-counts.ts';
export type { NodeEvent } from './state/hooks.ts';
export { presumedLeader } from './host/presumed-leader.ts';
export * from './same-bug/index.ts';
export { mergeNonFatalFindings } from './world/non-fatal-violations.ts';
export {
  type SuggestedReport,
  suggestNextReport,
  uncheckedProperties,
} from './checks/unreported.ts';
export { OWN_INVARIANT_SOURCE } from './common/findings/properties.ts';
export type { Part } from './state/part.ts';
export { Awaited } from './world/tick.ts';
export { BusyClients, busyClientsOf, diskBandwidthOf } from './state/strain.ts';
export { rejoinsOf } from './operators/operators.ts';
export { failedCopyOf } from './liveness/failed-copy.ts';
export type { CheckedWorld } from './checks/checked-world.ts';
export { TrialsWithoutRetry } from './liveness/confirmed-write.ts';
export { SilenceTrials } from './liveness/silence-trials.ts';
export type { Condition } from './node/process-life.ts';
