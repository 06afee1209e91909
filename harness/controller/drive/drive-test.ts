import {
	type CheckerResult,
	contactsOf,
	type FaultEvent,
	type FaultKind,
	familyOf,
	type HistoryEvent,
	isAimed,
	isConnectionKind,
	type Nemesis,
	type RefusedFault,
	type TestOptions,
	TriedFaults,
	targetsOf,
	type Usage,
} from '../../model/index.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import { AbortedError, RuntimeError } from '../../runtimes/runtime-error.ts';
import { isDeterministic } from '../../runtimes/simulation/deterministic-cluster.ts';
import type { TestPlan } from '../plan/test-plan.ts';
import { TriggeredFaults } from '../plan/triggered-faults.ts';
import type { PreparedTest } from '../prepare/prepare-test.ts';
import { FinalChecks } from '../recover/final-checks.ts';
import { Load } from './clients/load.ts';
import { Driver } from './driver.ts';
import { Failover } from './faults/failover.ts';
import { FaultInjector } from './faults/fault-injector.ts';
import { MembershipChanges } from './faults/membership-changes.ts';
import { NemesisProcess } from './faults/nemesis-process.ts';
import { Operator } from './faults/operator.ts';
import { RecoveryTimer } from './faults/recovery.ts';
import { RefusalWatch } from './faults/refusal-watch.ts';
import { RunningActions } from './faults/running-actions.ts';
import { LostRequests } from './lost-requests.ts';
import { describeMissedFaultPoint } from './missed-fault-point.ts';
import { Reconnection } from './reconnection.ts';
import { TriggerWatch } from './trigger-watch.ts';

export interface DriveEnvironment {
	readonly recordEvent: (event: Omit<HistoryEvent, 'index'>) => void;
	readonly recordFault: (event: FaultEvent | RefusedFault) => void;
	/** Called with the cluster before the first operation. */
	readonly onDeployed: ((cluster: Cluster) => void) | undefined;
}

/** The data of a run after its last operation. */
export interface Driven {
	/** Names of nemeses that never saw a target. */
	readonly idle: readonly string[];
	/** The error for requested damage that found no data. A failure of the system may be why. */
	readonly missedDamage?: RuntimeError | undefined;
	readonly usageAfterHealing: Usage | undefined;
	readonly messagesBetweenNodes: number | null;
	/** In nanoseconds. Set only if just a quorum was healed. */
	readonly quorumHealedAt: number | undefined;
	/** Absent if the system has no `finalChecks`, or did not recover. */
	readonly finalChecks?: CheckerResult | undefined;
	/** It knows which actions have succeeded. Absent if the cluster did not start. */
	readonly operator?: Operator;
}

