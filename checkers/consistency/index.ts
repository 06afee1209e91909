import {
	type Anomaly,
	type Checker,
	type CheckerInput,
	type CheckerParameters,
	type CheckerResult,
	defineChecker,
	didYouMean,
	type History,
	type JsonValue,
	type Judgement,
	UsageError,
} from '../../harness/model/index.ts';
import { registersForms } from '../forms/built-in-forms.ts';
import { inFormOf } from '../forms/read-forms.ts';
import { refuseOptions } from '../shared/refuse-options.ts';
import type { LevelAnswer } from './answer.ts';
import { judgeLevels, type Level, levelNames } from './levels.ts';
import { prepare } from './register-history.ts';
import { thinAirRead } from './thin-air.ts';
import type { LevelViolation } from './violation.ts';

/**
 * The checker `consistency`: registers satisfy a level weaker than linearizability. It is for systems that guarantee
 * no more. Options: `level`, one of `levelNames`; `initial`, the initial value of registers (default null); `only`,
 * the functions to check. `unknown` if a value was written twice, because its reads are then ambiguous.
 */
export const consistency: Checker = defineChecker({
	name: 'consistency',
	description: 'registers satisfy a weaker level: sequential, causal, a session guarantee, regular',
	prepare(options) {
		const resolved = resolve(options);
		return (input, timeoutMs) => judge(input, resolved, performance.now() + timeoutMs);
	},
});

/** @param deadline on the clock of `performance.now()` */
function judge(
	{ history }: CheckerInput,
	{ level, only, ...resolved }: ReturnType<typeof resolve>,
	deadline: number,
): Judgement {
	const initial = resolved.initial ?? initialIn(history);
	const read = inFormOf(registersForms, history, { initial, only });
	const prepared = prepare(read.history, { initial, ...(read.only !== undefined && { only: read.only }) });
	return read.confirm(judgePrepared(prepared, level, deadline));
}

function judgePrepared(prepared: ReturnType<typeof prepare>, level: Level, deadline: number): Judgement {
	switch (prepared.kind) {
		case 'not-decided':
			return { valid: 'unknown', anomalies: [], reason: `not decided: ${prepared.reason}`, statistics: { level } };
		case 'thin-air':
			return { valid: false, anomalies: [anomalyOf('thin-air-read', thinAirRead(prepared))], statistics: { level } };
		case 'history': {
			const answers = judgeLevels(prepared.history, deadline);
			const holds = levelNames.filter((one) => answers[one].holds === true);
			const operations = prepared.history.operations.length;
			return { ...resultOf(level, answers[level]), statistics: { level, operations, holds } };
		}
	}
}

/** The first read in Jepsen's workload `causal` is a `read-init`, and its registers begin with 0. */
function initialIn({ columns: { functions } }: History): JsonValue {
	return functions.includes('read-init') ? 0 : null;
}

function resultOf(level: Level, answer: LevelAnswer): Pick<CheckerResult, 'valid' | 'anomalies' | 'reason'> {
	if (answer.holds === true) return { valid: true, anomalies: [] };
	if (answer.holds === 'unknown') return { valid: 'unknown', anomalies: [], reason: answer.reason };
	return { valid: false, anomalies: [anomalyOf(`${level}-violation`, answer.violation)] };
}

function anomalyOf(type: string, { message, operations }: LevelViolation): Anomaly {
	return { type, message, operations };
}

function resolve({ level = 'sequential', initial, only, ...unknown }: CheckerParameters) {
	refuseOptions('consistency', unknown);
	return { level: levelOf(level), initial, only: only === undefined ? undefined : functionsOf(only) };
}

function levelOf(name: JsonValue): Level {
	const level = levelNames.find((one) => one === name);
	if (level !== undefined) return level;
	throw new UsageError(
		`Expected the option level of consistency to be one of ${levelNames.join(', ')}; got ${JSON.stringify(name)}.` +
			(typeof name === 'string' ? didYouMean(name, levelNames) : ''),
	);
}

function functionsOf(only: JsonValue): readonly string[] {
	if (Array.isArray(only) && only.length > 0 && only.every((f) => typeof f === 'string')) return only;
	throw new UsageError(`Expected the option only of consistency to list functions, got ${JSON.stringify(only)}`);
}
