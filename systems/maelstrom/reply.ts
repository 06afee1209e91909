import { type JsonValue, type MessageBody, truncate } from '../../harness/model/index.ts';

/** A reply lacks a field that the protocol requires, or the field has the wrong type. */
export class ReplyError extends Error {
	override readonly name = 'ReplyError';
}

/** The fields of a reply. Every method throws a `ReplyError` that names the field; additional fields are ignored. */
export class MaelstromReply {
	readonly #body: MessageBody;

	constructor(body: MessageBody) {
		this.#body = body;
	}

	any(field: string): JsonValue {
		const value = (this.#body as Readonly<Record<string, JsonValue | undefined>>)[field];
		if (value !== undefined) return value;
		throw new ReplyError(`\`${this.#body.type}\` has no field \`${field}\``);
	}

	integer(field: string): number {
		const value = this.any(field);
		if (Number.isInteger(value)) return value as number;
		throw this.#unexpected(field, 'a whole number', value);
	}

	/** `null` counts as an empty list, because Go encodes an empty slice like that. */
	list(field: string): readonly JsonValue[] {
		const value = this.any(field) ?? [];
		if (Array.isArray(value)) return value;
		throw this.#unexpected(field, 'a list', value);
	}

	/** `null` counts as an empty object. */
	object(field: string): { readonly [name: string]: JsonValue } {
		const value = this.any(field) ?? {};
		if (typeof value === 'object' && !Array.isArray(value)) return value as { readonly [name: string]: JsonValue };
		throw this.#unexpected(field, 'an object', value);
	}

	#unexpected(field: string, expected: string, value: JsonValue): ReplyError {
		const got = truncate(JSON.stringify(value), 100);
		return new ReplyError(`Expected the field \`${field}\` of \`${this.#body.type}\` to be ${expected}, got ${got}`);
	}
}
