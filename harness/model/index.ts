export { titledAnomaly } from './checker/anomaly-title.ts';
export {
	type ApiCoverage,
	apiCoverageLines,
	apiCoverageTitle,
	countsIn,
	type SkippedCheck,
	type TestedOperation,
	unlearnedRest,
} from './checker/api-coverage.ts';
export { type CheckerDefinition, defineChecker, timed } from './checker/define-checker.ts';
export type { CycleEdge, FinalPath, Missed, Moment, Witness } from './checker/evidence.ts';
export { inOrderOfAnswers, wrongAnswerOf } from './checker/first-wrong.ts';
export { type EventWatch, historyInvariant } from './checker/history-invariant.ts';
export type { BrokenInvariant, Invariant, InvariantReport, InvariantWatch } from './checker/invariant.ts';
export {
	behaviorName,
	decisionOn,
	forbiddenBehaviorOf,
	type ReviewDecisions,
	reviewReason,
} from './checker/review.ts';
export {
	anomaliesLike,
	comparedFields,
	errorPattern,
	failureKey,
	isOutage,
	isSameFailure,
	type Signature,
	type SignedAnomaly,
	showsFailure,
	signatureOf,
	signedAnomalies,
	signedFailures,
	signedReviewItems,
} from './checker/signature.ts';
export { type FormProblem, UnknownFormError } from './checker/unknown-form-error.ts';
export { describeUnsimulated, mergeUnsimulated, type UnsimulatedCall } from './checker/unsimulated.ts';
export type {
	Anomaly,
	AnsweringNode,
	Checker,
	CheckerChoice,
	CheckerInput,
	CheckerOptions,
	CheckerParameters,
	CheckerResult,
	Judge,
	Judgement,
	ReviewItem,
	Usage,
	UsageAfterHealing,
	Validity,
	Verdict,
} from './checker/verdict.ts';
export { hasFailure, reviewItemsOf, worst } from './checker/verdict.ts';
export type { Address, Login } from './client/address.ts';
export {
	type ApiCall,
	changeFields,
	effectFields,
	type Lesson,
	type LessonReader,
	learn,
	lessonReader,
	lessonsIn,
	type ResourceRules,
	resourceFields,
	rulesIn,
} from './client/api-lessons.ts';
export {
	acceptedResult,
	bodyIn,
	createdId,
	type Fields,
	fieldsIn,
	formOf,
	idInPath,
	isAcceptedResult,
	isFields,
	isRequest,
	itemsIn,
	objectIn,
	responseIn,
} from './client/api-messages.ts';
export {
	type ApiBehavior,
	type ApiChange,
	type ApiEffect,
	type ApiRequirements,
	type ApiResource,
	apiAnomalyTypes,
} from './client/api-resource.ts';
export { type AsyncClient, asyncClient } from './client/async-client.ts';
export { ChangePattern } from './client/change-pattern.ts';
export type {
	Client,
	ClientContext,
	ClientProgram,
	ClientProgramEvents,
	ClientWait,
	CreateClient,
} from './client/client.ts';
export { confirmations } from './client/client.ts';
export {
	type ByteConnection,
	ConnectionError,
	type ConnectionErrorCode,
	type HttpOptions,
	type HttpResponse,
	type SendRequest,
} from './client/connection.ts';
export type { DescribedTraffic, HttpExchange } from './client/http-exchange.ts';
export { isConnectionFailure, outcomeOfCode, outcomeOfStatus, refusal } from './client/outcomes.ts';
export { createRpcClient } from './client/rpc-client.ts';
export type { ScriptContext } from './client/script.ts';
export type {
	ConnectionAction,
	ConnectionEffect,
	ConnectionFaultKind,
	HttpErrorStatus,
} from './fault/connection-fault.ts';
export {
	connectionActions,
	connectionEffects,
	connectionFaultKinds,
	describeAction,
	effectOfAction,
	httpErrorStatuses,
	isConnectionEffect,
	isConnectionKind,
	isDnsKind,
	needsExternalNode,
	needsPeer,
} from './fault/connection-fault.ts';
export type { Distribution } from './fault/distribution.ts';
export type {
	ActionFault,
	AimedFault,
	ClockFault,
	ClusterFault,
	ClusterFaultKind,
	Conduct,
	ConnectionFault,
	DiskFault,
	Fault,
	FaultEvent,
	FaultKind,
	FaultName,
	FileSystemName,
	Link,
	LinkFault,
	LoadFault,
	MembershipFault,
	PowerFailureFacts,
	ProcessFault,
	RefusedFault,
	RepeatedFault,
	TraitorFault,
} from './fault/fault.ts';
export { changeOf, isAimed, isClusterFault, isConnectionFault, needsOf } from './fault/fault.ts';
export type {
	FaultAtPoint,
	FaultPoint,
	FaultPointCall,
	FaultPointEffect,
	FaultPointPhase,
	FaultPointTrigger,
	InjectedError,
	PowerOutcome,
	ReachedCall,
} from './fault/fault-point.ts';
export {
	describeFaultPoint,
	faultPointCalls,
	faultPointPhases,
	injectedErrors,
	isInjectedError,
	powerOutcomes,
	statementOf,
} from './fault/fault-point.ts';
export {
	type FaultFamily,
	type FaultTraits,
	familyOf,
	faultKinds,
	faultTraits,
	isDiskError,
	isPowerFailure,
	needsLongDuration,
	restartedBy,
	takesNodesDown,
} from './fault/fault-traits.ts';
export type { ClusterView, Nemesis, NodeChoice } from './fault/nemesis.ts';
export {
	chosenNodes,
	findNemesis,
	isNodeName,
	leaderOf,
	majorityOf,
	minorityOf,
	nodeChoiceWords,
	parseNodeChoice,
} from './fault/node-choice.ts';
export {
	countHitFaultPoints,
	encodeTriedFaults,
	type Novelty,
	prefixesOf,
	TriedFaults,
	triedFaultsIn,
} from './fault/tried-faults.ts';
export { defaultWorkloadOf, findSystem, systemOf } from './find-system.ts';
export type { Generator, GeneratorContext, GeneratorEvent, Next, ProcessId, Scheduled } from './generator.ts';
export { eventTypes } from './history/event-columns.ts';
export { History, type HistoryColumns, HistoryError } from './history/history.ts';
export { mapHistory } from './history/map-operations.ts';
export type { Completion, EventType, HistoryEvent, Invocation, Operation, Version } from './history/operation.ts';
export { isFinalRead, type OperationOutcome, type OutcomeFields, operationOutcomes } from './history/operation.ts';
export type { MapFunction, MappedOperation, OperationMap, UnmappedOperation } from './history/operation-map.ts';
export type { LoggedOperation, OperationReader, Reading } from './history/operation-reader.ts';
export { hasNoReply, isAnswer, outcomeOf } from './history/outcome-of.ts';
export { type Assertions, noAssertions, type ReachedAssertions } from './node/assertions.ts';
export type { ClientId, ErrorBody, Message, MessageBody, NodeId } from './node/message.ts';
export { errorCodes, homeOf, isDefinite, isError, nodeNames } from './node/message.ts';
export type {
	CreateNode,
	CutFile,
	DiskRefusal,
	FlushReason,
	Inspection,
	MachineView,
	NodeContext,
	NodeProgram,
	OpenSocket,
	RunningProcess,
	Storage,
	SyncOptions,
} from './node/node.ts';
export type { Random } from './random.ts';
export type { HistoryModel, Registry } from './registry.ts';
export { type AssertionCount, countAssertions } from './run/assertions.ts';
export type { Benchmark, BenchmarkFault, BenchmarkRow, Figure, FigureKind, FigureName } from './run/benchmark.ts';
export { figureKinds, figureNames } from './run/benchmark.ts';
export type {
	CampaignAnomaly,
	CampaignBaseline,
	CampaignHeader,
	CampaignJob,
	CampaignOrigin,
	CampaignPlan,
	CampaignReporter,
	CampaignReporterChoice,
	CampaignResult,
	CampaignRun,
	CampaignSummary,
	PlannedRun,
	ReporterOutput,
	Shard,
	SmallestRun,
	Thresholds,
} from './run/campaign.ts';
export { defaultMix } from './run/campaign.ts';
export {
	type CampaignFinding,
	findingKeysOf,
	findingsOf,
	isToReview,
	kindOfBehavior,
	kindOfFailure,
	mainAnomaly,
} from './run/campaign-findings.ts';
export type { BehaviorToReview, Shortfall } from './run/campaign-outcome.ts';
export {
	behaviorsToReview,
	campaignExitCode,
	closingLine,
	countResults,
	defaultThresholds,
	resultOf,
	shortfallsOf,
} from './run/campaign-outcome.ts';
export type {
	CoveredFaultPoint,
	EffectKind,
	FaultPointCoverage,
	FaultPointFailure,
	FaultPointReport,
	FaultPointsMode,
	TrialBatch,
	UndecidedTrial,
} from './run/fault-point-search.ts';
export {
	describeCoverage,
	describeTriggeredFault,
	FaultPointTally,
	faultPointCoverageOf,
	faultPointKeyOf,
	faultPointsMix,
	faultPointTestOf,
	groupOf,
	kindOfEffect,
	kindsOfTrials,
	mergeFaultPoints,
} from './run/fault-point-search.ts';
export { type Outcome, outcomeWith, type ScheduledFault } from './run/outcome.ts';
export type { FolderHashes, Hashes, ProcessorIdentity, ProgramIdentity } from './run/program-identity.ts';
export {
	allowedDelayMs,
	backoffMsOf,
	delayOf,
	lateItem,
	longFaultPeriodsOf,
	usualDeadlineMs,
	usualRecoveryMs,
} from './run/recovery-limit.ts';
export type {
	HistorySource,
	RunRecord,
	ShrunkRun,
	TestOptions,
} from './run/run.ts';
export { defaultTestOptions, nodesOf, optionWords, ownStoryOf } from './run/run.ts';
export {
	durationWord,
	fieldOf,
	type KebabCase,
	type RunOption,
	type RunOptionFields,
	type RunOptionName,
	runOptionEntries,
	runOptions,
	type TestSettings,
	wordOf,
} from './run/run-options.ts';
export type { RuntimeName, RuntimeTraits } from './run/runtime-traits.ts';
export { runtimeNames, traitsOf } from './run/runtime-traits.ts';
export { describeStack, framesToShow } from './run/stack.ts';
export type {
	CallNote,
	Confirmation,
	FileLoss,
	LikelyCause,
	Overlap,
	OverlapSide,
	OverlapStep,
	SourceFrame,
	Story,
	StoryStep,
	TracedCall,
	TracedStall,
} from './run/story.ts';
export { describeConfirmation, stepLinesOf, suspectFilesOf } from './run/story.ts';
export {
	describeSystem,
	mayHaveOptionsInName,
	type ServerOptions,
	type SystemChoice,
	serverWords,
	systemArguments,
} from './run/system-choice.ts';
export { countsOf, describeSkipped, describeTested, type Tested, testedIn } from './run/tested.ts';
export type { Delays, Scenario, ScenarioFault, ScenarioOperation, SeedBranch } from './scenario.ts';
export { forDisplay, maskCredentials, maskPattern } from './secrets/credentials.ts';
export { addCommandSecrets, argumentsWithoutSecrets, commandWithoutSecrets } from './secrets/in-commands.ts';
export { addHintSecrets, shortenMistypedHint } from './secrets/in-hints.ts';
export {
	addSecretsOfEnvironment,
	addSecretVariables,
	movedVariables,
	moveToEnvironment,
	referenceTo,
	secretNameFor,
} from './secrets/known-secrets.ts';
export { maskData, maskError, unmask } from './secrets/mask.ts';
export { hasSecrets, maskChunk, maskText, truncate } from './secrets/mask-text.ts';
export { isCredentialField, isPublicValue, isSecretName, urlPassword } from './secrets/rules.ts';
export { expandSecrets, expandVariables, MissingVariableError } from './secrets/variables.ts';
export {
	chooseServer,
	type ServerCommand,
	type ServerDefinition,
	served,
	serverCommandOf,
} from './server-command.ts';
export { commandLine, quoted, splitCommandLine } from './support/command-line.ts';
export { textOfError } from './support/error-text.ts';
export { didYouMean, findByName, nearestOf, UsageError, unknownOperation } from './support/errors.ts';
export { hintPatterns, splitHints } from './support/hint-lines.ts';
export { asJson, canonicalJson, isSameJson, type JsonValue, mapStrings } from './support/json.ts';
export * as shape from './support/shape.ts';
export { startTimer, timerMsMax } from './support/timer.ts';
export type {
	Action,
	ActionContext,
	ActionDefinition,
	Actions,
	ReplicaData,
	ReplicaState,
	RestoreContext,
} from './system/actions.ts';
export { actionNemesesOf, actionOf, isPossibleWith, nemesesFor, nodesOfAction } from './system/actions.ts';
export { upgradedCommand, withArguments } from './system/changed-commands.ts';
export {
	type ComposePart,
	type ComposeProject,
	type ComposeService,
	nodesOfService,
	OtherProtocolError,
} from './system/compose.ts';
export { ControlRunError, type SuspectedRun } from './system/control-run.ts';
export { defineSystem } from './system/define-system.ts';
export type { DocumentedDelay } from './system/documented-delay.ts';
export type { FinalCheckContext } from './system/final-check.ts';
export { type FinalCheck, finalChecksOf, type NamedFinalCheck } from './system/final-check.ts';
export { type BugEvidence, type KnownBug, knownBugOf } from './system/known-bug.ts';
export { assertSystemFields } from './system/known-fields.ts';
export {
	type Learn,
	type LearningRun,
	type Preparation,
	preparationLimitMs,
	type SeparateLearning,
} from './system/preparation.ts';
export type {
	ComposeProgram,
	ContextProgram,
	ExecutableProgram,
	HasProgram,
	Program,
	ProgramDefinition,
	Role,
	RolesProgram,
	ServerContext,
	ServerProgram,
	Setting,
	WasiProgram,
} from './system/program.ts';
export { noWasmServers, programOf } from './system/program.ts';
export type { ProgramKind, ProgramsByKind } from './system/program-traits.ts';
export { clientPortOf, contactsOf, ownNodesOf, programTraitsOf } from './system/program-traits.ts';
export {
	allowsNemesis,
	isDamage,
	listsFault,
	namesOfFault,
	promiseOf,
	withFaultOptions,
} from './system/promise.ts';
export {
	dependenciesOf,
	externalNodesOf,
	hostNamesOf,
	infrastructureOf,
	mapServers,
	replicaGroupsOf,
	roleOf,
	rolesOf,
	type Servers,
	serverOf,
	serversOf,
	targetsOf,
} from './system/roles.ts';
export type { WorkloadOptions } from './system/run-properties.ts';
export type { KnownObjects, ObjectResolver, RecordedObjects, ScenarioObjects } from './system/scenario-objects.ts';
export { type FailoverPair, primariesOf, type StandbySupport } from './system/standby.ts';
export type {
	MembershipOperations,
	Mutant,
	Service,
	System,
	TestDefaults,
	Workload,
	WorkloadOption,
} from './system/system.ts';
export type { SystemDefinition } from './system/system-definition.ts';
export { withOptions } from './system/workload-options.ts';
