import childProcess from 'node:child_process';
import { closeSync, openSync, readFileSync, readSync, writeSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { allocate, errno, mmap, sigaction, syscall, tsc, viewAt, withRdtsc } from '../../../shared/linux-abi/libc.ts';
import { MAP_ANONYMOUS, MAP_PRIVATE, PROT_EXEC, PROT_READ, PROT_WRITE } from '../../../shared/linux-abi/mman.ts';
import { SIGSEGV } from '../../../shared/linux-abi/signal.ts';
import {
	kernelClockGettime,
	kernelGettimeofday,
	kernelTime,
	rdtscHandler,
} from '../../../shared/linux-abi/stubs/code.generated.ts';
import { call } from '../../../shared/linux-abi/syscall-numbers.ts';
import { readVdso } from '../kernel/vdso.ts';

let users = 0;
let isPatched = false;

/**
 * Makes `rdtsc` trap in this thread, as it does in the tracees. Otherwise each context switch between them changes a control register,
 * which is slow in a VM. Node.js then reads the time with syscalls.
 */
export function disableRdtsc(): void {
	if (users++ > 0) return;
	if (!isPatched) {
		patchOwnVdso();
		installRdtscHandler();
		exemptChildren();
	}
	isPatched = true;
	setTsc(true);
}

/** Call it once for each `disableRdtsc`. */
export function restoreRdtsc(): void {
	if (--users === 0) setTsc(false);
}

/** PR_SET_TSC: PR_TSC_SIGSEGV or PR_TSC_ENABLE */
function setTsc(isForbidden: boolean): void {
	syscall(call.prctl, 26, isForbidden ? 2 : 1);
	tsc.isForbidden = isForbidden;
}

/** A child would inherit the trap and crash. Libraries and the user's tests start children too, so this wraps every way to start one. */
function exemptChildren(): void {
	const wrap = (owner: object, name: string): void => {
		const apply = (...call: Parameters<typeof Reflect.apply>): unknown => withRdtsc(() => Reflect.apply(...call));
		Reflect.set(owner, name, new Proxy(Reflect.get(owner, name), { apply }));
	};
	wrap(childProcess.ChildProcess.prototype, 'spawn');
	for (const name of ['spawnSync', 'execSync', 'execFileSync']) wrap(childProcess, name);
	syncBuiltinESMExports();
}

function patchOwnVdso(): void {
	const vector = readFileSync('/proc/self/auxv');
	let base = 0;
	for (let at = 0; at < vector.length; at += 16) {
		if (vector.readBigUInt64LE(at) === 33n) base = Number(vector.readBigUInt64LE(at + 8));
	}
	const memory = openSync('/proc/self/mem', 'r+');
	const image = Buffer.alloc(8192);
	readSync(memory, image, 0, image.length, base);
	const { symbols } = readVdso(image);
	const stubs = {
		__vdso_clock_gettime: kernelClockGettime,
		__vdso_gettimeofday: kernelGettimeofday,
		__vdso_time: kernelTime,
	};
	for (const [name, { bytes }] of Object.entries(stubs))
		writeSync(memory, bytes, 0, bytes.length, base + symbols.get(name)!);
	closeSync(memory);
}

/** The size of `struct sigaction`. Its first field is the handler. */
const actionSize = 152;

/**
 * Installs `rdtsc-handler.c`, so that this process survives `rdtsc` in a thread where it traps. Node.js executes that instruction since
 * version 24: a library in V8 measures how long locks wait.
 */
function installRdtscHandler(): void {
	const action = allocate(actionSize);
	sigaction(SIGSEGV, 0, action.address);
	const page = mmap(0, 4096, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	if (page < 0) throw new Error(`mmap: errno ${errno()}`);
	const memory = viewAt(page, 4096);
	rdtscHandler.bytes.copy(memory);
	action.bytes.copy(memory, rdtscHandler.labels.previousHandler, 0, 8);
	if (syscall(call.mprotect, page, 4096, PROT_READ | PROT_EXEC) < 0) throw new Error(`mprotect: errno ${errno()}`);
	action.bytes.writeBigUInt64LE(BigInt(page), 0);
	sigaction(SIGSEGV, action.address, 0);
}
