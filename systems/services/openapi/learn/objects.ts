import {
	type ApiResource,
	createdId,
	type Fields,
	formOf,
	isFields,
	type JsonValue,
	objectIn,
} from '../../../../harness/model/index.ts';
import { type CreatedObject, creationAt, pathOf, type ResourceLocation } from '../learned.ts';
import { makeValues, type Recipes } from '../recipe.ts';
import { type ApiResponse, isAbsent, isOk, type SendApiRequest } from '../requests.ts';
import { retryServerErrors, type Sleep } from './retry.ts';

/** Numbers for new values. One client learns, so each number is used once. */
export class Numbers {
	#last: number;

	constructor(first = 1001) {
		this.#last = first - 1;
	}

	next(): number {
		return ++this.#last;
	}
}

/** What learning needs from its client. */
export interface LearningSession {
	readonly send: SendApiRequest;
	readonly sleep: Sleep;
	readonly numbers: Numbers;
}

/** The result of a read: null if the object does not exist, undefined if the response says neither. */
export type ObjectReading = Fields | null | undefined;

/** The polling delays for a change that is not visible yet, in milliseconds. They add up to 2.5 s. */
const pollsMs = [5, 10, 20, 40, 75, ...Array.from({ length: 7 }, () => 100), ...Array.from({ length: 5 }, () => 330)];
/** After this many consecutive unsuccessful waits, stop waiting for this resource. */
const failedWaitsMax = 2;

/** Creates and reads objects of one resource. */
export class Objects {
	readonly #session: LearningSession;
	readonly numbers: Numbers;
	location: ResourceLocation;
	fields: Recipes = {};
	/** Whether a request got status 202, or its effect was visible only after a wait. */
	isAsynchronous = false;
	/** The bodies of the responses to requests whose effect a read has shown. */
	readonly successes: JsonValue[] = [];
	/** The last unsuccessful response to a request for an object, by method. */
	readonly failures: Map<string, ApiResponse> = new Map();
	#vainWaits = 0;

	constructor(session: LearningSession, location: ResourceLocation) {
		this.#session = session;
		this.numbers = session.numbers;
		this.location = location;
	}

	/** `object` is missing if the service refused, or does not say which object it has created. Each retry has new values. */
	async create(
		chosen: Fields = {},
	): Promise<{ readonly answer: ApiResponse; readonly sent: Fields; readonly object?: CreatedObject }> {
		let sent: Fields = {};
		let chosenId: string | undefined;
		const answer = await this.retry(() => {
			const n = this.numbers.next();
			sent = { ...makeValues(this.fields, n), ...chosen };
			const { id, ...request } = creationAt(this.location, sent, n);
			chosenId = id;
			return this.#session.send(request);
		});
		this.isAsynchronous ||= answer.status === 202;
		const id = isOk(answer) ? (chosenId ?? createdId(this.location, answer.body, sent)) : undefined;
		return { answer, sent, ...(id !== undefined && { object: { id, sent } }) };
	}

	/** Creates an object that further requests find. It is read only in an asynchronous service, so that no cache holds it. */
	async createVisible(chosen: Fields = {}): Promise<CreatedObject | undefined> {
		const { object } = await this.create(chosen);
		return object && this.isAsynchronous && !(await this.readUntil(object, Boolean)) ? undefined : object;
	}

	async read({ id }: Pick<CreatedObject, 'id'>): Promise<ObjectReading> {
		const answer = await this.#session.send({ method: 'GET', path: pathOf(this.location.item, { id }) });
		if (isAbsent(answer)) return null;
		const object = isOk(answer) && answer.status !== 202 ? objectIn(answer.body) : undefined;
		return isFields(object) ? object : undefined;
	}

	/**
	 * Reads an object until it is as expected, and returns the last result.
	 *
	 * @param mayBeLate whether there is a reason to read more than once
	 */
	async readUntil(
		object: Pick<CreatedObject, 'id'>,
		isExpected: (reading: ObjectReading) => boolean,
		mayBeLate: boolean = this.isAsynchronous,
	): Promise<ObjectReading> {
		let reading = await this.read(object);
		if (isExpected(reading) || !mayBeLate || this.#vainWaits >= failedWaitsMax) return reading;
		this.#vainWaits++;
		for (const waitMs of pollsMs) {
			await this.#session.sleep(waitMs);
			reading = await this.read(object);
			if (!isExpected(reading)) continue;
			this.#vainWaits = 0;
			this.isAsynchronous = true;
			break;
		}
		return reading;
	}

	/** The part of a learned resource that says which responses mean success. */
	responseForms(): Pick<ApiResource, 'responseForms' | 'objectFields'> {
		const objectFields = [this.location.idField, ...Object.keys(this.fields)];
		return { objectFields, responseForms: [...new Set(this.successes.map((body) => formOf(body, objectFields)))] };
	}

	/** Sends a request for an object once. */
	async send(method: string, template: string, object: CreatedObject, body?: Fields): Promise<ApiResponse> {
		const answer = await this.#session.send({ method, path: pathOf(template, object), body });
		this.isAsynchronous ||= answer.status === 202;
		if (!isOk(answer)) this.failures.set(method, answer);
		return answer;
	}

	/** Retries an idempotent request while it gets a 5xx. */
	retry(attempt: () => Promise<ApiResponse>): Promise<ApiResponse> {
		return retryServerErrors(attempt, this.#session.sleep);
	}
}
