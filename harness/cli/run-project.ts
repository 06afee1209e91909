import { existsSync } from 'node:fs';
import type { PartialTestOptions } from '../controller/prepare/resolve-options.ts';
import {
	type ComposePart,
	commandLine,
	type Outcome,
	type Registry,
	type System,
	UsageError,
	type Validity,
	worst,
} from '../model/index.ts';
import { callCompose } from '../runtimes/compose/compose-command.ts';
import { tellRun } from './agents/tell-run.ts';
import { exitCodeOf } from './exit-codes.ts';
import type { Output } from './output.ts';
import { type RunTestOptions, runTest } from './run-test.ts';

/** As Docker Compose looks for them. */
const composeFiles = ['compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml'] as const;

/** The Compose file of the current folder, unless a profile must be chosen for each of its services. */
export async function findCompose(output: Output): Promise<string | undefined> {
	const file = composeFiles.find((name) => existsSync(name));
	if (file === undefined) return undefined;
	const names = await callCompose(file, ['config', '--services'], `read ${file}`);
	if (names.trim() !== '') return file;
	output.line(`${file}: not tested, because all services have profiles. COMPOSE_PROFILES=… chooses them`);
	return undefined;
}

/** The error of a call without a system in a folder without anything to test. */
export function nothingToTest({ systems }: Pick<Registry, 'systems'>): UsageError {
	const choices = `Systems: ${systems.map(({ name }) => name).join(', ')}, or an executable like ./node.py`;
	return new UsageError(
		`Expected a system, or in this folder a ${composeFiles[0]}, or a service with an OpenAPI description.\n${choices}`,
	);
}

export interface RunProjectOptions extends RunTestOptions {
	readonly json: boolean;
	readonly nemesis?: string | undefined;
	readonly schedule?: string | undefined;
}

/** A run of a project, in the output of `--json`. */
interface ProjectRun {
	readonly system: string;
	readonly nemeses: readonly string[];
	readonly seed: number | string;
	readonly valid: Validity;
	readonly directory: string | null;
	readonly outcome: Outcome;
}

/**
 * Tests the services of a Compose project one after the other, first without faults and then with one kind at a time: a mix hides which one
 * matters. Ends with the report of the first run that finds an anomaly.
 *
 * @param testOf what the command line says about the test of a system
 */
export async function runProject(
	file: string,
	parts: readonly ComposePart[],
	testOf: (system: string) => PartialTestOptions,
	options: RunProjectOptions,
): Promise<number> {
	const { output, json } = options;
	for (const line of describeParts(file, parts)) output.line(line);
	const runs: ProjectRun[] = [];
	let refusal: UsageError | undefined;
	for (const { system } of parts) {
		if (system === undefined) continue;
		try {
			for (const nemeses of faultsOf(system, options)) {
				const run = await runAndTell({ ...testOf(system.name), ...(nemeses && { nemeses }) }, options);
				runs.push(run);
				if (run.valid === false) break;
			}
		} catch (error) {
			// A service without a description of its API, for example.
			if (!(error instanceof UsageError)) throw error;
			refusal = error;
			output.line(`  ${system.name} · not tested: ${error.message}`);
		}
		if (runs.at(-1)?.valid === false) break;
	}
	if (runs.length === 0)
		throw refusal ?? new UsageError(`Expected a service in ${file} that Faultline can test, got none`);
	const valid = worst(runs.map((run) => run.valid));
	if (valid !== false) output.line(`\n${summaryOf(valid, runs.length)} More seeds: npx faultline campaign ${file}`);
	const deciding = runs.find((run) => run.valid === valid) as ProjectRun;
	const outcome = { ...deciding.outcome, ...(valid === true && { next: commandLine('campaign', file) }) };
	if (json) output.json({ valid, runs: runs.map(({ outcome: _, ...run }) => run), outcomes: [outcome] });
	return exitCodeOf(valid);
}

/** Runs one test, and prints a line about it, or its report if it has found an anomaly. */
async function runAndTell(given: PartialTestOptions, options: RunProjectOptions): Promise<ProjectRun> {
	const { output, registry, schedule } = options;
	const record = await runTest(given, { ...options, announce() {} });
	const { valid, operations, seed, nemeses, system, checkers } = record.verdict;
	const reason = Object.values(checkers).find((checker) => checker.valid === 'unknown')?.reason;
	const results = {
		true: `valid, ${operations.ok} operations`,
		false: output.chalk.bold('invalid'),
		unknown: `unknown${reason === undefined ? '' : `: ${reason}`}`,
	};
	output.line(`  ${system} · ${nemeses.join() || (schedule ?? 'no faults')} · seed ${seed}: ${results[`${valid}`]}`);
	if (valid === false) output.line();
	const outcome = valid === false ? tellRun(record, options) : registry.reports.outcome(record);
	return { system, nemeses, seed, valid, directory: record.directory ?? null, outcome };
}

/** The user's choice, or one kind of fault at a time. */
function faultsOf(
	{ nemeses }: System,
	{ nemesis, schedule }: RunProjectOptions,
): readonly (readonly string[] | undefined)[] {
	if (nemesis !== undefined || schedule !== undefined) return [undefined];
	return [[], ...nemeses.map((name) => [name])];
}

function summaryOf(valid: Validity, count: number): string {
	const runs = `${count} ${count === 1 ? 'run' : 'runs'}`;
	return valid === true
		? `VALID  No anomaly in ${runs}.`
		: `UNKNOWN  No anomaly in ${runs}, but some tested too little.`;
}

function describeParts(file: string, parts: readonly ComposePart[]): readonly string[] {
	const width = Math.max(...parts.map(({ service }) => service.length));
	const lines = parts.flatMap(({ service, what, system, notes }) => {
		const how = system === undefined ? 'not tested' : `workload ${system.defaultWorkload}`;
		return [
			`  ${service.padEnd(width)}  ${what}: ${how}`,
			...notes.map((note) => `  ${' '.repeat(width)}  Not tested: ${note}`),
		];
	});
	return [`${file}: ${parts.length} ${parts.length === 1 ? 'service' : 'services'}`, ...lines, ''];
}
