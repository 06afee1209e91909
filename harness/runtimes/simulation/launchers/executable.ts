import { simulatedOutputEnv } from '../../../model/assertions/sdk-lines.ts';
import type { ExecutableProgram } from '../../../model/index.ts';
import { canStart, withInterpreter } from '../../shared/host/executable.ts';
import { supported, unsupported } from '../../support.ts';
import { epochMs } from '../engine/epoch.ts';
import { Places, runHasStalls, whyNoLinuxSimulation } from '../linux/index.ts';
import { noBytecodeWrites } from '../linux/machine/python-bytecode.ts';
import type { LoadedNodes } from '../nodes/loaded-nodes.ts';
import type { RestartEnvironment } from '../os/restarts.ts';
import { stdioNode } from '../os/stdio-node.ts';
import { SimulatedCluster } from '../simulated-cluster.ts';
import { machineFailed } from '../trace/program-errors.ts';
import { type SimulationLauncher, supportsWithOwnFiles } from './launcher.ts';
import { loadLinuxNodes } from './linux-nodes.ts';

/** Each node is a traced Linux process, and exchanges messages through stdin and stdout. */
export const executableInSimulation: SimulationLauncher<'executable'> = {
	runs(program) {
		const reason = whyNoLinuxSimulation();
		if (reason === undefined) return canStart(program);
		return unsupported(`${reason}. Compile the program for WASI to run it in virtual time`);
	},
	supports: supportsWithOwnFiles,
	supportsPowerFailure: () => supported,
	deploy: (deployment, options) =>
		SimulatedCluster.deploy(deployment, options, {
			errorOf: machineFailed,
			supports: supportsWithOwnFiles,
			load: (restarts) => load(runHasStalls(deployment), deployment.program, restarts),
		}),
};

function load(hasStalls: boolean, program: ExecutableProgram, restarts: RestartEnvironment): LoadedNodes {
	const command = withInterpreter(program.command);
	const { protocol } = program;
	const env = { ...simulatedOutputEnv, ...(protocol === 'store' && noBytecodeWrites), ...program.env };
	return loadLinuxNodes(
		hasStalls,
		process.cwd(),
		(programs) => stdioNode(programs, { command, protocol, env, epochMs, restarts }),
		restarts.crashState,
		undefined,
		{ places: Places.of([command]) },
	);
}
