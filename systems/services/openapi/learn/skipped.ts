import type { ApiResponse } from '../requests.ts';

interface SkipDetails {
	/** The status with which the service refused a request. */
	readonly status?: ApiResponse['status'];
	/** The path parameter for which no value is known. */
	readonly parameter?: string | undefined;
}

/** Why a resource or an operation cannot be tested. */
export class Skipped {
	readonly #reason: string;
	readonly #details: SkipDetails;

	constructor(reason: string, details: SkipDetails = {}) {
		this.#reason = reason.replace(/\s+/g, ' ').trim();
		this.#details = details;
	}

	/** The reason, and the hint that may help. It names the resource, and one of the fields of the request. */
	describe(name: string, fields: readonly string[]): string {
		const advice = this.#adviceFor(name, fields);
		return advice === '' ? this.#reason : `${this.#reason}. ${advice}`;
	}

	#adviceFor(name: string, fields: readonly string[]): string {
		const { status, parameter } = this.#details;
		if (parameter !== undefined) return `Add a hint: \`{${parameter}} = …\``;
		if (status === 401) return 'Add a hint: `header Authorization: …`';
		if (status === 403) return 'Add a hint for a user with this permission: `header Authorization: …`';
		if (typeof status !== 'number' || ![400, 409, 422].includes(status)) return '';
		// The reason quotes the response, which may name the invalid field.
		const isNamed = (field: string) => new RegExp(`\\b${field.replaceAll(/\W/g, '.')}\\b`, 'i').test(this.#reason);
		const field = fields.find(isNamed);
		return field === undefined
			? 'Show a valid request with `--learn-from`'
			: `Add a hint with a valid value: \`${name}.${field} = …\``;
	}
}
