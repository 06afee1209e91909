import { readdirSync, readFileSync, statSync } from 'node:fs';
import { call } from '../call-numbers.ts';
import { syscallInstruction } from '../clock/vdso.ts';
import { kill, waitpid } from '../libc.ts';
import { Tracee } from '../tracee.ts';
import { resetInherited } from './inherited.ts';
import { expectDone } from './machine-error.ts';
import { type Disks, type ImageFiles, mountFiles, type User } from './mounts.ts';
import { startStub } from './stub.ts';
import { mapUsers, userNamespace } from './user-namespace.ts';

/** mount, uts, ipc, pid, net */
const namespaces = 0x20000 | 0x04000000 | 0x08000000 | 0x20000000 | 0x40000000;
const noRandomAddresses = 0x40000;
const allThreads = 0x40000000;
const textsSize = 262_144;
const lastPidFile = '/proc/sys/kernel/ns_last_pid';
const noSuchFile = 2;
const signals = { kill: 9 } as const;

export interface HolderOptions {
	readonly hostname: string;
	/** Contains `upper` and `work` for the overlay, and `root`, where it is mounted. */
	readonly folder: string;
	/** See `mountFiles`. */
	readonly image?: ImageFiles | undefined;
	/** The number of the next process. */
	readonly firstPid: number;
	/** See `filterOf`. */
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
	readonly user?: User | undefined;
}

/** Memory of a stopped process in which the supervisor writes the texts of a system call. */
class Texts {
	readonly #tracee: Tracee;
	readonly #start: number;
	#next: number;

	constructor(tracee: Tracee, start: number) {
		this.#tracee = tracee;
		this.#start = start;
		this.#next = start;
	}

	put(content: string | Buffer): number {
		const bytes = typeof content === 'string' ? Buffer.from(`${content}\0`) : content;
		const at = this.#next;
		this.#next += Math.ceil(bytes.length / 8) * 8;
		if (this.#next - this.#start > textsSize) throw new Error('The command line and its variables are too long');
		this.#tracee.write(at, bytes);
		return at;
	}

	/** The address of a list of texts, as `execve` takes it. */
	putList(texts: readonly string[]): number {
		const list = Buffer.alloc(8 * (texts.length + 1));
		for (const [i, text] of texts.entries()) list.writeBigUInt64LE(BigInt(this.put(text)), i * 8);
		return this.put(list);
	}

	clear(): void {
		this.#next = this.#start;
	}
}

/**
 * The first process of a machine. It owns the machine's namespaces and mounts, is always stopped, and is the parent of each program.
 */
export class Holder {
	/** Its parent in the namespace of this process. It only exists because a PID namespace applies to children. */
	readonly #outer: Tracee;
	readonly #init!: Tracee;
	readonly #instruction!: number;
	readonly #texts!: Texts;

	#disks: Disks = [];
	/** Whether it has a namespace for users of its own. */
	readonly isOrdinary: boolean = false;
	/** See `mapUsers`. */
	readonly hasOneUser: boolean = false;

	/** Throws a `MachineError` if this process may not do all this. */
	constructor(options: HolderOptions) {
		this.#outer = startStub();
		try {
			this.#instruction = syscallInstruction(vdsoOf(this.#outer.tid), this.#outer);
			this.#closeInherited();
			this.isOrdinary = this.#separate();
			this.hasOneUser = this.isOrdinary && process.getuid?.() !== 0;
			this.#init = this.#fork(this.#outer);
			const texts = this.#init.inject(this.#instruction, call.mmap, 0, textsSize, 3, 0x22, -1, 0);
			this.#texts = new Texts(this.#init, texts);
			this.#prepare(options);
		} catch (error) {
			this.dispose();
			throw error;
		}
	}

	#prepare({ hostname, folder, image, firstPid, filter }: HolderOptions): void {
		this.#disks = mountFiles(
			{
				isOrdinary: this.isOrdinary,
				run: (what, number, ...args) => this.#run(what, number, ...args),
				attempt: (number, ...args) => this.#attempt(number, ...args),
			},
			folder,
			image,
		);
		this.#run('sethostname', call.sethostname, hostname, hostname.length);
		this.#run('personality', call.personality, noRandomAddresses);
		resetInherited((what, number, ...args) => this.#run(what, number, ...args));
		this.lastPid = firstPid - 1;
		this.#installFilter(filter);
	}

	/** The folders whose files the machine has copies of. Those that contain others come first. */
	get mounts(): readonly string[] {
		return this.#disks.flat();
	}

	/** The numbers of the file systems on each disk of the machine. */
	get disks(): readonly (readonly bigint[])[] {
		const root = `/proc/${this.#init.tid}/root`;
		return this.#disks.map((mounts) => mounts.map((path) => statSync(root + path, { bigint: true }).dev));
	}

