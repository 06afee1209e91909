import { type Fault, isAimed, type Link, type NodeId, nodesOf, type ScenarioFault } from '../../../model/index.ts';
import { replaceFault, withScenario } from '../trials/candidate.ts';
import type { Trials } from '../trials/trials.ts';

const constantDelaysMs = [10, 100, 1000] as const;

/**
 * Simplifies each fault: healing only at the end, fewer nodes, fewer links, a cut instead of message loss, rounder
 * numbers. A triggered fault keeps its place.
 */
export async function simplerFaults(trials: Trials): Promise<void> {
	for (let index = trials.best.scenario.faults.length - 1; index >= 0; index--) {
		await healAtEnd(trials, index);
		await cutLater(trials, index);
		await simplify(trials, index, simplerThan, 1);
	}
}

/** Tries only the changes that say something about the bug: a kill instead of a power failure, fewer nodes, fewer links. */
export async function milderFaults(trials: Trials): Promise<void> {
	for (let index = trials.best.scenario.faults.length - 1; index >= 0; index--)
		await simplify(
			trials,
			index,
			(fault, nodes) => [...asKill(fault), ...ofAnotherKind(fault), ...smaller(fault, nodes)],
			0,
		);
}

async function simplify(
	trials: Trials,
	index: number,
	variantsOf: typeof simplerThan,
	seedCount: number,
): Promise<void> {
	const fault = trials.best.scenario.faults[index]?.fault;
	for (const simpler of fault === undefined ? [] : variantsOf(fault, nodesOf(trials.best))) {
		if (await trials.accepts(replaceFault(trials.best, index, { fault: simpler }), seedCount))
			return simplify(trials, index, variantsOf, seedCount);
	}
}

async function healAtEnd(trials: Trials, index: number): Promise<void> {
	const { faults } = trials.best.scenario;
	const { untilMs, ...fault } = faults[index]!;
	if (untilMs !== undefined) {
		await trials.accepts(withScenario(trials.best, { faults: faults.with(index, fault) }), 2);
	}
}

/**
 * Replaces a long period of message loss with a later cut. The loss may matter only because of one lost message, and a
 * cut from that moment on has the same effect.
 */
async function cutLater(trials: Trials, index: number): Promise<void> {
	const { faults, operations } = trials.best.scenario;
	const { atMs, fault } = faults[index]!;
	if (fault.kind !== 'loss') return;
	const moments = [atMs, ...operations.map((operation) => operation.atMs).filter((moment) => moment > atMs)];
	for (const moment of moments) {
		const cut: ScenarioFault = { atMs: moment, fault: { kind: 'cut', links: fault.links } };
		if (await trials.accepts(withScenario(trials.best, { faults: faults.with(index, cut) }), 2)) return;
	}
}

/** Returns simpler variants of a fault, the simplest first. Every sequence of simplifications terminates. */
function simplerThan(fault: Fault, nodes: readonly NodeId[]): Fault[] {
	return [...ofAnotherKind(fault), ...smaller(fault, nodes), ...rounder(fault)];
}

/** If a kill is enough, the files that a power failure has cut are not the cause. */
function asKill(fault: Fault): Fault[] {
	if (fault.kind !== 'crash' || fault.unsynced === undefined) return [];
	return [{ kind: 'crash', nodes: fault.nodes, ...(isAimed(fault) && { at: fault.at }) }];
}

function ofAnotherKind(fault: Fault): Fault[] {
	if (isAimed(fault)) return fault.at.occurrence > 1 ? [{ ...fault, at: { ...fault.at, occurrence: 1 } }] : [];
	switch (fault.kind) {
		case 'delay':
			return fault.delay.kind === 'constant'
				? []
				: constantDelaysMs.map((ms) => ({ ...fault, delay: { kind: 'constant', ms } }));
		default:
			return [];
	}
}

function smaller(fault: Fault, nodes: readonly NodeId[]): Fault[] {
	if ('nodes' in fault) {
		if (fault.nodes.length < 2) return [];
		return fault.nodes.map((left) => ({ ...fault, nodes: fault.nodes.filter((node) => node !== left) }));
	}
	if (!('links' in fault)) return [];
	const around = nodes.map((node) => ({ ...fault, links: linksAround(node, nodes) }));
	const isSingle = around.some(({ links }) => sameLinks(links, fault.links));
	if (isSingle) return [];
	return [...around, ...nodes.map((node) => ({ ...fault, links: without(fault.links, node) }))].filter(
		({ links }) => links.length > 0 && links.length < fault.links.length,
	);
}

/** All links from and to one node: an isolated node is easier to understand than a list of links. */
function linksAround(node: NodeId, nodes: readonly NodeId[]): Link[] {
	const others = nodes.filter((other) => other !== node);
	return others.flatMap((other) => [
		{ from: node, to: other },
		{ from: other, to: node },
	]);
}

function without(links: readonly Link[], node: NodeId): Link[] {
	return links.filter(({ from, to }) => from !== node && to !== node);
}

function sameLinks(a: readonly Link[], b: readonly Link[]): boolean {
	const words = (links: readonly Link[]): string =>
		links
			.map(({ from, to }) => `${from}>${to}`)
			.sort()
			.join();
	return words(a) === words(b);
}

/** Returns variants of a fault in which a number has only one or two digits. */
function rounder(fault: Fault): Fault[] {
	return [1, 2].flatMap((digits) => {
		const rounded = Object.fromEntries(
			Object.entries(fault).map(([field, value]) => [
				field,
				typeof value === 'number' ? Number(value.toPrecision(digits)) : value,
			]),
		) as Fault;
		return JSON.stringify(rounded) === JSON.stringify(fault) ? [] : [rounded];
	});
}
