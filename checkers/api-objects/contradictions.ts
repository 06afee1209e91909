/** Successful responses that contradict each other in what no learned rule covers: the id of an object, and the values in a list. */
import {
	createdId,
	isFields,
	isSameJson,
	itemsIn,
	type Operation,
	objectIn,
	type ReviewItem,
	responseIn,
	truncate,
} from '../../harness/model/index.ts';
import { listedObjectsOf } from './listed-objects.ts';
import { type ObjectRequest, writtenTo } from './object-requests.ts';
import { quote } from './quote.ts';
import type { ResourceHistory } from './resource-history.ts';

/**
 * One item for each kind of contradiction that the control run does not have.
 *
 * @param volatile the fields that change without a request
 */
export function contradictionsOf(
	history: ResourceHistory,
	control: ResourceHistory | undefined,
	volatile: ReadonlySet<string>,
): readonly ReviewItem[] {
	const fields = history.resource.tracked.filter((field) => !volatile.has(field));
	const itemsOf = (run: ResourceHistory): readonly ReviewItem[] =>
		[wrongId(run), listedWithoutId(run), ...wrongListedValues(fields, run)].filter((item) => item !== undefined);
	const usual = new Set(control && itemsOf(control).map(({ behavior }) => behavior));
	return itemsOf(history).filter(({ behavior }) => !usual.has(behavior));
}

/** Some services return the id only in the response to a creation. So a read needs one only if a response has it beside other fields. */
function wrongId({ resource, requests }: ResourceHistory): ReviewItem | undefined {
	const { name, idField, tracked } = resource;
	const needsId = requests
		.map(({ operation }) => responseIn(operation.output))
		.some((object) => idField in object && tracked.some((field) => field !== idField && field in object));
	const read = requests.find((one) => {
		if (one.kind !== 'read' || one.fields === null) return false;
		const id = createdId(resource, one.operation.output, {});
		return id === undefined ? needsId : id !== one.id;
	});
	return read && itemOf(`wrong ${idField} in ${name}`, read.operation, `its ${idField} should be ${read.id}`);
}

/** The list had ids during learning, and the other rules cannot check it without them. */
function listedWithoutId({ resource: { name, idField }, lists }: ResourceHistory): ReviewItem | undefined {
	for (const list of lists) {
		const objects = itemsIn(list.output)?.map(objectIn).filter(isFields) ?? [];
		const output = objects.find((object) => !(idField in object));
		if (output !== undefined)
			return itemOf(
				`list without ${idField} in ${name}`,
				{ ...list, output },
				`each object should have its ${idField}`,
			);
	}
	return undefined;
}

/** A value that the object once had is a stale one: see `incompleteAnswersOf`. */
function wrongListedValues(fields: readonly string[], history: ResourceHistory): readonly ReviewItem[] {
	const objects = listedObjectsOf(history);
	return fields.flatMap((field) => {
		const wrong = objects.find(({ listed, read, writes }) => {
			const value = listed[field];
			const expected = read.fields?.[field];
			if (value === undefined || expected === undefined || isSameJson(value, expected)) return false;
			return !writes.some((write) => isSameJson(writtenTo(write, field), value) || mayChangeLate(write, field));
		});
		if (wrong === undefined) return [];
		const { list, read } = wrong;
		const contradiction = `${quote(read)} returns ${field} ${JSON.stringify(read.fields![field])}`;
		return itemOf(`wrong list of ${history.resource.name}.${field}`, list, contradiction, read.operation);
	});
}

function mayChangeLate(write: ObjectRequest, field: string): boolean {
	if (write.outcome !== 'unknown') return false;
	return write.kind === 'add' ? write.field === field : writtenTo(write, field) !== undefined;
}

function itemOf(behavior: string, read: Operation, contradiction: string, ...witnesses: Operation[]): ReviewItem {
	return {
		behavior,
		anomaly: {
			type: 'contradicting-answer',
			message: `\`GET ${read.key}\` returns ${truncate(JSON.stringify(read.output), 100)}, although ${contradiction}.`,
			meaning: 'A successful response contradicts the other responses of the service.',
			operations: [read, ...witnesses].map(({ invoked }) => invoked).sort((a, b) => a - b),
		},
		reason: 'Sequential requests without faults get no such response, but a service may rewrite its data on purpose',
		count: 1,
	};
}