/** Runs the operations and faults of a test plan until all are done. It runs none if the cluster has not started. */
export async function driveTest(
	test: PreparedTest,
	{
		nemeses,
		generator,
		triggers,
		waiting,
		pace,
		recordingRun,
		silence,
		firstProcess,
		endsWhenHealed,
		triggeredFaults = new TriggeredFaults(),
	}: TestPlan,
	cluster: Cluster,
	{ recordEvent, recordFault, onDeployed }: DriveEnvironment,
): Promise<Driven> {
	const { options, system, program, nodes, workload, createClient } = test;
	const { concurrency, operationTimeoutMs } = options;
	let othersInjected = false;
	const injected = new Set<FaultKind>();
	const load = new Load(cluster.random('load'));
	let fail: (error: Error) => void = () => {};
	const failed = (error: Error): void => fail(error);
	const membership =
		system.membership &&
		new MembershipChanges({ cluster, create: createClient, operations: system.membership, load, failed });
	const injector = new FaultInjector({ cluster, load, membership, failed });
	const traitorsMax = Math.max(1, system.traitorsMax?.(cluster.nodes.length) ?? 0);
	const recovery = new RecoveryTimer({
		nemeses: pace === undefined ? waiting : [],
		timeMs: options.timeMs,
		random: cluster.random('recovery'),
	});
	const triedFaults = new TriedFaults(options);
	const failover = new Failover({
		nemeses: waiting,
		nodeCount: cluster.nodes.length,
		timeMs: options.timeMs,
		operationTimeoutMs,
		isPaced: pace !== undefined,
		random: cluster.random('failover'),
	});
	const contacts = [...contactsOf(program, nodes)];
	const reconnection = options.steps === undefined ? undefined : new Reconnection(contacts);
	// A recording run and a scenario have their own restarts.
	const refusals =
		recordingRun === undefined && options.scenario === undefined
			? new RefusalWatch(
					workload,
					(refusing) => cluster.clock.setTimer(0, () => triggeredFaults.restart(refusing)),
					pace && { clock: cluster.clock, refusingNanos: pace.scale.beat, silentNanos: pace.scale.patience },
				)
			: undefined;
	let giveUp: (process: number) => void = () => {};
	const giveUpMs = pace?.giveUpMs ?? options.scenario?.giveUpMs;
	const lostRequests =
		giveUpMs === undefined ? undefined : new LostRequests(cluster.clock, giveUpMs * 1e6, (process) => giveUp(process));
	const record = (event: FaultEvent | RefusedFault): void => {
		if (event.type !== 'refused') {
			othersInjected = true;
			injected.add(event.fault.kind);
			recovery.changed(event.fault, event.time);
			refusals?.hearFault(event);
			triedFaults.hear(event);
			pace?.hearFault(event);
			lostRequests?.hearFault(event);
		}
		recordFault(event);
		recordingRun?.injections.hearFault(event);
		recordingRun?.actions.hearFault(event);
		reconnection?.hear(event);
	};
	const operator = new Operator(system, test.options, cluster, failed);
	const nemesisProcess = new NemesisProcess(
		cluster,
		targetsOf(program, nodes),
		injector,
		nemeses,
		traitorsMax,
		recovery,
		failover,
		triggeredFaults,
		{
			noveltyOf: (fault) => triedFaults.noveltyOf(fault),
			permits: (call) => pace?.permitsInjection(call, cluster.clock.now()) ?? true,
		},
		new RunningActions(operator, cluster.clock, record),
		record,
	);
	const usage = new UsageMeter(cluster, nemeses.length === 0);
	if (isDeterministic(cluster)) recordingRun?.begin(cluster);
	onDeployed?.(cluster);
	if (cluster.hasStarted === false) {
		triggeredFaults.begin(cluster, { record: recordFault, failed });
		triggeredFaults.end();
		return { idle: [], usageAfterHealing: undefined, messagesBetweenNodes: null, quorumHealedAt: undefined };
	}
	let quorumHealedAt: number | undefined;
	const finalChecks = new FinalChecks(test, cluster);
	let finish: (error?: Error) => void;
	let resume: (() => void) | undefined;
	const driven = cluster.drive((finishDrive) => {
		finish = finishDrive;
		const driver = new Driver(
			generator,
			{
				clock: cluster.clock,
				concurrency,
				firstProcess,
				random: cluster.random('generator'),
				clients: {
					cluster,
					create: createClient,
					operationTimeoutMs,
					concurrency,
					load,
					contacts,
					failed,
				},
				nemesisProcess,
				triggeredFaults,
				load,
				healed() {
					quorumHealedAt ??= cluster.clock.now();
					usage.begin();
					refusals?.healed();
					pace?.healed();
					if (endsWhenHealed) driver.stop();
				},
				record(event) {
					recovery.hear(event);
					failover.hear(event);
					refusals?.hear(event);
					pace?.hear(event);
					lostRequests?.hear(event);
					recordEvent(event);
				},
			},
			(error) => finish(error),
		);
		silence?.whenOver(() => {
			resume = () => driver.wake();
			finish();
		});
		fail = (error) => driver.stop(error);
		giveUp = (process) => driver.timeOut(process);
		reconnection?.attach(driver);
		triggeredFaults.begin(cluster, {
			failed,
			record(event) {
				record(event);
				if (isAimed(event.fault))
					driver.notify(event.type === 'inject' ? 'triggered' : 'triggered-healed', event.nemesis);
				else if (event.type === 'heal') driver.wake();
			},
		});
		if (triggers.length > 0) {
			new TriggerWatch(triggers, cluster, nemesisProcess, (error) => driver.stop(error)).begin();
		}
		driver.start();
	});
	const afterSilence = async (): Promise<void> => {
		if (resume === undefined) return;
		await finalChecks.lookAfterSilence();
		await cluster.drive((finishDrive) => {
			finish = finishDrive;
			silence?.release();
			resume?.();
		});
	};
	await driven.then(afterSilence).catch((error) => {
		// Stopping the driver closes the connections of the clients.
		if (error instanceof AbortedError) fail(error);
		throw error;
	});
	triggeredFaults.end();
	await awaitMembers(membership, cluster, 2 * operationTimeoutMs);
	const idle = nemesisProcess.idle().filter((nemesis) => !recordingRun?.nemeses.includes(nemesis));
	const isTriggered = ({ name }: Nemesis): boolean => triggeredFaults.missed(name) !== undefined;
	return {
		idle: [
			...withoutInjection(idle.filter(isTriggered), triggeredFaults, options),
			...withoutTarget(
				idle.filter((nemesis) => !isTriggered(nemesis)),
				othersInjected,
				options,
			),
			...withoutEffect(cluster),
			...withoutRequest(cluster, nemeses, injected, options),
		],
		missedDamage: errorOfMissedDamage(cluster, options),
		operator,
		messagesBetweenNodes: cluster.messagesBetweenNodes(),
		// An incomplete cluster does extra work, and clients search for missing nodes, so the usage is not meaningful.
		usageAfterHealing: options.heal === 'quorum' ? undefined : usage.sinceBegin(),
		quorumHealedAt: options.heal === 'quorum' ? quorumHealedAt : undefined,
		finalChecks: recordingRun?.isComplete === false || endsWhenHealed ? undefined : await finalChecks.run(),
	};
}

