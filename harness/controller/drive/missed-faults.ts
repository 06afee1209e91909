import { describeFaultPoint } from '../../model/fault/fault-point.ts';
import {
	type FaultEvent,
	type FaultKind,
	familyOf,
	isConnectionKind,
	type Nemesis,
	type TestOptions,
} from '../../model/index.ts';
import { countOf } from '../../model/support/words.ts';
import type { Cluster } from '../../runtimes/cluster.ts';
import { RuntimeError } from '../../runtimes/runtime-error.ts';
import { isDeterministic } from '../../runtimes/simulation/deterministic-cluster.ts';
import type { MissedFault, TriggeredFaults } from '../plan/triggered-faults.ts';
import type { RunListener } from './listener.ts';

const nearestMax = 8;

/** Finds the requested faults that a run has not injected. */
export class MissedFaults implements RunListener {
	readonly #options: TestOptions;
	readonly #cluster: Cluster;
	readonly #injected = new Set<FaultKind>();

	constructor(options: TestOptions, cluster: Cluster) {
		this.#options = options;
		this.#cluster = cluster;
	}

	onFault({ fault }: FaultEvent): void {
		this.#injected.add(fault.kind);
	}

	/** Whether `names` might throw if the run ended now. */
	wouldFail(idle: readonly Nemesis[]): boolean {
		if (this.#options.idleNemeses === 'allowed') return false;
		return idle.length > 0 || (isDeterministic(this.#cluster) && this.#cluster.faultsWithoutEffect().length > 0);
	}

	/**
	 * The names of the nemeses and faults without an effect. Throws a `RuntimeError` if the user has asked for one of them.
	 *
	 * @param idle those of `nemeses` that have injected nothing
	 */
	names(nemeses: readonly Nemesis[], idle: readonly Nemesis[], triggeredFaults: TriggeredFaults): readonly string[] {
		const triggered = idle.filter(({ name }) => triggeredFaults.missed(name) !== undefined);
		const others = idle.filter((nemesis) => !triggered.includes(nemesis));
		return [
			...withoutInjection(triggered, triggeredFaults, this.#options),
			...withoutTarget(others, this.#injected.size > 0, this.#options),
			...withoutEffect(this.#cluster),
			...withoutRequest(this.#cluster, nemeses, this.#injected, this.#options),
		];
	}
}

/**
 * Nemeses without a target because other faults left no leader and no majority; the verdict names them. Any other
 * requested nemesis without a target is an error, unless the seed drew it.
 */
function withoutTarget(
	idle: readonly Nemesis[],
	othersInjected: boolean,
	{ timeMs, nemeses, idleNemeses }: TestOptions,
): readonly string[] {
	if (idleNemeses === 'allowed') return idle.map(({ name }) => name);
	const registeredNames = new Set(nemeses);
	const missed = idle.find((nemesis) => !othersInjected || !dependsOnOthers(nemesis));
	if (missed === undefined) return idle.map(({ name }) => name);
	const what = registeredNames.has(missed.name)
		? `The nemesis \`${missed.name}\``
		: `The statement \`${missed.name}\` of the schedule`;
	const advice = /^(once )?when /.test(missed.name)
		? 'Increase --time, or omit it. Events of the first start come before the run, and do not count'
		: 'Increase --time, or omit it';
	throw new RuntimeError('fault-not-injected', `${what} found no target within ${timeMs} ms. ${advice}`);
}

/**
 * A fault point that was never reached is an error, unless the seed drew it. A scenario only names it: a shrunk run or a fixed
 * program may not have the fault point.
 */
function withoutInjection(
	idle: readonly Nemesis[],
	triggeredFaults: TriggeredFaults,
	{ idleNemeses, scenario }: TestOptions,
): readonly string[] {
	const names = idle.map(({ name }) => name);
	const missed = names[0] === undefined ? undefined : triggeredFaults.missed(names[0]);
	if (missed === undefined || idleNemeses === 'allowed' || scenario !== undefined) return names;
	throw new RuntimeError(
		'fault-not-injected',
		`The fault \`${names[0]}\` was not injected: ${describeMissedFaultPoint(missed)}`,
	);
}

/** The kinds of damage that never found data. */
function withoutEffect(cluster: Cluster): readonly FaultKind[] {
	return isDeterministic(cluster) ? cluster.faultsWithoutEffect().filter((kind) => !isConnectionKind(kind)) : [];
}

/** Such damage has tested nothing. That is an error, unless the seed drew the fault. */
export function errorOfMissedDamage(cluster: Cluster, { idleNemeses }: TestOptions): RuntimeError | undefined {
	const [kind] = withoutEffect(cluster);
	if (kind === undefined || idleNemeses === 'allowed') return undefined;
	return new RuntimeError(
		'fault-not-injected',
		`The fault \`${kind}\` found nothing to damage: the program had no data on its disk. Files in /tmp, /run and /dev/shm are not on the disk. Inject it later, or omit it`,
	);
}

/** A nemesis whose faults of connections never hit a request has tested nothing. A scenario only names them. */
function withoutRequest(
	cluster: Cluster,
	nemeses: readonly Nemesis[],
	injected: ReadonlySet<FaultKind>,
	{ idleNemeses, scenario }: TestOptions,
): readonly string[] {
	const missed: readonly FaultKind[] = isDeterministic(cluster)
		? cluster.faultsWithoutEffect().filter(isConnectionKind)
		: [];
	const idle = nemeses.find(({ kinds }) => {
		const own = kinds.filter((kind) => injected.has(kind));
		return own.length > 0 && own.every((kind) => missed.includes(kind));
	});
	if (idle === undefined || idleNemeses === 'allowed' || scenario !== undefined) return missed;
	throw new RuntimeError(
		'fault-not-injected',
		`The fault \`${idle.name}\` hit no connection: no suitable request was sent and answered while it was active. Make it last longer, or omit it`,
	);
}

function dependsOnOthers({ aim, kinds }: Nemesis): boolean {
	return aim === 'leader' || kinds.every((kind) => familyOf(kind) === 'membership');
}

/** Explains why a triggered fault was not injected. */
function describeMissedFaultPoint({
	fault: {
		nodes: [node],
		at,
	},
	reached,
}: MissedFault): string {
	if (at.matching !== undefined)
		return `it never happened that ${node} ${at.matching.verb} ${at.target}. Check the pattern, or make the run longer`;
	const faultPoint = describeFaultPoint(at);
	const count = reached.get(faultPoint);
	if (count !== undefined) {
		return `${node} reached ${JSON.stringify(faultPoint)} only ${countOf(count, 'time')}. Lower the count, or make the run longer`;
	}
	const never = `${node} never reached ${JSON.stringify(faultPoint)}`;
	if (reached.size === 0) return `${never}, or any other fault point: it used no file of its own and sent nothing`;
	const likeness = (other: string): number =>
		(other.endsWith(` ${at.target}`) ? 4 : 0) +
		(other.split(' ')[1] === at.call ? 2 : 0) +
		(other.startsWith(`${at.phase} `) ? 1 : 0);
	const nearest = [...reached].sort(([a], [b]) => likeness(b) - likeness(a)).slice(0, nearestMax);
	const lines = nearest.map(([other, calls]) => `\n  ${JSON.stringify(other)} ${countOf(calls, 'time')}`);
	return `${never}. It reached ${countOf(reached.size, 'fault point')}. The nearest are:${lines.join('')}`;
}
