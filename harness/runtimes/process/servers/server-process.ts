import { mkdirSync, readdirSync, readFileSync, readlinkSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { followOutput } from '../../assertions/output-file.ts';
import { outputVariable } from '../../assertions/sdk-lines.ts';
import type { LinkCondition } from '../../conditions.ts';
import { delayTables, egressRemoval, egressScript } from '../../docker/egress.ts';
import { firewallScript } from '../../docker/firewall.ts';
import { hasNetem } from '../../docker/supports.ts';
import { onLines } from '../../host/lines.ts';
import { standsStill } from '../../real/process-identity.ts';
import { logLineLengthMax } from '../../real/stdio-backend.ts';
import { inNamespace, untilControllerEnds } from './server-network.ts';

export interface ServerProcessOptions {
	/** An empty folder for its own copies of files. */
	readonly folder: string;
	/** The process whose network namespace it gets. */
	readonly keeper: number;
	readonly command: readonly string[];
	readonly environment: Readonly<Record<string, string>>;
	/** Texts that it finds, by absolute path. */
	readonly files: ReadonlyMap<string, string>;
	/** Empty at its first start, unless it is the current folder. */
	readonly dataFolder: string | undefined;
	/** Called with the id of the process that leads its group. */
	readonly spawned: (pid: number) => void;
}

/**
 * The files of this computer, of which the server changes only its own copies. The shell reaps processes, as an init process does.
 */
const startScript = `
folder=$1 data=$2 project=$3 current=$4; shift 4
root=$folder/root
mount --make-rprivate /
mount -t overlay overlay -o "lowerdir=/,upperdir=$folder/upper,workdir=$folder/work" "$root"
mount --rbind /dev "$root/dev"
mount -t tmpfs -o mode=1777 tmpfs "$root/dev/shm"
mount -t proc proc "$root/proc"
mount --rbind /sys "$root/sys"
[ -z "$project" ] || mount -t overlay overlay -o "lowerdir=$project,upperdir=$folder/project,workdir=$folder/project-work" "$root$project"
[ "$data" = / ] || [ "$data" = "$current" ] || mount --bind "$folder/data" "$root$data"
chroot "$root" sh -c 'cd "$1"; shift; exec "$@"' sh "$data" "$@"
exit $?`;

const clockTicks = 100;

/** A server as processes with a network, files and process numbers of their own. It keeps its files across restarts. */
export class ServerProcess {
	readonly #options: ServerProcessOptions;
	/** Leads the group. Its only child is the first process of the server's own numbers. */
	#leader: number | undefined;
	#isShaping = false;
	#starts = 0;
	/** Fulfilled when the last start has ended and its output is read. */
	#death: Promise<number> | undefined;

	constructor(options: ServerProcessOptions) {
		const { folder, dataFolder, files } = options;
		this.#options = options;
		for (const name of ['root', 'upper', 'work', 'data', 'project', 'project-work']) mkdirSync(join(folder, name));
		if (dataFolder !== undefined) mkdirSync(join(folder, 'upper', dataFolder), { recursive: true });
		for (const [path, text] of files) {
			const file = join(folder, 'upper', path);
			mkdirSync(dirname(file), { recursive: true });
			writeFileSync(file, text);
		}
	}

	async startNode(onLine: (line: string) => void): Promise<{ readonly death: Promise<number> }> {
		const { folder, keeper, command, environment, dataFolder = '/', spawned } = this.#options;
		const namespaces = [
			'nsenter',
			`--net=/proc/${keeper}/ns/net`,
			'unshare',
			'--mount',
			'--pid',
			'--fork',
			'--kill-child',
		];
		const own = [folder, dataFolder, projectElsewhere() ?? '', process.cwd(), ...command];
		const [file, ...parameters] = [...untilControllerEnds, ...namespaces, 'sh', '-ec', startScript, 'sh', ...own];
		const assertions = `/tmp/faultline-assertions-${++this.#starts}`;
		const env = { [outputVariable]: assertions, ...environment };
		const child = execa(file, parameters, {
			...{ env, extendEnv: false, detached: true, stdin: 'ignore', buffer: false, reject: false },
		});
		if (child.pid === undefined) throw new Error('`setpriv` could not be started');
		this.#leader = child.pid;
		spawned(child.pid);
		for (const output of [child.stdout, child.stderr])
			onLines(output, onLine, { lengthMax: logLineLengthMax, keepsRest: true });
		const exit = child.then(({ exitCode = 137 }) => exitCode);
		this.#death = followOutput(join(folder, 'upper', assertions), exit, onLine);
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
		return this.#processes().filter((pid) => standsStill(pid) === false);
	}

	/** The server's processes, whatever groups they have made. */
	#processes(): readonly number[] {
		const first = this.#leader === undefined ? undefined : childOf(this.#leader);
		const namespace = first && namespaceOf(first);
		if (namespace === undefined) return [];
		const all = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
		return all.map(Number).filter((pid) => namespaceOf(pid) === namespace);
	}
}

/** The current folder if it is on another file system than the root folder, because an overlay has only one. */
function projectElsewhere(): string | undefined {
	const project = process.cwd();
	return statSync(project).dev === statSync('/').dev ? undefined : project;
}

function childOf(pid: number): number | undefined {
	try {
		const [child] = readFileSync(`/proc/${pid}/task/${pid}/children`, 'latin1').split(' ');
		return child === undefined || child === '' ? undefined : Number(child);
	} catch {
		return undefined;
	}
}

/** Identifies the process numbers that a process belongs to; undefined if it has ended. */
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