/** At the end of a run, every removed node must be a member again. After a short recovery this can take a little longer. */
async function awaitMembers(
	membership: MembershipChanges | undefined,
	cluster: Cluster,
	timeoutMs: number,
): Promise<void> {
	const { clock } = cluster;
	const deadline = clock.now() + timeoutMs * 1e6;
	const missing = (): readonly string[] => membership?.missing ?? [];
	while (missing().length > 0 && clock.now() < deadline) {
		await cluster.drive((finish) => void clock.setTimer(100e6, finish));
	}
	if (missing().length === 0) return;
	throw new RuntimeError(
		'fault-not-healed',
		`The system was asked to add ${missing().join(', ')} again, but had not done so by the end of the run. Increase --recovery, or omit the nemeses that change the membership`,
	);
}

/** Measures the resources of the healed cluster; from the start if there are no faults. */
class UsageMeter {
	readonly #cluster: Cluster;
	#before: Usage | undefined;

	constructor(cluster: Cluster, nothingIsBroken: boolean) {
		this.#cluster = cluster;
		if (nothingIsBroken) this.begin();
	}

	begin(): void {
		this.#before = this.#cluster.usage() ?? undefined;
	}

	sinceBegin(): Usage | undefined {
		const now = this.#cluster.usage();
		if (now === null || this.#before === undefined) return undefined;
		return { messages: now.messages - this.#before.messages, syncs: now.syncs - this.#before.syncs };
	}
}

/**
 * Nemeses without a target because other faults left no leader and no majority; the verdict names them. Any other
 * requested nemesis without a target is an error, unless the seed drew it.
 */
function withoutTarget(
	idle: readonly Nemesis[],
	othersInjected: boolean,
	{ timeMs, nemeses, idleNemeses }: TestOptions,
): readonly string[] {
	if (idleNemeses === 'allowed') return idle.map(({ name }) => name);
	const registeredNames = new Set(nemeses);
	const missed = idle.find((nemesis) => !othersInjected || !dependsOnOthers(nemesis));
	if (missed === undefined) return idle.map(({ name }) => name);
	const what = registeredNames.has(missed.name)
		? `The nemesis \`${missed.name}\``
		: `The statement \`${missed.name}\` of the schedule`;
	const advice = /^(once )?when /.test(missed.name)
		? 'Increase --time, or omit it. Events of the first start come before the run, and do not count'
		: 'Increase --time, or omit it';
	throw new RuntimeError('fault-not-injected', `${what} found no target within ${timeMs} ms. ${advice}`);
}

/**
 * A fault point that was never reached is an error, unless the seed drew it. A scenario only names it: a shrunk run or a fixed
 * program may not have the fault point.
 */
function withoutInjection(
	idle: readonly Nemesis[],
	triggeredFaults: TriggeredFaults,
	{ idleNemeses, scenario }: TestOptions,
): readonly string[] {
	const names = idle.map(({ name }) => name);
	const missed = names[0] === undefined ? undefined : triggeredFaults.missed(names[0]);
	if (missed === undefined || idleNemeses === 'allowed' || scenario !== undefined) return names;
	throw new RuntimeError(
		'fault-not-injected',
		`The fault \`${names[0]}\` was not injected: ${describeMissedFaultPoint(missed)}`,
	);
}

/** The kinds of damage that never found data. */
function withoutEffect(cluster: Cluster): readonly FaultKind[] {
	return isDeterministic(cluster) ? cluster.faultsWithoutEffect().filter((kind) => !isConnectionKind(kind)) : [];
}

/** Such damage has tested nothing. That is an error, unless the seed drew the fault. */
function errorOfMissedDamage(cluster: Cluster, { idleNemeses }: TestOptions): RuntimeError | undefined {
	const [kind] = withoutEffect(cluster);
	if (kind === undefined || idleNemeses === 'allowed') return undefined;
	return new RuntimeError(
		'fault-not-injected',
		`The fault \`${kind}\` found nothing to damage: the program had no data on its disk. Files in /tmp, /run and /dev/shm are not on the disk. Inject it later, or omit it`,
	);
}

/** A nemesis whose faults of connections never hit a request has tested nothing. A scenario only names them. */
function withoutRequest(
	cluster: Cluster,
	nemeses: readonly Nemesis[],
	injected: ReadonlySet<FaultKind>,
	{ idleNemeses, scenario }: TestOptions,
): readonly string[] {
	const missed: readonly FaultKind[] = isDeterministic(cluster)
		? cluster.faultsWithoutEffect().filter(isConnectionKind)
		: [];
	const idle = nemeses.find(({ kinds }) => {
		const own = kinds.filter((kind) => injected.has(kind));
		return own.length > 0 && own.every((kind) => missed.includes(kind));
	});
	if (idle === undefined || idleNemeses === 'allowed' || scenario !== undefined) return missed;
	throw new RuntimeError(
		'fault-not-injected',
		`The fault \`${idle.name}\` hit no connection: no suitable request was sent and answered while it was active. Make it last longer, or omit it`,
	);
}

function dependsOnOthers({ aim, kinds }: Nemesis): boolean {
	return aim === 'leader' || kinds.every((kind) => familyOf(kind) === 'membership');
}
