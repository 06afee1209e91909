import { PR_GET_KEEPCAPS } from '../../../../shared/linux-abi/process.ts';
import { call } from '../../../../shared/linux-abi/syscall-numbers.ts';
import { registers } from '../../../../shared/linux-abi/x86-64/registers.ts';
import { linux } from '../../kernel/errors.ts';
import { changeIds, type Ids } from '../../process/credentials.ts';
import { passthrough, type SyscallOutcome } from '../../process/outcome.ts';
import type { Thread } from '../../process/process.ts';
import type { ProgramState } from '../../program/program-state.ts';
import type { Handler, Handlers } from '../handler.ts';

/** The kernel tracks credentials, except on a single-user machine. There the tracer emulates them. */
const ifSingleUser =
	(handler: (thread: Thread) => SyscallOutcome) =>
	({ machine }: ProgramState, thread: Thread): SyscallOutcome =>
		machine.hasOneUser ? handler(thread) : passthrough;

type Kind = 'user' | 'group';

const get = (kind: Kind, which: keyof Ids): Handler => ifSingleUser(({ process }) => process.credentials[kind][which]);

const getAll = (kind: Kind): Handler =>
	ifSingleUser(({ process, tracee }) => {
		const { real, effective, saved } = process.credentials[kind];
		for (const [i, id] of [real, effective, saved].entries()) tracee.writeU32(tracee.arg(i), id);
		return 0;
	});

/** @param wanted what the syscall asks for, with -1 for what stays */
const set = (kind: Kind, wanted: (thread: Thread, ids: Ids) => Ids): Handler =>
	ifSingleUser((thread) => {
		const { process } = thread;
		const before = process.credentials;
		const changed = changeIds(before[kind], wanted(thread, before[kind]), before.canSetIds);
		if (changed === undefined) return -linux.EPERM;
		process.credentials = { ...before, [kind]: changed };
		if (kind === 'group' || changed.effective === before.user.effective) return 0;
		if (changed.effective !== 0) return queryKeepCaps(thread);
		process.credentials = { ...process.credentials, canSetIds: true };
		return 0;
	});

/** Replaces the syscall with `prctl(PR_GET_KEEPCAPS)`. */
function queryKeepCaps(thread: Thread): SyscallOutcome {
	const { tracee, process } = thread;
	thread.changed = tracee.save();
	tracee.set(registers.originalRax, call.prctl);
	tracee.setArg(0, PR_GET_KEEPCAPS);
	tracee.store();
	return (keeps) => {
		process.credentials = { ...process.credentials, canSetIds: process.credentials.canSetIds && keeps === 1 };
		return 0;
	};
}

/** `setuid`: root changes all three numbers, and others only the effective one. */
const one = ({ tracee, process }: Thread): Ids => {
	const id = tracee.int(0);
	return process.credentials.canSetIds
		? { real: id, effective: id, saved: id }
		: { real: -1, effective: id, saved: -1 };
};
/** `setreuid`: who changes the real number changes the saved one too. */
const two = ({ tracee }: Thread, ids: Ids): Ids => {
	const real = tracee.int(0);
	const effective = tracee.int(1);
	const changesSaved = real !== -1 || (effective !== -1 && effective !== ids.real);
	return { real, effective, saved: changesSaved && effective !== -1 ? effective : -1 };
};
const three = ({ tracee }: Thread): Ids => ({ real: tracee.int(0), effective: tracee.int(1), saved: tracee.int(2) });

/** User and group IDs of processes. */
export const credentialSyscalls: Handlers = {
	[call.getuid]: get('user', 'real'),
	[call.geteuid]: get('user', 'effective'),
	[call.getgid]: get('group', 'real'),
	[call.getegid]: get('group', 'effective'),
	[call.getresuid]: getAll('user'),
	[call.getresgid]: getAll('group'),
	[call.setuid]: set('user', one),
	[call.setgid]: set('group', one),
	[call.setreuid]: set('user', two),
	[call.setregid]: set('group', two),
	[call.setresuid]: set('user', three),
	[call.setresgid]: set('group', three),
	[call.setfsuid]: get('user', 'effective'),
	[call.setfsgid]: get('group', 'effective'),
	[call.getgroups]: ifSingleUser(({ process, tracee }) => {
		const { groups } = process.credentials;
		const size = tracee.int(0);
		if (size === 0) return groups.length;
		if (size < groups.length) return -linux.EINVAL;
		for (const [i, id] of groups.entries()) tracee.writeU32(tracee.arg(1) + 4 * i, id);
		return groups.length;
	}),
	[call.setgroups]: ifSingleUser(({ process, tracee }) => {
		if (!process.credentials.canSetIds) return -linux.EPERM;
		const list = tracee.arg(1);
		const groups = Array.from({ length: tracee.int(0) }, (_, i) => tracee.readU32(list + 4 * i) ?? 0);
		process.credentials = { ...process.credentials, groups };
		return 0;
	}),
};
