import {
	type Fault,
	findNemesis,
	nemesesFor,
	type Scenario,
	type ScenarioFault,
	systemOf,
	type TestOptions,
	UsageError,
} from '../../model/index.ts';
import { prepareTest } from '../prepare/prepare-test.ts';
import type { ScheduleStatement } from '../prepare/schedule/fault-schedule.ts';
import { parseSchedule } from '../prepare/schedule/parse-schedule.ts';
import type { RunEnvironment } from '../run-test.ts';
import type { Halt } from './halted-run.ts';

/**
 * The options of a halted run with one more fault from now on. It is the same run until then, because random numbers do
 * not depend on earlier ones. Throws a `UsageError` for an invalid action.
 *
 * @param action a schedule action: `cut n1 from n2`
 */
export function withFault(
	options: TestOptions,
	halt: Pick<Halt, 'time' | 'cluster'>,
	action: string,
	environment: RunEnvironment,
): TestOptions {
	const { scenario, schedule } = options;
	const statement = `at ${secondsWord(halt.time)} ${action}`;
	const changed =
		scenario === undefined
			? { ...options, schedule: schedule === undefined ? statement : `${schedule}\n${statement}` }
			: { ...options, scenario: scenarioWith(scenario, options, halt, statement, environment) };
	prepareTest(changed, environment.registry, environment.runtime);
	return changed;
}

/** A shrunk run has exact faults instead of a schedule, so the action chooses its nodes now. */
function scenarioWith(
	scenario: Scenario,
	options: TestOptions,
	halt: Pick<Halt, 'time' | 'cluster'>,
	statement: string,
	{ registry, runtime }: RunEnvironment,
): Scenario {
	const atMs = halt.time / 1e6;
	const names = nemesesFor(systemOf(registry, options), registry.nemeses).map(({ name }) => name);
	const [{ action }] = parseSchedule(statement, halt.cluster.nodes, names) as [ScheduleStatement];
	if (action.kind === 'heal') return healed(scenario, atMs, kindsOf(action.what, registry));
	const { scenario: _, ...others } = options;
	const alone = { ...others, nemeses: [], schedule: statement, timeMs: scenario.endMs };
	const { system, schedule } = prepareTest(alone, registry, runtime);
	const { nodes } = halt.cluster;
	const fault = schedule?.nemeses[0]?.choose({
		nodes,
		random: halt.cluster.random('fault now'),
		now: atMs,
		traitors: nodes.slice(0, Math.max(1, system.traitorsMax?.(nodes.length) ?? 0)),
		notes: new Map(),
		inspect: (node) => halt.cluster.inspect(node),
	});
	if (fault === undefined) throw new UsageError(`Expected a fault that is possible now, got \`${statement}\``);
	const added = { atMs, fault, ...(action.forMs !== undefined && { untilMs: atMs + action.forMs }) };
	return { ...scenario, faults: [...scenario.faults, added].sort((a, b) => a.atMs - b.atMs) };
}

function kindsOf(
	what: string | undefined,
	{ nemeses }: RunEnvironment['registry'],
): readonly Fault['kind'][] | undefined {
	if (what === undefined) return undefined;
	return what === 'cut' ? ['cut'] : findNemesis(nemeses, what).kinds;
}

/** Heals the active faults of these kinds now; without kinds all of them. */
function healed(scenario: Scenario, atMs: number, kinds: readonly Fault['kind'][] | undefined): Scenario {
	const isHealed = ({ atMs: from, untilMs = Number.POSITIVE_INFINITY, fault }: ScenarioFault): boolean =>
		from <= atMs && untilMs > atMs && (kinds?.includes(fault.kind) ?? true);
	if (!scenario.faults.some(isHealed)) throw new UsageError('Expected an active fault to heal, but there is none');
	return { ...scenario, faults: scenario.faults.map((one) => (isHealed(one) ? { ...one, untilMs: atMs } : one)) };
}

/** `31.5s`, exact to the nanosecond. */
export function secondsWord(nanos: number): string {
	return `${(nanos / 1e9).toFixed(9).replace(/\.?0+$/, '')}s`;
}
