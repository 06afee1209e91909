import { storeLabelOf } from '../../../harness/model/client/store-values.ts';
import type { JsonValue } from '../../../harness/model/index.ts';

/** What the history calls a stored text: a number, a list of numbers, or the label of a value of the workload `store`. */
export function storedValue(text: string): JsonValue {
	return /^(\d+|\[[\d,]*\])$/.test(text) ? JSON.parse(text) : storeLabelOf(text);
}
