import {
	type ApiBehavior,
	type ApiResource,
	apiCoverageLines,
	type Checker,
	type CheckerInput,
	defineChecker,
	type Judgement,
	lessonsIn,
	type ReviewItem,
} from '../../harness/model/index.ts';
import { countOf } from '../../harness/model/support/words.ts';
import { AnomalyCollector } from '../shared/anomaly-collector.ts';
import { refuseOptions } from '../shared/refuse-options.ts';
import { verdictOf } from '../shared/verdict.ts';
import { judgeCalls } from './calls.ts';
import { recomputedFieldsOf } from './computed-fields.ts';
import { contradictionsOf } from './contradictions.ts';
import { type Classification, classificationsOf, reasonsToReview } from './control-run.ts';
import { lostDataOf, lostFieldsOf } from './durability.ts';
import { incompleteAnswersOf } from './incomplete-answers.ts';
import { type JudgedResource, judgeResources } from './judge-resource.ts';
import { lastingRefusalsOf } from './lasting-refusals.ts';
import {
	type ClassifiedResource,
	coverageOf,
	hintFor,
	nameOf,
	operationCountOf,
	testedOperationsOf,
	volatileFieldsIn,
} from './summary.ts';
import { anomalyOf, type RuleViolation } from './violation.ts';

/**
 * The checker `api-objects`: under concurrency and faults, the objects of an API keep the rules that sequential requests have shown.
 * It returns `unknown` with `unconfirmed` anomalies until it gets the history of a control run.
 */
export const apiObjects: Checker = defineChecker({
	name: 'api-objects',
	description: 'the objects of an API behave as if requests ran one at a time',
	prepare(options) {
		refuseOptions('api-objects', options);
		return (input, timeoutMs) => judge(input, performance.now() + timeoutMs);
	},
});

function judge(input: CheckerInput, deadline: number): Judgement {
	const resources = classifyViolations(input, deadline);
	const unconfirmed = collectAnomalies(resources, 'unconfirmed');
	const suspected = resources.flatMap(({ suspicions }) => suspicions.map(({ anomaly }) => anomaly));
	const needControlRun = [...unconfirmed.anomalies, ...(input.controlRun === undefined ? suspected : [])];
	const toReview = resources.flatMap((one) => [
		...reviewItemsOf(one),
		...one.suspicions,
		...lostDataOf(one.resource, one.requests, one.durability),
		...lostFieldsOf(one.resource, one.requests, one.durability, volatileFieldsIn(one)),
		...incompleteAnswersOf(one, volatileFieldsIn(one)),
	]);
	const coverage = coverageOf(input.history, resources);
	const undecided = resources.reduce((sum, resource) => sum + resource.undecided, 0);
	const survived = resources
		.map(({ resource, durability }) => [resource.route, durability.survived] as const)
		.filter(([, crashes]) => Object.keys(crashes).length > 0);
	return {
		...(lessonsIn(input.history.events()).some((lesson) => 'calls' in lesson)
			? judgeCalls(input, coverage)
			: verdictOf(collectAnomalies(resources, 'confirmed'), whyUnknown(input, resources, unconfirmed, undecided))),
		...(toReview.length > 0 && { toReview }),
		...(needControlRun.length > 0 && { unconfirmed: needControlRun }),
		...(coverage && { remark: apiCoverageLines(coverage).join('\n'), coverage }),
		statistics: {
			resources: resources.length,
			operations: operationCountOf(input.history),
			testedOperations: testedOperationsOf(resources).size,
			undecided,
			...(survived.length > 0 && { survived: Object.fromEntries(survived) }),
		},
	};
}

function classifyViolations(
	{ history, faults, controlRun }: CheckerInput,
	deadline: number,
): readonly ClassifiedResource[] {
	const resources = judgeResources(history, faults, deadline);
	const controls = controlRun === undefined ? [] : judgeResources(controlRun, [], deadline);
	const emptied = resources.filter(hasLostObjects);
	return resources.map((judged) => {
		const control = controls.find(({ resource }) => resource.route === judged.resource.route);
		const ruleOn = classificationsOf(judged.resource, control);
		// A creation may need an object of another resource.
		const lastCreation = emptied.length > 0 ? undefined : judged.lastCreation;
		const refusals = emptied.includes(judged) ? [] : lastingRefusalsOf({ ...judged, lastCreation }, control);
		const rulings = judged.violations.map((violation) => ({ ...ruleOn(violation), violation }));
		const contradictions = contradictionsOf(judged, control, volatileFieldsIn({ ...judged, rulings }));
		return { ...judged, rulings, suspicions: [...refusals, ...recomputedFieldsOf(judged, control), ...contradictions] };
	});
}

/** Whether a crash has removed objects that it may remove. A write may need one of them. */
function hasLostObjects({ resource, requests, durability }: JudgedResource): boolean {
	if (resource.requirements?.durable === false) return durability.losses.length > 0;
	return lostDataOf(resource, requests, durability).length > 0;
}

function collectAnomalies(resources: readonly ClassifiedResource[], kind: Classification['kind']): AnomalyCollector {
	const anomalies = resources.flatMap(({ resource, rulings }) =>
		rulings
			.filter((ruling) => ruling.kind === kind)
			.map((ruling) => ({
				...anomalyOf(ruling.violation),
				...('hint' in ruling && { details: { hint: hintFor('forbid', ruling.hint, resource) } }),
			})),
	);
	return AnomalyCollector.of(anomalies);
}

function whyUnknown(
	{ controlRun }: CheckerInput,
	resources: readonly ClassifiedResource[],
	unconfirmed: AnomalyCollector,
	undecided: number,
): string | undefined {
	if (resources.every(({ judged }) => judged === 0)) return 'nothing was tested: no object could be created and read';
	if (undecided > 0) return `the check of ${countOf(undecided, 'object')} timed out`;
	const [first] = unconfirmed.anomalies;
	if (first === undefined) return undefined;
	const why = controlRun === undefined ? 'there is no control run' : 'the control run did not test that rule';
	return `a learned rule is broken, but ${why}. ${first.message}`;
}

/** One item for each behavior. Its example has the same type if possible. */
function reviewItemsOf({ resource, rulings }: ClassifiedResource): readonly ReviewItem[] {
	const explained = new Map<string, { behavior: ApiBehavior; violations: [RuleViolation, ...RuleViolation[]] }>();
	for (const ruling of rulings) {
		if (ruling.kind !== 'to-review') continue;
		const { behavior, violation } = ruling;
		const key = nameOf(behavior, resource);
		if (explained.get(key)?.violations.push(violation) === undefined)
			explained.set(key, { behavior, violations: [violation] });
	}
	return [...explained.values()].map(({ behavior, violations }) => reviewItemOf(behavior, violations, resource));
}

function reviewItemOf(
	behavior: ApiBehavior,
	violations: readonly [RuleViolation, ...RuleViolation[]],
	resource: ApiResource,
): ReviewItem {
	return {
		anomaly: anomalyOf(violations.find(({ type }) => type === behavior.type) ?? violations[0]),
		reason: reasonsToReview[behavior.type] ?? 'The service does the same for sequential requests without faults',
		...(behavior.type === 'stale-read' && {
			warning: `Stale reads can hide races. The hint \`${resource.name} eventually consistent\` checks the reads that come a second after a change.`,
		}),
		count: violations.length,
		behavior: nameOf(behavior, resource),
	};
}
