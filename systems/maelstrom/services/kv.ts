import { canonicalJson, type JsonValue } from '../../../harness/model/index.ts';
import { errorReply, type ServiceBody } from './define-service.ts';

export const textOf = (value: JsonValue | undefined): string => canonicalJson(value ?? null);

/** @param value the current value; `undefined` if the key does not exist */
export function read(value: JsonValue | undefined, { key }: ServiceBody): ServiceBody {
	return value === undefined ? noSuchKey(key) : { type: 'read_ok', value };
}

/** The error of a compare-and-set, or undefined if it may write `to`. */
export function casError(value: JsonValue | undefined, request: ServiceBody): ServiceBody | undefined {
	if (value === undefined) return request['create_if_not_exists'] === true ? undefined : noSuchKey(request['key']);
	if (textOf(value) === textOf(request['from'])) return undefined;
	return errorReply('preconditionFailed', `expected ${textOf(request['from'])}, but the value is ${textOf(value)}`);
}

function noSuchKey(key: JsonValue | undefined): ServiceBody {
	return errorReply('keyDoesNotExist', `there is no key ${textOf(key)}`);
}
