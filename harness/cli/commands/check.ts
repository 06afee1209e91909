import { writeFileOf } from '../../campaign/write-file.ts';
import { versions } from '../../controller/store/versions.ts';
import { historyFormats } from '../../histories/read-history.ts';
import {
	commandLine,
	defaultTestOptions,
	type History,
	quoted,
	type RunRecord,
	UsageError,
	type Validity,
	worst,
} from '../../model/index.ts';
import { parseChoice, parseDurationMs, parseList, parseMegabytes, parseShare } from '../../options/parse.ts';
import { testOptions } from '../arguments/test-options.ts';
import { type CheckedFile, checkFile } from '../check/check-file.ts';
import { type ChosenChecker, chooseJudge } from '../check/choose-judge.ts';
import {
	type Command,
	type CommandEnvironment,
	defineCommand,
	flag,
	jsonOption,
	text,
	textWithDefault,
} from '../command.ts';
import { type ExitCode, exitCodeOf, exitCodeOfError } from '../exit-codes.ts';
import type { Output } from '../print/output.ts';
import { printError } from '../print/print-error.ts';
import { printRun } from '../print/print-verdict.ts';
import { withProgress } from '../print/progress.ts';

export const check: Command = defineCommand({
	usage: 'check <files..>',
	description: 'Check histories recorded by Faultline, Jepsen or other tools',
	positionals: {
		files: { type: 'string', array: true, demandOption: true, describe: 'History files; `-` reads stdin' },
	},
	options: {
		model: text('Model to check against: one from `npx faultline list models`, or a module that exports one'),
		options: text('Model or checker options as JSON: `{"initial":0}`, `{"level":"serializable"}`'),
		map: text(
			'Map operations to those of the model: `fetch=read,cas:conflict=false`, or a module that exports a function',
		),
		format: textWithDefault('auto', `Format of the files: ${historyFormats.join(', ')}`),
		timeout: textWithDefault('60s', 'Timeout; if exceeded, the verdict is unknown'),
		memory: text('Memory limit for the search; if exceeded, the verdict is unknown [default: 1gb]'),
		'success-min': text('Minimum success rate per operation type; below it, the verdict is unknown [default: 50%]'),
		allow: testOptions.allow,
		forbid: testOptions.forbid,
		html: text('Write an HTML report to this file'),
		debug: flag('Print stack traces of errors'),
		...jsonOption,
	},
	examples: [
		['$0 check history.jsonl --model kv', 'a history of a key-value store'],
		['$0 check history.edn --model ./my-model.ts --timeout 5m', 'a history from Jepsen, with your own model'],
	],
	async run(args, environment) {
		if (args.html !== undefined && args.files.length > 1) {
			throw new UsageError(`Expected one history file with \`--html\`, got ${args.files.length}`);
		}
		const format = parseChoice('--format', args.format, historyFormats);
		const timeoutMs = parseDurationMs('--timeout', args.timeout);
		const limit = args['success-min'];
		const successMin = limit === undefined ? undefined : parseShare('--success-min', limit);
		const chosen = withMemory(await chooseJudge(args.model, args.options, environment.registry, args.map), args.memory);
		const [allow, forbid] = (['allow', 'forbid'] as const).map((name) =>
			args[name] ? parseList(`--${name}`, args[name]) : [],
		);
		const words = (['success-min', 'allow', 'forbid'] as const).flatMap((name) =>
			args[name] ? `--${name} ${quoted(args[name])}` : [],
		);
		const judge = { ...chosen, words: [chosen.words, ...words].join(' ') };
		const validities: Validity[] = [];
		let wrong: ExitCode | undefined;
		for (const file of args.files) {
			try {
				const checked = await withProgress(environment.output, `checking ${file}, for at most ${args.timeout}`, () =>
					checkFile(file, format, judge, timeoutMs, { successMin, allow, forbid }),
				);
				validities.push(checked.result.valid);
				if (args.json) environment.output.json(summarize(checked, environment));
				describe(checked, environment);
				if (args.html !== undefined) {
					writeFileOf('the report', args.html, environment.registry.reports.html(recordOf(checked)));
				}
			} catch (error) {
				// Continue with the other files.
				printError(error, args);
				wrong = exitCodeOfError(error);
			}
		}
		return wrong ?? exitCodeOf(worst(validities));
	},
});

/** The checkers with the option `memoryMb`. */
const searching = ['linearizability', 'transactions', 'list-append', 'rw-register'];

/** Sets the memory limit of the search. Checkers without a search have none. */
function withMemory(judge: ChosenChecker, memory: string | undefined): ChosenChecker {
	if (memory === undefined) return judge;
	const memoryMb = parseMegabytes('--memory', memory);
	if (!searching.includes(judge.checker.name)) {
		throw new UsageError(
			`Expected no \`--memory\` with the model ${judge.model}: the checker ${judge.checker.name} has no such limit`,
		);
	}
	return { ...judge, options: { ...judge.options, memoryMb }, words: `${judge.words} --memory ${quoted(memory)}` };
}

function summarize(checked: CheckedFile, { registry }: CommandEnvironment): object {
	const { file, history, result, readMillis } = checked;
	const { valid, reason, anomalies, millis } = result;
	return {
		file,
		valid,
		...(reason !== undefined && { reason }),
		operations: countOperations(history),
		readMillis,
		millis: Math.round(millis),
		anomalies,
		outcomes: [registry.reports.outcome(recordOf(checked))],
	};
}

function describe(checked: CheckedFile, { output, registry }: CommandEnvironment): void {
	const { file, history, result } = checked;
	output.line(
		`${title(file, result.valid, output)}, ${countOperations(history)} operations, ${Math.round(result.millis)} ms`,
	);
	if (result.reason !== undefined) output.line(result.reason);
	if (result.valid !== true) printRun(recordOf(checked), { registry, output });
}

function title(file: string, valid: Validity, { chalk }: Output): string {
	if (valid === 'unknown') return `${file}: ${chalk.yellow('unknown')}`;
	return `${file}: ${valid ? chalk.green('valid') : chalk.red('invalid')}`;
}

function countOperations(history: History): number {
	const { ok, fail, info } = history.count();
	return ok + fail + info;
}

/** Converts the history to a run for reports. Its system, faults and rate are unknown. */
function recordOf({ file, history, result, checkers, timeoutMs, judge }: CheckedFile): RunRecord {
	const common = { system: file, workload: judge.model, runtime: 'sim', nemeses: [], mutant: null } as const;
	return {
		options: {
			...defaultTestOptions,
			...common,
			nodeCount: 0,
			concurrency: 0,
			timeMs: 0,
			recoveryMs: 0,
			rate: 0,
			operationTimeoutMs: 0,
			checkTimeoutMs: timeoutMs,
			seed: '0',
		},
		versions,
		verdict: {
			...common,
			valid: result.valid,
			seed: 0,
			traceHash: null,
			operations: history.count(),
			checkers,
			millis: Math.round(result.millis),
		},
		history,
		faults: [],
		source: {
			file,
			model: judge.model,
			command: `${commandLine('check', file)} ${judge.words} --timeout ${timeoutMs}ms`,
		},
	};
}
