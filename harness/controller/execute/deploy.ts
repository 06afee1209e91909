import type { AssertionLog } from '../../model/assertions/assertion-log.ts';
import { needsOf } from '../../model/index.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import type { Deployment, SimulationSettings } from '../../runtimes/deployment.ts';
import { RuntimeError } from '../../runtimes/runtime-error.ts';
import { bootstrap } from '../drive/bootstrap.ts';
import type { RunPlan } from '../plan/plan-run.ts';
import { adviseOtherRuntimes } from '../prepare/other-runtimes.ts';
import { fileNameOf } from '../store/file-name.ts';
import { isWanted, type RunEnvironment } from './environment.ts';
import { enterStart } from './run-phases.ts';

export type EventLimits = Pick<SimulationSettings, 'eventRealMs' | 'sampledEvent'>;

interface DeployOptions {
	readonly assertions: AssertionLog;
	/** The run's folder. */
	readonly directory: string | undefined;
	readonly limits: EventLimits;
}

/** 300,000 simulated syscalls: far more than the recovery after a short run needs. */
const recoveryBusyMsMax = 300;

/** Starts the nodes of a run. */
export async function deploy(plan: RunPlan, environment: RunEnvironment, options: DeployOptions): Promise<Cluster> {
	const { runtime, registry } = environment;
	using _ = enterStart(plan.test);
	try {
		return await runtime.deploy(deploymentOf(plan, environment, options));
	} catch (error) {
		if (!(error instanceof RuntimeError) || error.reason !== 'no-engine') throw error;
		const advice = adviseOtherRuntimes(plan.test.program, runtime.name, registry.builtIn);
		throw new RuntimeError('no-engine', error.message + advice, { cause: error.cause });
	}
}

function deploymentOf(
	plan: RunPlan,
	environment: RunEnvironment,
	{ assertions, directory, limits }: DeployOptions,
): Deployment {
	const { options, system, program, workload, nodes, recoveryLimitMs } = plan.test;
	const { signal } = environment;
	const startedAt = Math.round(performance.timeOrigin + performance.now()).toString(36);
	return {
		runId: `${fileNameOf(options.system)}-${options.seed}-${process.pid}-${startedAt}`,
		seed: options.seed,
		nodes,
		program,
		assertions,
		faults: [...new Set(plan.nemeses.flatMap(({ kinds }) => kinds).flatMap(needsOf))],
		...(system.services && { services: system.services }),
		...(options.delays && { delays: options.delays }),
		...(directory !== undefined && { directory }),
		...(workload.setup && { setup: workload.setup(nodes) }),
		...(system.bootstrap && { bootstrap: (cluster) => bootstrap(plan.test, cluster) }),
		...(signal && { signal }),
		...(recoveryLimitMs !== undefined && { recoveryLimitMs }),
		simulation: { ...simulationSettingsOf(plan, environment), ...plan.settings, ...limits },
	};
}

function simulationSettingsOf({ test, triggeredFaults }: RunPlan, environment: RunEnvironment): SimulationSettings {
	const { options, system, variables } = test;
	const { faultPointObserver, diskObserver, patience = {} } = environment;
	const { startWaitMs, busyMsMax = recoveryBusyMsMax } = patience;
	const hasSteps = options.steps !== undefined;
	return {
		faultPointObserver,
		diskObserver,
		...(hasSteps && { pollsEachStart: true, recoveryBusyMsMax: busyMsMax, withoutStalls: true }),
		...(startWaitMs !== undefined && { readyLimitNanos: startWaitMs * 1e6 }),
		beforeFirstStart: (cluster) => triggeredFaults?.beforeFirstStart(cluster),
		branches: options.branches,
		fileSystem: options.fileSystem,
		sectorSize: options.sectorSize && Number(options.sectorSize),
		syncsFirstStart: options.initialSync === 'on',
		invariants: options.invariants !== 'off' && isWanted(environment, 'invariants') ? system.invariants : undefined,
		clientVariables: variables,
	};
}
