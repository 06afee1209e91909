import { type Anomaly, forbiddenBehaviorOf, type Verdict } from '../../harness/model/index.ts';

/** What an invalid verdict can rest on, the strongest first. Only `proof` means that a model forbids the history. */
const bases = [
	'proof',
	'learned-rule',
	'hint',
	'failed-start',
	'crash',
	'no-recovery',
	'failed-action',
	'limit',
	'forbidden',
	'invariant',
] as const;

export type Basis = (typeof bases)[number];

/** Anomalies that depend on a time or cost limit. A correct but slow system can exceed it. */
const limits = [
	'no-progress',
	'no-termination',
	'undecided',
	'AC5-undecided',
	'not-settled',
	'stuck-request',
	'job-not-finished',
	'too-many-messages',
	'too-many-syncs',
	'too-many-slow-operations',
	'event-storm',
	'endless-loop',
];

const basesByType: ReadonlyMap<string, Basis> = new Map([
	['failed-start', 'failed-start'],
	['node-crashed', 'crash'],
	['no-recovery', 'no-recovery'],
	['failed-action', 'failed-action'],
	...limits.map((type) => [type, 'limit'] as const),
]);

/** The strongest basis among the anomalies of an invalid verdict. */
export function basisOf({ checkers }: Pick<Verdict, 'checkers'>): Basis {
	const found = Object.entries(checkers)
		.filter(([, { valid }]) => valid === false)
		.flatMap(([checker, { anomalies }]) => anomalies.map((anomaly) => basisOfAnomaly(checker, anomaly)));
	return bases.find((basis) => found.includes(basis)) ?? 'proof';
}

function basisOfAnomaly(checker: string, anomaly: Anomaly): Basis {
	const { type, details } = anomaly;
	if (forbiddenBehaviorOf(anomaly) !== undefined) return 'forbidden';
	if (checker === 'api-objects') return details?.['hint'] === undefined ? 'learned-rule' : 'hint';
	if (checker === 'invariants') return 'invariant';
	return basesByType.get(type) ?? 'proof';
}
