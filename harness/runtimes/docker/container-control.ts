import type { Container } from 'dockerode';
import { hasStatus } from '../shared/docker-engine/engine.ts';

const pauseAttempts = 3;

/** The host pid of a container's init process; undefined if it is dead. */
export async function pidOf(container: Container): Promise<number | undefined> {
	const { State: state } = await container.inspect();
	return state.Running && state.Pid > 0 ? state.Pid : undefined;
}

/** The CPU time of all processes of a container since its start. */
export async function cpuMsOf(container: Container): Promise<number> {
	const options = { stream: false, 'one-shot': true } as const;
	const { cpu_stats: cpu } = await container.stats(options);
	return cpu.cpu_usage.total_usage / 1e6;
}

/** Sends SIGKILL. */
export async function killContainer(container: Container, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
	try {
		await container.kill({ signal });
	} catch (error) {
		// It has exited, or was removed.
		if (!hasStatus(error, 404, 409)) throw error;
	}
}

/** On a busy host, the kernel does not always freeze all processes within the engine's timeout. */
export async function pauseContainer(container: Container): Promise<void> {
	for (let attempt = 1; ; attempt++) {
		try {
			await container.pause();
			return;
		} catch (error) {
			if (attempt === pauseAttempts || !String(error).includes('unable to freeze')) throw error;
		}
	}
}
