import type { NatsError } from 'nats';
import { type Completion, type OperationOutcome, textOfError } from '../../../harness/model/index.ts';

/** Codes (`err_code`) with which JetStream refuses a message before it stores it. README.md says when each of them occurs. */
const refusals: readonly number[] = [10_054, 10_071, 10_164];
/** The server's answer when nobody subscribes to the subject, not even a stream. */
export const noResponders = '503';
/** The `err_code`s of requests about a stream, a consumer or a message that does not exist. */
export const noStream = 10_059;
export const noConsumer = 10_014;
export const noMessage = 10_037;
export function hasErrorCode(error: unknown, code: number): boolean {
	return (error as Partial<NatsError>).api_error?.err_code === code;
}

/** Whether this error is a response from the server, in which case the connection is healthy. */
export function isAnswer(error: Error): boolean {
	const { code, api_error: refusal } = error as Partial<NatsError>;
	return refusal !== undefined || code === noResponders;
}

/** Classifies the error of a publish as `fail` or `info`. Unlisted errors are indeterminate. */
export function completionOf(error: Error): Exclude<Completion, { readonly type: 'ok' }> {
	const { code, api_error: refusal } = error as Partial<NatsError>;
	const isRefused = refusal === undefined ? code === noResponders : refusals.includes(refusal.err_code ?? 0);
	return { type: isRefused ? 'fail' : 'info', outcome: outcomeOf(error), error: describe(error) };
}

function describe(error: Error): string {
	const { code, api_error: refusal } = error as Partial<NatsError>;
	if (refusal !== undefined) return `${refusal.err_code} ${refusal.description}`;
	if (code === noResponders) return `${code} no stream, or no leader`;
	return code === undefined || code === error.message ? textOfError(error) : `${code} ${textOfError(error)}`;
}

/** Only the leader of a stream subscribes to its subjects, so nobody responds during an election. */
function outcomeOf(error: Error): OperationOutcome {
	const { code, api_error: answer } = error as Partial<NatsError>;
	if (answer === undefined) return code === noResponders ? 'redirected' : 'unavailable';
	if (refusals.includes(answer.err_code ?? 0)) return 'refused';
	return answer.code === 503 ? 'unavailable' : 'error';
}
