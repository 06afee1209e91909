import { swarmName } from '../../controller/prepare/exploration/swarm.ts';
import { type RunEnvironment, runTest } from '../../controller/run-test.ts';
import { versions } from '../../controller/store/versions.ts';
import {
	type Fault,
	faultTraits,
	isSameFailure,
	type Nemesis,
	type NodeId,
	nodesOf,
	type Registry,
	type RunRecord,
	type Signature,
	type SignedAnomaly,
	signedAnomalies,
	traitsOf,
} from '../../model/index.ts';
import { createSimulation } from '../../runtimes/index.ts';
import type { FindingTest } from '../shrink/repro/finding-record.ts';
import { type Candidate, withScenario } from '../shrink/trials/candidate.ts';
import { candidateOf } from '../shrink/trials/repeat.ts';
import { freshTest } from './fresh-test.ts';

/** The faults that a failure can require, ordered by severity. */
const needs = ['a traitor', 'a damaged disk', 'a restart', 'a wrong clock', 'lost time', 'load', 'nothing'] as const;
type Need = (typeof needs)[number];

export interface FindingShape {
	/** The most precise type of the anomaly that is nearest to the cause. */
	readonly type: string;
	readonly shape: readonly string[];
}

/** Seeds to try per substitution: a milder fault may need a different seed. */
const seedsAsked = 20;
/** Runs of the whole test with mild faults only, for a failure whose smallest run has a restart. */
const mildRuns = 8;

/**
 * Describes a shrunk failure so that other seeds of the same bug get the same description.
 *
 * - Several invariants may be violated in succession. The first one is nearest to the cause. What its
 *   message is about counts too, but no names and numbers.
 * - The same bug shows under different faults, so the faults of the smallest run do not count, only those that it requires: a
 *   restart of a node, a damaged disk, a wrong clock or a traitor. This is determined by substituting milder faults, first in the
 *   smallest run,
 *   then in the whole test.
 */
export async function shapeOf(
	run: RunRecord,
	given: Signature,
	test: FindingTest,
	registry: Registry,
): Promise<FindingShape> {
	const { checker } = given;
	const candidate = candidateOf(run);
	const first = firstOf(run, checker);
	const signature = first?.signature ?? given;
	const type = signature.kind ?? signature.type;
	const subject =
		checker === 'invariants' && first !== undefined ? subjectOf(first.anomaly.message, nodesOf(candidate)) : '';
	const words = subject === '' ? [] : [subject];
	if (!traitsOf(candidate.runtime).deterministic) return { type, shape: [...words, ...needsIn(candidate)] };
	const environment = { registry, versions, runtime: createSimulation({ keepTrace: false }), checkers: [checker] };
	const isSame = (other: RunRecord): boolean => isSameFailure(firstOf(other, checker)?.signature, signature, 'kind');
	let simplest = candidate;
	for (const [need, substitutes] of substitutions) {
		if (strongest(simplest) !== need) continue;
		for (const substitute of substitutes) {
			const milder = replacing(simplest, need, substitute);
			if (!(await fails(milder, isSame, environment))) continue;
			simplest = milder;
			break;
		}
	}
	const isMild = needsIn(simplest).length === 0 || (await failsMildly(test, isSame, environment));
	return { type, shape: [...words, ...(isMild ? [] : needsIn(simplest))] };
}

/** The part of a shape that lists the faults that the failure requires. */
export function needsOfShape(shape: readonly string[]): readonly string[] {
	return shape.filter((part) => needs.includes(part as Need));
}

/** What a message is about: its words before the first name or number, such as `the commitIndex at`. */
export function subjectOf(message: string, nodes: readonly string[]): string {
	const names = nodes.map((node) => node.replaceAll(/\W/g, '\\$&'));
	const variable = new RegExp(`\\b(?:${names.join('|')})\\b|\\w*\\d|["\`{[:;]|\\.\\s`);
	return (message.split(variable, 1)[0] ?? '').trim();
}

