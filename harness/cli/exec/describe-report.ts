import type { ChalkInstance } from 'chalk';
import { describeStack } from '../../model/index.ts';
import type { CrashTest } from '../../runtimes/simulation/exec/check/crash-test.ts';
import type { CrashCoverage, CrashFinding, CrashReport } from '../../runtimes/simulation/exec/check/report.ts';

const listedMax = 6;

/** The lines of the report of `exec --check`. @param repeat returns the command that repeats a fault */
export function describeReport(
	report: CrashReport,
	test: Pick<CrashTest, 'durable' | 'occurrences' | 'only'>,
	repeat: (fault: string) => string,
	chalk: ChalkInstance,
): readonly string[] {
	const { valid, coverage, findings, undecided } = report;
	const verdict = describeVerdict(report, test.durable, chalk);
	if (valid === 'unknown' && undecided.length === 0) return [verdict];
	const optional = test.durable ? '' : ', or --result true if its changes are optional';
	const doubt = `After ${count(undecided.length, 'fault')} the command had succeeded with other data than usual. Add --result to tell whether its result is there${optional}:`;
	return [
		...findings.flatMap((finding, i) => [
			chalk.bold(`${i + 1}. ${finding.fault}`),
			...indent(describeFinding(finding, repeat)),
			'',
		]),
		...section(doubt, shortened(undecided)),
		...(test.only === undefined
			? describeCoverage(coverage, test.occurrences)
			: ['Only the fault of --only was tried.']),
		verdict,
	];
}

function describeVerdict({ valid, reason, findings }: CrashReport, isDurable: boolean, chalk: ChalkInstance): string {
	if (valid === 'unknown') return `${chalk.yellow('unknown')}: ${reason}`;
	if (!valid) return `${chalk.red('invalid')}: ${count(findings.length, 'finding')}.`;
	return `${chalk.green('valid')}: each state passes the check${isDurable ? ', and the result is durable' : ''}.`;
}

function describeFinding(finding: CrashFinding, repeat: (fault: string) => string): readonly string[] {
	const { message, output, threads, fileSystems, files, folder, hasOnlyChanges, others } = finding;
	const faultPoints = [...new Set(others.map((fault) => fault.replace(/( #\d+)?: [^:]*$/, '')))];
	const stack = describeStack(finding.frames, 2);
	return [
		...(stack === undefined ? [] : [`The call is in ${stack}.`]),
		message,
		...indent([...output, ...threads]),
		...(fileSystems === undefined ? [] : [`The state is possible on ${fileSystems.join(', ')}.`]),
		...section(
			'Compared with the files after the command:',
			shortened(files.map(({ path, difference }) => `${path} ${difference}`)),
		),
		...(folder === undefined ? [] : [`The ${hasOnlyChanges ? 'changed ' : ''}files of this state: ${folder}`]),
		...(others.length === 0
			? []
			: [`The same after ${count(others.length, 'more fault')}, at: ${shortened(faultPoints).join(', ')}`]),
		`Repeat it: ${repeat(finding.fault)}`,
	];
}

function describeCoverage(
	{ faultPoints, tried, states, errors, isSampled, hasStoppedEarly }: CrashCoverage,
	occurrences: number,
): readonly string[] {
	return [
		`${count(faultPoints, 'fault point')}, ${tried} tried, ${count(states, 'state')}, ${count(errors, 'injected error')}.`,
		...(isSampled
			? [
					`Not every call was tried: a fault point gets each crash at up to ${count(occurrences, 'call')}, and each error at fewer. --occurrences raises that.`,
				]
			: []),
		...(hasStoppedEarly ? ['The test ended early, after several hangs or an interruption.'] : []),
	];
}

function section(heading: string, lines: readonly string[]): readonly string[] {
	return lines.length === 0 ? [] : [heading, ...indent(lines)];
}

function indent(lines: readonly string[]): readonly string[] {
	return lines.map((line) => `   ${line}`);
}

function shortened(items: readonly string[]): readonly string[] {
	return items.length <= listedMax + 1 ? items : [...items.slice(0, listedMax), `and ${items.length - listedMax} more`];
}

function count(number: number, noun: string): string {
	return `${number} ${noun}${number === 1 ? '' : 's'}`;
}
