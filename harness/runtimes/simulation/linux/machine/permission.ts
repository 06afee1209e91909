import { existsSync, readFileSync } from 'node:fs';
import type { MachineError } from '../kernel/machine-error.ts';

const systemAdministrator = 21n;

/** Whether this process has `CAP_SYS_ADMIN`, which namespaces and mounts need. */
export function hasCapSysAdmin(): boolean {
	const [, capabilities = '0'] = /^CapEff:\s+(\w+)/m.exec(readText('/proc/self/status')) ?? [];
	return ((BigInt(`0x${capabilities}`) >> systemAdministrator) & 1n) === 1n;
}

/** What decides which permission is missing. */
export interface HostFacts {
	readonly isContainer: boolean;
	/** The profile of AppArmor that applies to this process. */
	readonly profile: string;
	/** The value of a setting of the kernel, such as `kernel.yama.ptrace_scope`; empty if there is none. */
	setting(name: string): string;
}

/** What a container needs. The profiles of Docker forbid namespaces and mounts, and hide parts of `/proc`. */
const containerOptions = ['seccomp=unconfined', 'systempaths=unconfined'] as const;

/** Runs a command in a container that may simulate Linux programs, with the current folder. */
export function containerCommand(command: string): string {
	const options = ['--rm', '-it', ...containerOptions.map((option) => `--security-opt ${option}`), '--shm-size 4g'];
	return `docker run ${options.join(' ')} -v "$PWD:/project" -w /project node:26 ${command}`;
}

/** Settings that forbid regular users what a machine needs, with the value that permits it. */
const settings = [
	{ name: 'kernel.apparmor_restrict_unprivileged_userns', forbids: /^1$/, permits: 0 },
	{ name: 'kernel.unprivileged_userns_clone', forbids: /^0$/, permits: 1 },
	{ name: 'user.max_user_namespaces', forbids: /^0$/, permits: 15_000 },
	{ name: 'kernel.yama.ptrace_scope', forbids: /^2$/, permits: 1 },
] as const;

/** Says which permission is missing, and the command that gives it. */
export function explainRefusal({ step, errno }: MachineError, hostFacts: HostFacts = here): string {
	const refused = `the simulation of Linux programs needs a permission that is missing here (\`${step}\`: error ${errno})`;
	return `${refused}. ${remedyFor(hostFacts)}`;
}

function remedyFor({ isContainer, profile, setting }: HostFacts): string {
	if (isContainer) {
		const options = [...containerOptions, ...(/^(unconfined)?$/.test(profile) ? [] : ['apparmor=unconfined'])];
		return `Start the container with \`docker run ${options.map((option) => `--security-opt ${option}`).join(' ')} …\``;
	}
	const found = settings.find(({ name, forbids }) => forbids.test(setting(name)));
	const asRoot = 'run the command as root: `sudo env "PATH=$PATH" npx faultline …`';
	if (found === undefined) return `To get it, ${asRoot}`;
	return `\`sudo sysctl -w ${found.name}=${found.permits}\` gives it. Or ${asRoot}`;
}

const here: HostFacts = {
	// In containers, root has little power.
	isContainer:
		existsSync('/.dockerenv') ||
		existsSync('/run/.containerenv') ||
		(process.getuid?.() === 0 && process.platform === 'linux' && !hasCapSysAdmin()),
	profile: readText('/proc/self/attr/current')
		.replace(/ \(\w+\)\s*$/, '')
		.trim(),
	setting: (name) => readText(`/proc/sys/${name.replaceAll('.', '/')}`).trim(),
};

function readText(path: string): string {
	try {
		return readFileSync(path, 'latin1');
	} catch {
		// Another operating system, another kernel, or another user's.
		return '';
	}
}
