import { describeAction } from './connection-fault.ts';
import type { AimedFault } from './fault.ts';
import type { FaultPointCall, FaultPointPhase, FaultPointTrigger, InjectedError, PowerOutcome } from './fault-point.ts';

const verbs: Readonly<Record<FaultPointCall, string>> = {
	create: 'creates',
	open: 'opens',
	read: 'reads',
	write: 'writes to',
	sync: 'syncs',
	truncate: 'truncates',
	allocate: 'allocates space for',
	rename: 'renames',
	link: 'links',
	unlink: 'removes',
	mkdir: 'creates the directory',
	chmod: 'changes the mode of',
	chown: 'changes the owner of',
	utime: 'sets the timestamps of',
	answer: 'answers',
	request: 'sends',
};

const phases: Readonly<Record<FaultPointPhase, string>> = {
	'first-start': ' in its first start',
	recovery: ' in its recovery',
	serving: '',
	shutdown: ' in its shutdown',
};

const outcomes: Readonly<Record<PowerOutcome, string>> = {
	lost: 'only synced data and names survive',
	names: 'all names survive, but no unsynced data',
	'last-page': 'the last unsynced page of the last changed file is lost',
	'first-page': 'the first unsynced page of the last changed file is lost',
	'middle-page': 'an unsynced page in the middle of the last changed file is lost',
	zeros: 'all unsynced pages of the last changed file are lost',
	'one-file': 'only the last changed file keeps its unsynced data',
	appends: 'all names and appended data survive, but no unsynced overwrite',
};

/** Describes a triggered fault as an event: `n1 is killed right after it truncates state.json`. */
export function describeTriggeredEvent(fault: AimedFault): string {
	const [node] = fault.nodes;
	const { at } = fault;
	if (fault.kind === 'syscall-error') return `${node} gets ${describeError(fault.error)} when it ${describeCall(at)}`;
	if (fault.kind === 'syscall-slow') return `a thread of ${node} blocks while it ${describeCall(at)}`;
	if (fault.kind !== 'crash') return `${node} ${describeCall(at)}, and ${describeAction(fault)}`;
	const moment = `${at.call === 'sync' ? 'while' : 'right after'} it ${describeCall(at)}`;
	if (fault.unsynced === undefined) return `${node} is killed ${moment}`;
	const outcome = fault.outcome ?? (fault.unsynced === 'lost' ? 'lost' : undefined);
	return `${node} loses power ${moment}, and ${outcome === undefined ? 'a part of its unsynced writes is lost' : outcomes[outcome]}`;
}

function describeCall({ phase, call, target, matching }: FaultPointTrigger): string {
	if (matching !== undefined) return `${matching.verb} ${target}`;
	return `${verbs[call]} ${describeTarget(call, target)}${phases[phase]}`;
}

/** A message of an unknown protocol is named after its port. */
function describeTarget(call: FaultPointTrigger['call'], target: string): string {
	if (call === 'answer') return `\`${target}\``;
	if (call !== 'request') return target;
	return `${target.startsWith('port ') ? `a message on ${target}` : `\`${target}\``} to another node`;
}

function describeError(error: InjectedError): string {
	return error === 'short-write' ? 'a short write, then ENOSPC,' : error;
}
