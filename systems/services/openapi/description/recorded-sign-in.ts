import { type JsonValue, shape } from '../../../../harness/model/index.ts';

/**
 * How a recorded user has signed in: the extension `x-faultline-sign-in` of a description. In each string, `${NAME}` is an environment
 * variable, `{steps.0.token}` is an output of a step (`outputsOf`), and `{cookies.csrftoken}` is a cookie that a step has set.
 */
export interface RecordedSignIn extends RequestCredentials {
	/** The requests that register the user, and that return its token or set its cookies. */
	readonly steps: readonly SignInStep[];
}

/** What a request carries beside the cookies that earlier steps have set. */
export interface RequestCredentials {
	readonly headers?: Readonly<Record<string, string>> | undefined;
	/** `user:password` for HTTP Basic authentication (RFC 7617). */
	readonly basic?: string | undefined;
}

export interface SignInStep extends RequestCredentials {
	readonly method: string;
	/** With the query. */
	readonly path: string;
	readonly contentType?: string | undefined;
	readonly body?: JsonValue | undefined;
}

const { array, json, object, optional, record, string } = shape;
const credentials = { headers: optional(record(string)), basic: optional(string) };
const step = object<SignInStep>({
	...credentials,
	method: string,
	path: string,
	contentType: optional(string),
	body: optional(json),
});
const recordedSignIn = object<RecordedSignIn>({ ...credentials, steps: array(step) });

/** Throws for an invalid value, because users edit it. */
export function readSignIn(value: unknown): RecordedSignIn | undefined {
	if (value === undefined || shape.hasShape(value, recordedSignIn)) return value;
	throw new Error(`\`x-faultline-sign-in${recordedSignIn.wrongPart(value)}\` is missing or has a wrong type`);
}
