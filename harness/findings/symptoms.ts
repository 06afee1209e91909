import { runTest } from '../controller/run-test.ts';
import { versions } from '../controller/store/versions.ts';
import { type CampaignAnomaly, type Registry, type RunRecord, traitsOf } from '../model/index.ts';
import { createSimulation } from '../runtimes/simulation/index.ts';
import type { Identity } from './identity.ts';
import { needsOfShape } from './shape.ts';

/** A finding with the anomalies that its smallest run shows. */
export interface WithSymptoms extends Identity {
	/** See `symptomsOf`. */
	readonly symptoms?: readonly string[];
}

/**
 * The kinds of anomalies that a failure and its smallest run both show, with all checkers: `bank:wrong-total`. A smallest run has room
 * for one cause only, so they are symptoms of one bug. Empty outside the simulation, where a run cannot be repeated.
 */
export async function symptomsOf(
	original: readonly CampaignAnomaly[],
	{ options }: RunRecord,
	registry: Registry,
): Promise<readonly string[]> {
	if (!traitsOf(options.runtime).deterministic) return [];
	const { verdict } = await runTest(options, { registry, versions, runtime: createSimulation({ keepTrace: false }) });
	const shown = Object.entries(verdict.checkers).flatMap(([checker, { anomalies }]) =>
		anomalies.map((anomaly) => symptomOf({ ...anomaly, checker })),
	);
	return [...new Set(original.map(symptomOf))].filter((symptom) => shown.includes(symptom)).sort();
}

/**
 * Whether a failure is only another symptom of a finding: the finding's smallest run shows the failure's anomaly too, and both need the
 * same kind of fault. A failure that shows more than the finding is never its symptom.
 */
export function isSymptomOf(failure: WithSymptoms, finding: WithSymptoms): boolean {
	const { symptoms = [] } = finding;
	const own = [symptomOf(failure), ...(failure.symptoms ?? [])];
	return (
		failure.system === finding.system &&
		failure.mutant === finding.mutant &&
		symptomOf(failure) !== symptomOf(finding) &&
		own.every((symptom) => symptoms.includes(symptom)) &&
		needsOfShape(failure.shape).join() === needsOfShape(finding.shape).join()
	);
}

function symptomOf({ checker, type, kind }: Omit<CampaignAnomaly, 'message'>): string {
	return `${checker}:${kind ?? type}`;
}
