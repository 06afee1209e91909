import { readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { countMachine } from '../../../shared/host/cpu-time.ts';
import { linux } from '../../../shared/linux-abi/errno.ts';
import { O_CLOEXEC, O_RDONLY, O_RDWR, O_WRONLY } from '../../../shared/linux-abi/fcntl.ts';
import { kill, waitpid } from '../../../shared/linux-abi/libc.ts';
import { MAP_ANONYMOUS, MAP_PRIVATE, PROT_READ, PROT_WRITE } from '../../../shared/linux-abi/mman.ts';
import {
	__WALL,
	ADDR_NO_RANDOMIZE,
	CLONE_NEWIPC,
	CLONE_NEWNET,
	CLONE_NEWNS,
	CLONE_NEWPID,
	CLONE_NEWUSER,
	CLONE_NEWUTS,
} from '../../../shared/linux-abi/process.ts';
import { SIGKILL } from '../../../shared/linux-abi/signal.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import { limitCapabilities } from '../containment/capabilities.ts';
import { protectKernelFiles } from '../containment/kernel-files.ts';
import { limitSharedMemory } from '../containment/limits.ts';
import { ignoreStopsOfChildren } from '../kernel/child-stops.ts';
import { expectSuccess } from '../kernel/machine-error.ts';
import { startStoppedProcess } from '../kernel/stopped-process.ts';
import { arenaSize, StringArena } from '../kernel/string-arena.ts';
import type { SyscallArgument, SyscallInjector } from '../kernel/syscall-injector.ts';
import { Tracee } from '../kernel/tracee.ts';
import { syscallInstruction } from '../kernel/vdso.ts';
import { resetInherited } from './inherited.ts';
import { type Disks, type MachineUser, type MountOptions, mountFiles } from './mounts.ts';
import type { Place } from './places.ts';
import { mapUsers } from './user-namespace.ts';

const namespaces = CLONE_NEWNS | CLONE_NEWUTS | CLONE_NEWIPC | CLONE_NEWPID | CLONE_NEWNET;
const lastPidFile = '/proc/sys/kernel/ns_last_pid';

export interface InitProcessOptions extends MountOptions {
	readonly hostname: string;
	/** The number of the next process. */
	readonly firstPid: number;
	/** See `buildSeccompFilter`. */
	readonly filter: Buffer;
}

/** A program, as `execve` takes it. */
export interface Execute {
	readonly path: string;
	readonly args: readonly string[];
	/** `name=value` */
	readonly env: readonly string[];
	readonly folder: string;
	/** Default: root. */
	readonly user?: MachineUser | undefined;
}

/** PID 1 of a machine. It holds the namespaces and mounts, is always stopped, and is the parent of each program. */
export class InitProcess {
	/** Its parent in the namespace of this process. It only exists because a PID namespace applies to children. */
	readonly #outer: Tracee;
	readonly #init!: Tracee;
	readonly #instruction!: number;
	readonly #strings!: StringArena;
	readonly #root: string;

	#disks: Disks = [];
	#endCount = (): void => {};
	/** A descriptor of `lastPidFile`, opened before `/proc/sys` became read-only. */
	#lastPidFd = -1;
	/** Whether it runs in its own user namespace. */
	readonly hasUserNamespace: boolean = false;
	/** See `mapUsers`. */
	readonly hasOneUser: boolean = false;

	/** Throws a `MachineError` if this process may not do all this. */
	constructor(options: InitProcessOptions) {
		this.#root = join(options.folder, 'root');
		ignoreStopsOfChildren();
		this.#outer = startStoppedProcess();
		try {
			this.#instruction = syscallInstruction(vdsoOf(this.#outer.tid), this.#outer);
			this.#closeInherited();
			this.hasUserNamespace = this.#separate();
			this.hasOneUser = this.hasUserNamespace && process.getuid?.() !== 0;
			this.#init = this.#fork(this.#outer);
			const strings = this.#init.inject(
				this.#instruction,
				call.mmap,
				0,
				arenaSize,
				PROT_READ | PROT_WRITE,
				MAP_PRIVATE | MAP_ANONYMOUS,
				-1,
				0,
			);
			this.#strings = new StringArena(this.#init, strings);
			this.#prepare(options);
			this.#endCount = countMachine(`/proc/${this.pid}/root/proc`);
		} catch (error) {
			this.dispose();
			throw error;
		}
	}

	#prepare(options: InitProcessOptions): void {
		const { hostname, firstPid, filter } = options;
		const injector: SyscallInjector = {
			hasUserNamespace: this.hasUserNamespace,
			run: (what, number, ...args) => this.#run(what, number, ...args),
			attempt: (number, ...args) => this.#attempt(number, ...args),
		};
		// Otherwise `kill(0)` would signal the process group of Faultline, and `/dev/tty` would be the user's terminal.
		this.#run('setsid', call.setsid);
		this.#run('umask', call.umask, 0);
		this.#disks = mountFiles(injector, options);
		const flags = O_RDWR | O_CLOEXEC;
		this.#lastPidFd = this.#run('open ns_last_pid', call.open, this.#root + lastPidFile, flags);
		limitSharedMemory(injector, this.#root);
		protectKernelFiles(injector, this.#root);
		this.#enterRoot();
		this.#run('sethostname', call.sethostname, hostname, hostname.length);
		this.#run('personality', call.personality, ADDR_NO_RANDOMIZE);
		resetInherited(injector);
		limitCapabilities(injector, this.pid);
		this.lastPid = firstPid - 1;
		this.#installFilter(filter);
	}

	/** Also reopens the standard streams: through the host's `/dev/null`, a program could change the mode or the owner of that device. */
	#enterRoot(): void {
		this.#run('chroot', call.chroot, this.#root);
		this.#run('chdir', call.chdir, '/');
		for (const fd of [0, 1, 2]) {
			this.#run('close', call.close, fd);
			this.#run('open /dev/null', call.open, '/dev/null', fd === 0 ? O_RDONLY : O_WRONLY);
		}
	}

	/** The folders whose files the machine has copies of. Those that contain others come first. */
	get mounts(): readonly Place[] {
		return this.#disks.flat();
	}

	/** The numbers of the file systems on each disk of the machine. */
	get disks(): readonly (readonly bigint[])[] {
		const root = `/proc/${this.#init.tid}/root`;
		return this.#disks.map((mounts) => mounts.map(({ inMachine }) => statSync(root + inMachine, { bigint: true }).dev));
	}

	/** Starts a program, stopped at its first instruction. Returns its host PID, or the reason why it cannot start. */
	execute({ path, args, env, folder, user }: Execute): number | string {
		this.reap();
		const child = this.#fork(this.#init);
		const strings = this.#strings;
		const inChild = new StringArena(child, strings.put(''));
		strings.clear();
		const chdir = child.inject(this.#instruction, call.chdir, inChild.put(folder));
		if (chdir < 0) {
			this.#abandon(child);
			return `the program does not see the folder ${folder}. /tmp, /run and all file systems except the root file system are not visible in the simulation`;
		}
		// A regular user is alone in the machine.
		if (user !== undefined && !this.hasOneUser) {
			child.inject(this.#instruction, call.setgroups, 0, 0);
			child.inject(this.#instruction, call.setresgid, user.gid, user.gid, user.gid);
			child.inject(this.#instruction, call.setresuid, user.uid, user.uid, user.uid);
		}
		const failure = child.execute(
			this.#instruction,
			call.execve,
			inChild.put(path),
			inChild.putList(args),
			inChild.putList(env),
		);
		// A link to `/proc/self/exe` leads to the host's shell, which the program could then change (CVE-2019-5736).
		if (failure === 0 && readlinkSync(`/proc/${child.tid}/exe`).startsWith(`${this.#root}/`)) return child.tid;
		this.#abandon(child);
		if (failure === 0) return `${path} leads out of the machine's files`;
		const isHidden = failure === linux.ENOENT && /^\/(tmp|run|dev\/shm)\//.test(path);
		return isHidden
			? `programs in the simulation do not see ${path}. Move it to the folder of your project, or out of /tmp and /run`
			: `errno ${failure}: ${path}`;
	}

	/** A child that stays would keep the machine from ending. */
	#abandon(child: Tracee): void {
		kill(child.tid, SIGKILL);
		child.wait();
	}

	/** Reaps the orphans that have ended. */
	reap(): void {
		while (this.#init.inject(this.#instruction, call.wait4, -1, 0, __WALL | 1, 0) > 0);
	}

	/** The host PID. */
	get pid(): number {
		return this.#init.tid;
	}

	/** The last PID that the machine has assigned. */
	get lastPid(): number {
		const at = this.#strings.put(Buffer.alloc(16));
		this.#run('read ns_last_pid', call.pread64, this.#lastPidFd, at, 15, 0);
		return Number(this.#init.readText(at));
	}

	set lastPid(pid: number) {
		const text = String(pid);
		this.#run('write ns_last_pid', call.pwrite64, this.#lastPidFd, text, text.length, 0);
	}

	/** Ends all processes of the machine, and unmounts its files. */
	dispose(): void {
		this.#endCount();
		for (const tracee of [this.#init, this.#outer]) {
			if (tracee === undefined) continue;
			kill(tracee.tid, SIGKILL);
			waitpid(tracee.tid, 0, __WALL);
		}
	}

	/** Programs would inherit the descriptors that the user's shell left open. */
	#closeInherited(): void {
		const inherited = readdirSync(`/proc/${this.#outer.tid}/fd`).map(Number);
		for (const fd of inherited.filter((one) => one > 2)) this.#outer.inject(this.#instruction, call.close, fd);
	}

	/** Unshares the namespaces. Returns whether it had to create a user namespace first, as it does without `CAP_SYS_ADMIN`. */
	#separate(): boolean {
		if (this.#outer.inject(this.#instruction, call.unshare, namespaces) >= 0) return false;
		expectSuccess('unshare', this.#outer.inject(this.#instruction, call.unshare, CLONE_NEWUSER));
		mapUsers(this.#outer.tid);
		expectSuccess('unshare', this.#outer.inject(this.#instruction, call.unshare, namespaces));
		return true;
	}

	#fork(parent: Tracee): Tracee {
		const before = parent.save();
		const child = new Tracee(parent.fork(this.#instruction, call.fork));
		// As an argument of `kill` or `waitpid`, 0 would mean the process group of Faultline.
		if (child.tid === 0) throw new Error('`fork` failed in the init process of the machine');
		child.wait();
		child.load();
		child.restore(before);
		child.store();
		return child;
	}

	#run(what: string, number: number, ...args: readonly SyscallArgument[]): number {
		const result = this.#attempt(number, ...args);
		expectSuccess(what, result);
		return result;
	}

	#attempt(number: number, ...args: readonly SyscallArgument[]): number {
		const values = args.map((arg) => (typeof arg === 'number' ? arg : this.#strings.put(arg)));
		const result = this.#init.inject(this.#instruction, number, ...values);
		this.#strings.clear();
		return result;
	}

	#installFilter(filter: Buffer): void {
		const program = Buffer.alloc(16);
		program.writeUInt16LE(filter.length / 8, 0);
		program.writeBigUInt64LE(BigInt(this.#strings.put(filter)), 8);
		expectSuccess('seccomp', this.#init.inject(this.#instruction, call.seccomp, 1, 0, this.#strings.put(program)));
		this.#strings.clear();
	}
}

function vdsoOf(pid: number): number {
	const vector = readFileSync(`/proc/${pid}/auxv`);
	for (let at = 0; at < vector.length; at += 16) {
		if (vector.readBigUInt64LE(at) === 33n) return Number(vector.readBigUInt64LE(at + 8));
	}
	throw new Error('This kernel has no vDSO');
}
