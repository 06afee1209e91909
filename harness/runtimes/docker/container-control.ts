import { readdirSync, readFileSync } from 'node:fs';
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
		if (signal === 'SIGKILL') await killFrozenChildren(container);
		await container.kill({ signal });
	} catch (error) {
		// It has exited, or was removed.
		if (!hasStatus(error, 404, 409)) throw error;
	}
}

/**
 * The engine kills only the init process of a paused container, and then thaws it. The other processes would run until init has
 * exited, and read what they received during the pause. They still do if the engine is remote or they belong to another user.
 */
async function killFrozenChildren(container: Container): Promise<void> {
	const { Id: id, State: state } = await container.inspect();
	if (!state.Paused || process.platform !== 'linux') return;
	const pids = readdirSync('/proc').map(Number);
	for (const pid of pids.filter((one) => one > 0 && one !== state.Pid)) {
		try {
			if (readFileSync(`/proc/${pid}/cgroup`, 'utf8').includes(id)) process.kill(pid, 'SIGKILL');
		} catch {
			// It has exited, or belongs to another user.
		}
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
