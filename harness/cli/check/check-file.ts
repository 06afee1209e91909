import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { whyTooLittleWasTested } from '../../controller/judge/answers/judge-answers.ts';
import { withDecisions } from '../../controller/judge/decide.ts';
import { faultsName, historyName, loadFaults } from '../../controller/store/load-run.ts';
import { HistoryFileError } from '../../histories/history-file-error.ts';
import { lineOf } from '../../histories/lines.ts';
import { type HistoryFormat, readHistory } from '../../histories/read-history.ts';
import {
	type CheckerResult,
	type FaultEvent,
	type History,
	type ReviewDecisions,
	UnknownFormError,
} from '../../model/index.ts';
import type { ChosenChecker } from './choose-judge.ts';
import { guessOutcome } from './guess-outcomes.ts';

export interface CheckedFile {
	readonly file: string;
	readonly history: History;
	readonly result: CheckerResult;
	/** The results by checker name. Includes `answers` if too few operations succeeded. */
	readonly checkers: { readonly [name: string]: CheckerResult };
	readonly readMillis: number;
	readonly timeoutMs: number;
	readonly judge: ChosenChecker;
}

/** Reads a history for a model, and checks it. Throws a `HistoryFileError` for an invalid file. */
export async function checkFile(
	file: string,
	format: HistoryFormat,
	chosen: ChosenChecker,
	timeoutMs: number,
	{ successMin, ...decisions }: { readonly successMin?: number | undefined } & ReviewDecisions = {},
): Promise<CheckedFile> {
	const startedAt = performance.now();
	const history = readHistory(file, format, chosen.read, chosen.map);
	const readMillis = Math.round(performance.now() - startedAt);
	const judge = chosen.insteadFor?.(history) ?? chosen;
	const own = withExtraFacts(
		withDecisions(await checkWithLines(file, history, judge, timeoutMs), decisions),
		history,
		judge,
	);
	const { answers } = own.valid === true ? judgeEvidence(history, file, successMin) : {};
	const checkers = { ...(answers && { answers }), [judge.checker.name]: own };
	const result = answers === undefined ? own : { ...own, ...answers, millis: own.millis };
	return { file, history, result, checkers, readMillis, timeoutMs, judge };
}

/** Downgrades a valid verdict to unknown if the log contains facts that the model did not check. */
function withExtraFacts(result: CheckerResult, { extra }: History, { model }: ChosenChecker): CheckerResult {
	if (result.valid !== true || extra === undefined || extra.isKept) return result;
	const instead = extra.model === undefined ? '' : `. Use \`--model ${extra.model}\`, which checks them`;
	const reason = `the operations are valid for the model ${model}, which does not check ${extra.what}${instead}`;
	return { ...result, valid: 'unknown', reason };
}

/** Runs the checker, and adds the line number to errors about unreadable values. A client bug is not blamed on the system. */
async function checkWithLines(
	file: string,
	history: History,
	judge: ChosenChecker,
	timeoutMs: number,
): Promise<CheckerResult> {
	const clients = await judge.clientAnswers?.check({ history, faults: [] }, { timeoutMs });
	if (clients?.valid === 'unknown') return clients;
	try {
		return await judge.checker.check({ history, faults: [] }, { ...judge.options, timeoutMs });
	} catch (cause) {
		const line = cause instanceof UnknownFormError ? lineOf(history, cause.index) : undefined;
		if (line === undefined) throw cause;
		const { expected, found, remedy } = cause as UnknownFormError;
		throw new HistoryFileError({ file, line, expected, found, remedy }, { cause });
	}
}

/**
 * The entry `answers` of a verdict, if too few operations of a file succeeded to test anything. The rule is the same as
 * for `run`.
 *
 * @param successMin the minimum success rate per operation type
 */
function judgeEvidence(
	history: History,
	file: string,
	successMin: number | undefined,
): { readonly answers?: CheckerResult } {
	const reason =
		history.length === 0
			? 'the history contains no client operations'
			: whyTooLittleWasTested({ history, faults: faultsBeside(file), successMin, guessOutcome });
	return reason === undefined ? {} : { answers: { valid: 'unknown', anomalies: [], millis: 0, reason } };
}

/** Reads the faults of a Faultline run from the folder of its history file. */
function faultsBeside(file: string): readonly FaultEvent[] | undefined {
	const folder = dirname(file);
	return basename(file) === historyName && existsSync(join(folder, faultsName)) ? loadFaults(folder).faults : undefined;
}