	/** Starts a program. It is stopped at its first instruction, with the number that is returned. */
	execute({ path, args, env, folder, user }: Execute): number | string {
		this.#reap();
		const child = this.#fork(this.#init);
		const texts = this.#texts;
		const inChild = new Texts(child, texts.put(''));
		texts.clear();
		const chdir = child.inject(this.#instruction, call.chdir, inChild.put(folder));
		if (chdir < 0) {
			this.#abandon(child);
			return `the program does not see the folder ${folder}. /tmp, /run and other file systems than that of / are not visible in the simulation`;
		}
		// An ordinary user is alone in the machine.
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
		if (failure === 0) return child.tid;
		this.#abandon(child);
		const isHidden = failure === noSuchFile && /^\/(tmp|run|dev\/shm)\//.test(path);
		return isHidden
			? `programs in the simulation do not see ${path}. Move it to the folder of your project, or out of /tmp and /run`
			: `errno ${failure}: ${path}`;
	}

	/** A child that stays would keep the machine from ending. */
	#abandon(child: Tracee): void {
		kill(child.tid, signals.kill);
		child.wait();
	}

	/** Forgets the ended children. */
	#reap(): void {
		while (this.#init.inject(this.#instruction, call.wait4, -1, 0, allThreads | 1, 0) > 0);
	}

	/** Its number in the namespace of this process. */
	get pid(): number {
		return this.#init.tid;
	}

	/** The number of the machine's newest process. The next one gets the number after it. */
	get lastPid(): number {
		const fd = this.#run('open ns_last_pid', call.open, lastPidFile, 0, 0);
		const at = this.#texts.put(Buffer.alloc(16));
		this.#init.inject(this.#instruction, call.read, fd, at, 16);
		const text = this.#init.readText(at);
		this.#texts.clear();
		this.#run('close', call.close, fd);
		return Number(text);
	}

	set lastPid(pid: number) {
		const fd = this.#run('open ns_last_pid', call.open, lastPidFile, 1, 0);
		const text = String(pid);
		this.#run('write ns_last_pid', call.write, fd, text, text.length);
		this.#run('close', call.close, fd);
	}

	/** Ends all processes of the machine, and unmounts its files. */
	dispose(): void {
		for (const tracee of [this.#init, this.#outer]) {
			if (tracee === undefined) continue;
			kill(tracee.tid, signals.kill);
			waitpid(tracee.tid, 0, allThreads);
		}
	}

	/** Programs would find the descriptors that the caller of Faultline left open. */
	#closeInherited(): void {
		const inherited = readdirSync(`/proc/${this.#outer.tid}/fd`).map(Number);
		for (const fd of inherited.filter((one) => one > 2)) this.#outer.inject(this.#instruction, call.close, fd);
	}

	/** Gives the machine namespaces of its own. Returns whether it needed one for users first, as without the power of root. */
	#separate(): boolean {
		if (this.#outer.inject(this.#instruction, call.unshare, namespaces) >= 0) return false;
		expectDone('unshare', this.#outer.inject(this.#instruction, call.unshare, userNamespace));
		mapUsers(this.#outer.tid);
		expectDone('unshare', this.#outer.inject(this.#instruction, call.unshare, namespaces));
		return true;
	}

	#fork(parent: Tracee): Tracee {
		const before = parent.save();
		const child = new Tracee(parent.fork(this.#instruction, call.fork));
		child.wait();
		child.load();
		child.restore(before);
		child.store();
		return child;
	}

	#run(what: string, number: number, ...args: readonly (number | string | Buffer)[]): number {
		const result = this.#attempt(number, ...args);
		expectDone(what, result);
		return result;
	}

	#attempt(number: number, ...args: readonly (number | string | Buffer)[]): number {
		const values = args.map((arg) => (typeof arg === 'number' ? arg : this.#texts.put(arg)));
		const result = this.#init.inject(this.#instruction, number, ...values);
		this.#texts.clear();
		return result;
	}

	#installFilter(filter: Buffer): void {
		const program = Buffer.alloc(16);
		program.writeUInt16LE(filter.length / 8, 0);
		program.writeBigUInt64LE(BigInt(this.#texts.put(filter)), 8);
		expectDone('seccomp', this.#init.inject(this.#instruction, call.seccomp, 1, 0, this.#texts.put(program)));
		this.#texts.clear();
	}
}

function vdsoOf(pid: number): number {
	const vector = readFileSync(`/proc/${pid}/auxv`);
	for (let at = 0; at < vector.length; at += 16) {
		if (vector.readBigUInt64LE(at) === 33n) return Number(vector.readBigUInt64LE(at + 8));
	}
	throw new Error('This kernel has no vDSO');
}
