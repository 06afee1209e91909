import type { Anomaly, History } from '../../../harness/model/index.ts';
import { anomalyOf, type Diagnosis, OperationNarrator } from '../diagnosis/diagnosis.ts';
import type { HistoryPart } from '../search/parts.ts';
import type { Overtaken } from '../search/revisions/stated-order.ts';

/** Describes a reply with an outdated revision. */
export function explainOvertaken(history: History, part: HistoryPart, { row, by, revisions }: Overtaken): Anomaly {
	const narrator = new OperationNarrator(history, part);
	const [stated, passed] = revisions;
	const isRead = part.model.isReadOnly(part.operationClass[row]!);
	const diagnosis: Diagnosis = {
		kind: isRead ? 'stale-read' : 'revision-went-back',
		message:
			`${isRead ? 'Stale read' : 'Outdated revision'}: ${narrator.action(row)} returned revision ${stated}` +
			`${narrator.after(by, row)} ${narrator.action(by)} had returned revision ${passed}.`,
		rows: [row, by],
		failing: row,
	};
	return anomalyOf(diagnosis, part, part.model.model, narrator);
}
