import {
	type ApiEffect,
	type ApiResource,
	asJson,
	type Fault,
	type FaultEvent,
	History,
	type JsonValue,
	type Lesson,
	learn,
	outcomeOfStatus,
} from '../../../harness/model/index.ts';

/** Items with a unique name, a color and a stock. */
export const items: ApiResource = {
	name: 'items',
	route: '/items',
	collection: '/items',
	item: '/items/{}',
	idField: 'id',
	tracked: ['name', 'color', 'stock'],
	identifying: ['name'],
	volatile: [],
	objectFields: ['id', 'name', 'color', 'stock'],
	responseForms: ['object'],
	patch: { path: '/items/{}', fields: ['name', 'color'], whenAbsent: 'refuses' },
	removes: true,
	list: '/items',
	unique: ['name'],
	referenced: '0',
};

const buy: ApiEffect = {
	route: '/items',
	method: 'POST',
	path: '/items/{}/buy',
	field: 'stock',
	sign: -1,
	bounded: true,
	result: 'stock',
};

/** A body; or the error of a request, such as `status 503`. */
type Response = JsonValue | Error;

/** Builds the history of a test of `items`. Each event takes a millisecond. */
export class ApiHistory {
	readonly history: History = new History();
	readonly faults: FaultEvent[] = [];
	#time = 0;

	constructor(rules: Partial<ApiResource> = {}) {
		const lessons: (Lesson | null)[] = [{ operations: 6 }, { resource: { ...items, ...rules } }, { effect: buy }, null];
		for (const lesson of lessons) this.begin(learn)(asJson(lesson));
	}

	/** Begins a request such as `PATCH /items/1`, and returns the function that ends it. */
	begin(request: string, body: JsonValue = null): (response: Response) => this {
		const [f = '', key] = request.split(' ');
		const event = { process: this.history.length, f, ...(key !== undefined && { key }), value: body };
		this.history.append({ ...event, type: 'invoke', time: this.#tick() });
		return (response) => {
			const time = this.#tick();
			if (!(response instanceof Error)) this.history.append({ ...event, type: 'ok', value: response, time });
			else {
				const type = /^status 4|refused/.test(response.message) ? 'fail' : 'info';
				const status = Number(/^status (\d+)/.exec(response.message)?.[1]) || undefined;
				const outcome = status === undefined ? 'unavailable' : (outcomeOfStatus(status) ?? 'refused');
				this.history.append({ ...event, type, error: response.message, outcome, status, time });
			}
			return this;
		};
	}

	create(id: number, name: string = `item ${id}`, stock = 1): this {
		return this.begin('POST /items', { name, color: 'red', stock })(item(id, { name, stock }));
	}

	change(id: number, fields: { readonly [field: string]: JsonValue }, response: Response = null): this {
		return this.begin(`PATCH /items/${id}`, fields)(response);
	}

	buy(id: number, response: Response = null): this {
		return this.begin(`POST /items/${id}/buy`)(response);
	}

	delete(id: number): this {
		return this.begin(`DELETE /items/${id}`)(null);
	}

	/** @param fields those that differ from a new item; null for status 404 */
	read(id: number, fields: { readonly [field: string]: JsonValue } | null = {}): this {
		return this.begin(`GET /items/${id}`)(fields && item(id, fields));
	}

	list(...objects: readonly (number | JsonValue)[]): this {
		return this.begin('GET /items')(objects.map((one) => (typeof one === 'number' ? item(one) : one)));
	}

	wait(seconds: number): this {
		this.#time += seconds * 1e9;
		return this;
	}

	crash(kind: 'kill' | 'power failure' = 'kill'): this {
		return this.during({ kind: 'crash', nodes: ['n1'], ...(kind !== 'kill' && { unsynced: 'lost' }) }, () => {});
	}

	during(fault: Fault, requests: () => void): this {
		const event = { id: this.faults.length, nemesis: fault.kind, fault };
		this.faults.push({ ...event, type: 'inject', time: this.#tick() });
		requests();
		this.faults.push({ ...event, type: 'heal', time: this.#tick() });
		return this;
	}

	#tick(): number {
		this.#time += 1e6;
		return this.#time;
	}
}

export function item(id: number, fields: { readonly [field: string]: JsonValue } = {}): JsonValue {
	return { id, name: `item ${id}`, color: 'red', stock: 1, ...fields };
}
