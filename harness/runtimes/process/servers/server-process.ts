import {
	closeSync,
	constants,
	fstatSync,
	mkdirSync,
	openSync,
	readdirSync,
	readFileSync,
	readlinkSync,
	realpathSync,
	statSync,
	writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { outputVariable } from '../../../model/assertions/sdk-lines.ts';
import type { LinkCondition } from '../../conditions.ts';
import { followOutput } from '../../shared/assertions/output-file.ts';
import { makeFolder, writeReadable } from '../../shared/host/access.ts';
import { isSuspended } from '../../shared/host/process-identity.ts';
import { delayTables, egressRemoval, egressScript } from '../../shared/linux-network/egress.ts';
import { firewallScript } from '../../shared/linux-network/firewall.ts';
import { inNamespace, untilControllerEnds } from '../../shared/linux-network/server-network.ts';
import { onLines } from '../../shared/node-runner/lines.ts';
import { hasNetem } from '../../shared/real-time/kernel-faults.ts';
import { logLineLengthMax } from '../../shared/real-time/stdio-backend.ts';
import { devicesScript, enterScript, kernelFilesScript } from '../../simulation/linux/containment/enter-script.ts';
import { mountHidden } from '../../simulation/linux/machine/hidden-folders.ts';
import { quoteLayer } from '../../simulation/linux/machine/mounts.ts';
import { foldersOfLinks, pathLinks } from '../../simulation/linux/machine/path-links.ts';

export interface ServerProcessOptions {
	/** An empty folder for its overlay. */
	readonly folder: string;
	/** The pid of the process whose network namespace it joins. */
	readonly keeper: number;
	readonly command: readonly string[];
	readonly environment: Readonly<Record<string, string>>;
	/** Files to create for it, by absolute path. */
	readonly files: ReadonlyMap<string, string>;
	/** Empty at its first start, unless it is the current folder. */
	readonly dataFolder: string | undefined;
	/** Called with the pid of its process group leader. */
	readonly spawned: (pid: number) => void;
}

/**
 * Mounts a copy-on-write overlay of the host's files, and starts the server in it. The shell reaps zombies, as an init
 * process does.
 */
const startScript = `
folder=$1 start=$2 project=$3 current=$4; shift 4
root=$folder/root
mount -t overlay overlay -o "nodev,lowerdir=/,upperdir=$folder/upper,workdir=$folder/work" "$root"
${devicesScript}
mount -t tmpfs -o mode=1777 tmpfs "$root/dev/shm"
${kernelFilesScript}
while IFS= read -r build && IFS= read -r layers; do
	mkdir -p "$root$build"
	mount -t overlay overlay -o "nodev,$layers" "$root$build" || echo "faultline: the server cannot see $build, which is in PATH" >&2
done <"$folder/builds"
[ -z "$project" ] || mount -t overlay overlay -o "nodev,lowerdir=$project,upperdir=$folder/project,workdir=$folder/project-work" "$root$project"
[ "$start" = / ] || [ "$start" = "$current" ] || mount --bind "$folder/data" "$root$start"
exec <"$root/dev/null"
${enterScript}`;

const clockTicks = 100;

/** A server that runs in its own network, mount and pid namespaces. Its files survive restarts. */
export class ServerProcess {
	readonly #options: ServerProcessOptions;
	/** The process group leader. Its only child is pid 1 of the server's pid namespace. */
	#leader: number | undefined;
	#isShaping = false;
	#starts = 0;
	/** Resolves when the last started process has exited and its output has been read. */
	#death: Promise<number> | undefined;

	constructor(options: ServerProcessOptions) {
		const { folder, files } = options;
		this.#options = options;
		for (const name of ['root', 'upper', 'work', 'data', 'project', 'project-work']) mkdirSync(join(folder, name));
		for (const [path, text] of files) writeReadable(join(folder, 'upper'), path, text);
	}

	async startNode(onLine: (line: string) => void): Promise<{ readonly death: Promise<number> }> {
		const { folder, keeper, command, environment, dataFolder = '/', spawned } = this.#options;
		const namespaces = [
			'nsenter',
			`--net=/proc/${keeper}/ns/net`,
			'unshare',
			'--mount',
			'--propagation=slave',
			'--ipc',
			'--pid',
			'--fork',
			'--kill-child',
		];
		const project = projectElsewhere();
		// `mount` would follow a symlink that the server has left at a mount point.
		for (const path of [dataFolder, project ?? '/']) makeFolder(join(folder, 'upper'), path);
		if (project !== undefined && dataFolder.startsWith(`${project}/`)) {
			makeFolder(join(folder, 'project'), dataFolder.slice(project.length));
		}
		prepareBuilds(folder);
		const own = [folder, dataFolder, project ?? '', process.cwd(), ...command];
		const [file, ...parameters] = [...untilControllerEnds, ...namespaces, 'sh', '-ec', startScript, 'sh', ...own];
		const assertions = `/tmp/faultline-assertions-${++this.#starts}`;
		const env = { [outputVariable]: assertions, ...environment };
		const child = execa(file, parameters, {
			env,
			extendEnv: false,
			detached: true,
			stdin: 'ignore',
			buffer: false,
			reject: false,
		});
		if (child.pid === undefined) throw new Error('`setpriv` could not be started');
		this.#leader = child.pid;
		spawned(child.pid);
		for (const output of [child.stdout, child.stderr])
			onLines(output, onLine, { lengthMax: logLineLengthMax, keepsRest: true });
		const exit = child.then(({ exitCode = 137 }) => exitCode);
		this.#death = followOutput(join(realpathSync(folder), 'upper', assertions), exit, onLine, openWithoutLinks);
		return { death: this.#death };
	}

	async nodePid(): Promise<number | undefined> {
		return this.#leader;
	}

	/** Resolves when all its processes are gone, so that its ports are free. */
	async killNode(): Promise<void> {
		const processes = this.#processes();
		if (this.#leader === undefined) return;
		signal(-this.#leader, 'SIGKILL');
		for (const pid of processes) signal(pid, 'SIGKILL');
		while (processes.some((pid) => namespaceOf(pid) !== undefined)) await sleep(5);
		await this.#death;
	}

	/** The main process is the oldest child of the shell that is pid 1. */
	async terminateNode(): Promise<void> {
		const shell = this.#leader && childOf(this.#leader);
		const main = shell && childOf(shell);
		if (main) signal(main, 'SIGTERM');
	}

	async pauseNode(): Promise<void> {
		// A process may fork before it stops.
		for (let running = this.#running(); running.length > 0; running = this.#running()) {
			for (const pid of running) signal(pid, 'SIGSTOP');
			await sleep(1);
		}
	}

	async resumeNode(): Promise<void> {
		for (const pid of this.#processes()) signal(pid, 'SIGCONT');
	}

	async sockets(): Promise<readonly string[]> {
		return ['tcp', 'tcp6'].map((name) => readFileSync(`/proc/${this.#options.keeper}/net/${name}`, 'latin1'));
	}

	/** The CPU time of all its processes so far. */
	async cpuMs(): Promise<number> {
		const ticks = this.#processes().map((pid) => {
			const [user = 0, system = 0] = statOf(pid).slice(11, 13).map(Number);
			return user + system;
		});
		return (ticks.reduce((sum, one) => sum + one, 0) * 1000) / clockTicks;
	}

	/** Sets the conditions of incoming links. @param senders by address */
	async setIngress(senders: ReadonlyMap<string, LinkCondition>): Promise<void> {
		await inNamespace(this.#options.keeper, 'nft -f -', firewallScript(senders, 'everything'));
	}

	/** Sets the conditions of outgoing links. @param receivers by address */
	async setEgress(receivers: ReadonlyMap<string, LinkCondition>): Promise<void> {
		const { keeper, folder } = this.#options;
		const script = egressScript(receivers, hasNetem(), 'everything');
		const before = this.#isShaping ? [egressRemoval] : [];
		if (before.length + script.length === 0) return;
		if (hasNetem())
			for (const [name, text] of delayTables(receivers)) writeFileSync(join(folder, `${name}.dist`), text);
		await inNamespace(keeper, `TC_LIB_DIR='${folder}' tc -batch -`, [...before, ...script].join('\n'));
		this.#isShaping = script.length > 0;
	}

	#running(): readonly number[] {
		return this.#processes().filter((pid) => isSuspended(pid) === false);
	}

	/** The server's processes, in any process group. */
	#processes(): readonly number[] {
		const first = this.#leader === undefined ? undefined : childOf(this.#leader);
		const namespace = first && namespaceOf(first);
		if (namespace === undefined) return [];
		const all = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
		return all.map(Number).filter((pid) => namespaceOf(pid) === namespace);
	}
}

/** The working directory, if it is not on the root file system. An overlay covers only one file system. */
function projectElsewhere(): string | undefined {
	const project = process.cwd();
	return statSync(project).dev === statSync('/').dev ? undefined : project;
}

/**
 * Opens a regular file of a running server. Throws if the server has replaced it with a symlink or a FIFO, or a parent
 * with a symlink.
 */
function openWithoutLinks(path: string): number {
	const fd = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
	if (fstatSync(fd).isFile() && readlinkSync(`/proc/self/fd/${fd}`) === path) return fd;
	closeSync(fd);
	throw new Error(`Expected a regular file at ${path}`);
}

/**
 * Lists the builds in PATH that are on other file systems, with their mount options. Without a mount, the server would
 * run a different build.
 */
function prepareBuilds(folder: string): void {
	const elsewhere = foldersOfLinks(pathLinks()).filter((path) => statSync(path).dev !== statSync('/').dev);
	const lines = mountHidden(elsewhere, process.cwd(), () => true).map((build, i) => {
		makeFolder(join(folder, 'upper'), build);
		const [upper, work] = ['upper', 'work'].map((name) => makeFolder(folder, `build-${i}-${name}`));
		return `${build}\nlowerdir=${quoteLayer(build)},upperdir=${upper},workdir=${work}\n`;
	});
	writeFileSync(join(folder, 'builds'), lines.join(''));
}

function childOf(pid: number): number | undefined {
	try {
		const [child] = readFileSync(`/proc/${pid}/task/${pid}/children`, 'latin1').split(' ');
		return child === undefined || child === '' ? undefined : Number(child);
	} catch {
		return undefined;
	}
}

/** Identifies a process's pid namespace; undefined if it has exited. */
function namespaceOf(pid: number): string | undefined {
	try {
		return readlinkSync(`/proc/${pid}/ns/pid`);
	} catch {
		return undefined;
	}
}

/** The fields of proc_pid_stat(5) from the third one on. */
function statOf(pid: number): readonly string[] {
	try {
		const stat = readFileSync(`/proc/${pid}/stat`, 'latin1');
		return stat.slice(stat.lastIndexOf(')') + 2).split(' ');
	} catch {
		return [];
	}
}

function signal(pid: number, name: NodeJS.Signals): void {
	try {
		process.kill(pid, name);
	} catch (error) {
		if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
	}
}