/** Whether the whole test shows the same failure although no node restarts. */
async function failsMildly(
	test: FindingTest,
	isSame: (run: RunRecord) => boolean,
	environment: RunEnvironment,
): Promise<boolean> {
	const isMild = ({ kinds }: Nemesis): boolean => kinds.every((kind) => needOf({ kind }) === 'lost time');
	const registry = { ...environment.registry, nemeses: environment.registry.nemeses.filter(isMild) };
	if (registry.nemeses.length === 0) return false;
	for (let seed = 1; seed <= mildRuns; seed++) {
		try {
			const { options } = freshTest({ ...test, mix: swarmName }, String(seed), registry);
			if (isSame(await runTest(options, environment))) return true;
		} catch {
			return false;
		}
	}
	return false;
}

function needsIn(candidate: Candidate): readonly Need[] {
	const need = strongest(candidate);
	return need === 'lost time' || need === 'load' || need === 'nothing' ? [] : [need];
}

/** The first anomaly in time. Anomalies without a timestamp keep their order in the verdict. */
function firstOf(run: RunRecord, checker: string): SignedAnomaly | undefined {
	const anomalies = signedAnomalies(run).filter(({ signature }) => signature.checker === checker);
	const timeOf = ({ anomaly }: SignedAnomaly): number => anomaly.at?.timeNanos ?? Number.POSITIVE_INFINITY;
	return anomalies.toSorted((a, b) => (timeOf(a) === timeOf(b) ? 0 : timeOf(a) - timeOf(b)))[0];
}

async function fails(
	candidate: Candidate,
	isSame: (run: RunRecord) => boolean,
	environment: RunEnvironment,
): Promise<boolean> {
	for (const seed of [candidate.seed, ...Array.from({ length: seedsAsked }, (_, i) => String(i + 1))]) {
		try {
			if (isSame(await runTest({ ...candidate, seed }, environment))) return true;
		} catch {
			// The milder run is impossible, so it proves nothing.
			return false;
		}
	}
	return false;
}

function strongest({ scenario }: Candidate): Need {
	const there = scenario.faults.map(({ fault }) => needOf(fault));
	return needs.find((need) => there.includes(need)) ?? 'nothing';
}

function needOf({ kind }: Pick<Fault, 'kind'>): Need {
	const { family, restart, disk } = faultTraits[kind];
	if (family === 'traitor') return 'a traitor';
	// The storage of `NodeContext` detects a flipped bit, and only restarts.
	if (disk === 'damage' && kind !== 'disk-bit-flip') return 'a damaged disk';
	if (restart !== 'never') return 'a restart';
	if (family === 'clock') return 'a wrong clock';
	return kind === 'burst' ? 'load' : 'lost time';
}

type Substitute = (nodes: readonly NodeId[], all: readonly NodeId[]) => Fault;

const crash: Substitute = (nodes) => ({ kind: 'crash', nodes });
const pause: Substitute = (nodes) => ({ kind: 'pause', nodes });
const isolation: Substitute = (nodes, all) => ({
	kind: 'cut',
	links: all.flatMap((from) =>
		all.filter((to) => from !== to && (nodes.includes(from) || nodes.includes(to))).map((to) => ({ from, to })),
	),
});

/** Milder faults to try instead of a strong one. */
const substitutions: readonly (readonly [Need, readonly Substitute[]])[] = [
	['a damaged disk', [crash]],
	['a restart', [pause, isolation]],
	['a wrong clock', [pause, isolation]],
];

function replacing(candidate: Candidate, need: Need, substitute: Substitute): Candidate {
	const all = nodesOf(candidate);
	const faults = candidate.scenario.faults.map((one) =>
		needOf(one.fault) === need ? { ...one, fault: substitute('nodes' in one.fault ? one.fault.nodes : all, all) } : one,
	);
	return withScenario(candidate, { faults });
}
