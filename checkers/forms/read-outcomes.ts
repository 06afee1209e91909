import type { JsonValue } from '../../harness/model/index.ts';
import { same } from '../shared/canonical.ts';
import { isVersioned } from './arguments.ts';
import type { Calls, FormCall } from './calls.ts';
import type { Expected } from './refusals.ts';

const isBoolean = (value: JsonValue) => typeof value === 'boolean';

/** Whether the answer repeats the argument, as a successful operation does in Jepsen. 0 is an argument like any other. */
export function isEcho({ input, output }: FormCall): boolean {
	return same(input, output);
}

function flag(form: string, meaning: string): Expected {
	return { form, meanings: `${meaning}, or info (unknown outcome)`, fits: isBoolean };
}

export const tookEffect: Expected = flag('true, false or the argument', 'true (it took effect), false (it did not)');

/** Reads whether an element is in a set. */
export function readPresence(calls: Calls): void {
	calls.requireAnswers(({ output }) => isBoolean(output), flag('true or false', 'true (present), false (absent)'));
}

/** Reads whether `add` or `remove` changed a set. Nil and the argument say nothing about it. */
export function readChanges(calls: Calls): void {
	const saysNothing = (call: FormCall) => call.output === null || isEcho(call);
	if (calls.answered.every(saysNothing)) {
		for (const call of calls.answered) if (isBoolean(call.output)) calls.setOutput(call, null);
		return;
	}
	const expected = flag('true, false or the argument', 'true (the set changed), false (it did not), null (either)');
	calls.requireAnswers((call) => isBoolean(call.output) || saysNothing(call), expected);
}

/** Reads whether a `cas` swapped, or a lock was granted or released. */
export function readSuccess(calls: Calls): void {
	readPermission(calls);
	for (const call of calls.answered) if (call.output === false) calls.fail(call);
}

/** Nil is a success only if the function has no other answer for one. Beside true, many clients use it for false. */
export function readPermission(calls: Calls): void {
	const isNilSuccess = calls.answered.every(({ output }) => output === null || output === false);
	const canRead = (call: FormCall) => (call.output === null ? isNilSuccess : isBoolean(call.output) || isEcho(call));
	calls.requireAnswers(canRead, tookEffect);
}

/** Reads the answer of a write in `versioned-kv`. */
export function readNewVersions(calls: Calls): void {
	const canRead = (call: FormCall) => isBoolean(call.output ?? true) || isVersioned(call.output) || isEcho(call);
	calls.requireAnswers(canRead, { ...tookEffect, form: 'true, false or {"version": 1}' });
}
