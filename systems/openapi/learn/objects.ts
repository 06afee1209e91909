import { createdId, type Fields, isFields, type JsonValue, objectIn } from '../../../harness/model/index.ts';
import { creationAt, type Place, pathOf, type Thing } from '../learned.ts';
import { makeValues, type Recipes } from '../recipe.ts';
import { type Answer, isAbsent, isOk, type Send } from '../requests.ts';

/** Numbers for new values. One client learns, so each number is used once. */
export class Numbers {
	#last = 1000;
	next(): number {
		return ++this.#last;
	}
}

/** Creates and reads objects of one resource. */
export class Objects {
	readonly #send: Send;
	readonly numbers: Numbers;
	place: Place;
	fields: Recipes = {};

	constructor(send: Send, numbers: Numbers, place: Place) {
		this.#send = send;
		this.numbers = numbers;
		this.place = place;
	}

	/** `thing` is missing if the service refused, or does not say which object it has created. */
	async create(
		chosen: Fields = {},
	): Promise<{ readonly answer: Answer; readonly sent: Fields; readonly thing?: Thing }> {
		const n = this.numbers.next();
		const sent = { ...makeValues(this.fields, n), ...chosen };
		const { id: chosenId, ...request } = creationAt(this.place, sent, n);
		const answer = await this.#send(request);
		const id = isOk(answer) ? (chosenId ?? createdId(this.place, answer.body, sent)) : undefined;
		return { answer, sent, ...(id !== undefined && { thing: { id, sent } }) };
	}

	/** The object; null if there is none; undefined if the answer says neither. */
	async read({ id }: Pick<Thing, 'id'>): Promise<Fields | null | undefined> {
		const answer = await this.#send({ method: 'GET', path: pathOf(this.place.item, { id }) });
		if (isAbsent(answer)) return null;
		const object: JsonValue | undefined = isOk(answer) ? objectIn(answer.body) : undefined;
		return isFields(object) ? object : undefined;
	}

	send(method: string, template: string, thing: Thing, body?: Fields, contentType?: string): Promise<Answer> {
		return this.#send({ method, path: pathOf(template, thing), body, contentType });
	}
}
