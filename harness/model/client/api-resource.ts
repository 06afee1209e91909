/**
 * The rules inferred for one resource of an HTTP API by probing it with sequential requests. They are hypotheses: the
 * checker accuses a service of breaking one only after a control run.
 *
 * Paths have no parameters, except `{}` for the id of an object: `/items/{}`.
 */
export interface ApiResource {
	/** `items` */
	readonly name: string;
	/** The collection path in the OpenAPI description: `/lists/{list}/items`. It is the same in every run. */
	readonly route: string;
	/** The path for creating and listing objects: `/lists/7/items`. */
	readonly collection: string;
	/** The path of an object: `/items/{}`. */
	readonly item: string;
	/** The client chooses the id, and `PUT /items/3` creates the object. Default: `POST` to the collection. */
	readonly createdByPut?: true;
	/** The field that identifies an object in responses. */
	readonly idField: string;
	/** The field that wraps the request body, as in `{"article": {…}}`. */
	readonly envelope?: string;
	/** The fields that a read returns as they were written. */
	readonly tracked: readonly string[];
	/** The text fields that get a unique value in each request. */
	readonly identifying: readonly string[];
	/**
	 * Fields that a read returned right after the object was created, but that later changed without an update request.
	 */
	readonly volatile: readonly string[];
	readonly put?: ApiChange;
	readonly patch?: ApiChange;
	/** The shapes (`formOf`) of responses to writes that took effect. A 2xx with a different shape may be a rejection. */
	readonly responseForms: readonly string[];
	/** The id and the fields of a create request: the `objectFields` of `formOf`. */
	readonly objectFields: readonly string[];
	/** Whether a deleted object is gone. */
	readonly removes: boolean;
	/** The path that lists objects, with a page size if the description has one. */
	readonly list?: string;
	/** Fields with a uniqueness constraint. */
	readonly unique: readonly string[];
	/** The id of the object that other resources refer to. Their requests may change it, so it is not judged. May be empty. */
	readonly referenced: string;
	readonly requirements?: ApiRequirements;
	/**
	 * In a shrunk run: the kinds of crashes (`kill`, `power failure`) that the objects of the idle service have survived in the
	 * original run, each with the fields that it has reset.
	 */
	readonly survived?: { readonly [crash: string]: readonly string[] };
}

/** What the user's hints say about a resource. */
export interface ApiRequirements {
	/** Whether acknowledged data must survive crashes. Default: only if it survives a crash of the idle service. */
	readonly durable?: boolean;
	/** Reads may miss the changes of the last second. */
	readonly eventual?: true;
	/** Anomalies that are intended. */
	readonly allowed?: readonly ApiBehavior[];
	/** Anomalies that fail the run even if the control run has them too. */
	readonly forbidden?: readonly ApiBehavior[];
}

/** The types of anomalies that the checker `api-objects` reports. */
export const apiAnomalyTypes = [
	'lost-update',
	'stale-read',
	'merged-update',
	'refused-write',
	'wrong-response',
	'oversold',
	'lost-object',
	'deleted-object',
	'duplicated-id',
	'duplicated-value',
	'missing-object',
	'doubled-object',
	'doubled-creation',
	'impossible-answers',
] as const;

/** A type of anomaly in a resource, or in one of its fields. */
export interface ApiBehavior {
	readonly type: (typeof apiAnomalyTypes)[number];
	readonly field?: string;
}

/** A request that changes fields of an object. */
export interface ApiChange {
	/** `/items/{}`, or `/items` if the body has the id. */
	readonly path: string;
	readonly envelope?: string;
	/** The fields that it changes as requested. */
	readonly fields: readonly string[];
	/** What it does if the object does not exist. */
	readonly whenAbsent: 'refuses' | 'creates' | 'ignores';
}

/** A request that adds to a numeric field of an object, or subtracts from it. */
export interface ApiEffect {
	/** The `route` of the resource. */
	readonly route: string;
	readonly method: string;
	/** `/items/{}/buy`, or `/orders` if the body has the id. */
	readonly path: string;
	/** The field that wraps the request body. */
	readonly envelope?: string;
	/** The body field that holds the object's id. */
	readonly reference?: string;
	/** The body field that holds the amount. Without it, the amount is 1. */
	readonly amount?: string;
	/** The field that changes. */
	readonly field: string;
	readonly sign: 1 | -1;
	/** Whether the request is refused if the field would fall below zero. */
	readonly bounded: boolean;
	/** The field of the response that has the new value. */
	readonly result?: string;
}
