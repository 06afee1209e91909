import type { Fault, ScenarioFault } from '../../../model/index.ts';
import { Clues, type Suspect } from '../guesses/evidence.ts';
import { withScenario } from '../trials/candidate.ts';
import type { RunObjects } from '../trials/objects.ts';
import type { Trials } from '../trials/trials.ts';

/** A fault at time 0 could hit a node before its first answer. */
const startMs = 100;

/** A failure that no operation proves, such as a node that does not start, often needs only its last fault. */
export async function keepLastFault(trials: Trials, objects: RunObjects): Promise<void> {
	const { best, failure } = trials;
	const [suspect] = new Clues(best, failure, objects).suspects;
	if (failure.anomaly.operations.length > 0 || suspect === undefined) return;
	const fault = atStart(suspect);
	const scenario = { operations: [], finalOperations: [], faults: [fault], endMs: fault.untilMs ?? startMs };
	await trials.accepts(objects.recalling(withScenario(best, scenario)));
}

/** Without operations, a node may never reach the fault point of a kill. */
function atStart({ planned, from, to }: Suspect): ScenarioFault {
	if (planned.beforeStart !== undefined) return planned;
	const fault = planned.fault.kind === 'crash' ? withoutFaultPoint(planned.fault) : planned.fault;
	return { atMs: startMs, ...(Number.isFinite(to) && { untilMs: startMs + (to - from) / 1e6 }), fault };
}

function withoutFaultPoint({ at: _, ...fault }: Extract<Fault, { kind: 'crash' }>): Fault {
	return fault;
}
