/** Rules for programs that end although no fault has ordered it. ../README.md has their table. */
import { type Anomaly, decisionOn, isAimed, isDamage, programTraitsOf, quoted } from '../../../model/index.ts';
import { countOf } from '../../../model/support/words.ts';
import type { Exit } from '../../../runtimes/exits.ts';
import { isWanted } from '../../execute/environment.ts';
import type { RecordedRun } from '../../execute/execute.ts';
import { isRepeatable, onlyStart, withoutFaults } from '../control-runs.ts';
import {
	invalid,
	type OpenFinding,
	type RuleContext,
	type RuleFindings,
	type RunFinding,
	toReview,
	unknown,
	valid,
} from '../finding.ts';
import { anomalyOfExit, anomalyOfFailure, nameOfExit } from './describe-exit.ts';
import { causeOfExit, type ExitCause } from './exit-causes.ts';

/** Why an exit is only to review. */
const doubts = {
	'crash-on-disk': 'The program had just received a disk error, or its files were damaged',
	'crash-report':
		'The log may only quote the report of a crash: it does not begin its line, or the process did not fail right after it',
	'first-start': 'A later start worked. If the node needs another one, name that in its `dependsOn`',
	'after-fault': 'It happened only after a fault, and a design may give up on purpose',
	helper: 'It may be a worker that has failed, or a helper that answers with its exit code',
} as const;

/** Why an exit is only listed. */
const excuses = {
	'disk-error': 'after a disk error',
	damage: 'with damaged files',
	dependency: 'while another node was down or cut off',
	documented: 'as its manual describes',
} as const;

interface NamedExit {
	readonly exit: Exit;
	readonly name: string;
	readonly cause: ExitCause;
}

/** One finding for each name and cause. */
export async function exits(run: RecordedRun, context: RuleContext): Promise<readonly RunFinding[]> {
	if (!isWanted(context, 'exits')) return [];
	const all = exitsOf(run);
	const alike = new Map<string, NamedExit[]>();
	for (const one of all.filter((named) => !endsNode(named, all, run))) {
		const key = `${one.cause} ${one.name}`;
		if (alike.get(key)?.push(one) === undefined) alike.set(key, [one]);
	}
	const findings: RunFinding[] = [];
	for (const group of alike.values()) findings.push(...(await findingsOf(group[0]!, group.length, run)));
	return findings;
}

/** A program has ended the run. A node program is not restarted, so its run has no other verdict. */
export async function programFailures(run: RecordedRun): Promise<readonly RunFinding[]> {
	const failure = 'error' in run.end ? run.end : run.laterFailure;
	if (failure === undefined) return [];
	const checker = run.laterFailure?.step ?? 'programs';
	const anomaly = await anomalyOfFailure(failure, run);
	const proven = [invalid(checker, anomaly)];
	const last = isServer(run) ? undefined : exitsOf(run).find(({ exit }) => exit.endsRun);
	if (
		failure.type !== 'node-crashed' ||
		(last?.cause !== 'after-fault' && last?.cause !== 'crash-on-disk' && last?.cause !== 'crash-report')
	)
		return ifItStartsWithoutFaults(checker, proven, run);
	const suspect = [
		unknown(checker, `the run ended early, because a node program is not restarted after an ${last.name}`),
		toReview(checker, { behavior: last.name, anomaly, reason: doubts[last.cause] }),
	];
	const unlessDecided = { behavior: last.name, allowed: suspect, forbidden: proven };
	return ifItStartsWithoutFaults(
		checker,
		[{ ...needsFault(checker, last, run, () => proven, suspect), unlessDecided }],
		run,
	);
}

/**
 * A triggered fault can be injected before the program has ever worked. Then only a run without faults shows that the fault is why it
 * does not start. If the program does not work at all, the judge rejects with the error of that run.
 */
export function ifItStartsWithoutFaults(
	checker: string,
	findings: readonly RunFinding[],
	run: RecordedRun,
): readonly RunFinding[] {
	const { test, history, faults } = run;
	const injections = faults.flatMap(({ fault }) => (isAimed(fault) ? fault : []));
	const hasWorked = history.count().ok > 0 && !injections.some(({ at }) => at.phase === 'first-start');
	if (injections.length === 0 || hasWorked) return findings;
	// A server shows that it starts by being ready. Other programs show it by an answer.
	const { hasAddresses } = programTraitsOf(test.program);
	const conclude = (control: RecordedRun | Error): readonly RunFinding[] => {
		if (control instanceof Error) throw control;
		if (hasAddresses || control.history.count().ok > 0 || history.length === 0) return findings;
		return [unknown(checker, 'no operation succeeded after the fault, but none succeeds without faults either')];
	};
	return [{ checker, level: 'open', control: (hasAddresses ? onlyStart : withoutFaults)(run), conclude }];
}

/** Describes the first crash of a control run, if it has one that the user has not allowed. */
export async function firstCrashIn(control: RecordedRun): Promise<string | undefined> {
	const crash = exitsOf(control).find(
		({ name, cause }) =>
			cause === 'crash' || (cause === 'no-fault' && decisionOn(name, control.test.decisions) !== 'allowed'),
	);
	if (crash !== undefined) return (await anomalyOfExit(crash.exit, control)).summary;
	return 'error' in control.end ? control.end.error.message : undefined;
}

function exitsOf(run: RecordedRun): readonly NamedExit[] {
	return run.exits.map((exit) => ({ exit, name: nameOfExit(exit, run.test.program), cause: causeOfExit(exit, run) }));
}

function isServer({ test: { program } }: RecordedRun): boolean {
	return program.kind === 'server' || program.kind === 'roles';
}

/** Whether it has ended the run, or is a start of a node that never came up again. `programFailures` and `starts` report those. */
function endsNode({ exit, name, cause }: NamedExit, all: readonly NamedExit[], run: RecordedRun): boolean {
	if (exit.endsRun && !isServer(run)) return true;
	const last = all.findLast((other) => other.exit.node === exit.node)!;
	if (name !== last.name) return false;
	if (last.exit.endsRun && cause !== 'crash') return true;
	return exit.failedStartAfter !== undefined && run.recovery?.notStarted.has(exit.node) === true;
}

async function findingsOf(named: NamedExit, count: number, run: RecordedRun): Promise<readonly RunFinding[]> {
	const checker = 'exits';
	const { exit, name: behavior, cause } = named;
	const listed = (excuse: string) => [valid(checker, `${countOf(count, 'exit')} ${excuse}: ${behavior}`)];
	const suspect = async (reason: string) => [
		toReview(checker, { behavior, anomaly: await anomalyOfExit(exit, run), reason, count }),
	];
	const unprovoked = async (evidence?: string) => [
		{
			...invalid(checker, withAllowance(await anomalyOfExit(exit, run, evidence), behavior)),
			allowable: { behavior, count },
		},
	];
	const inControl = () => unprovoked('It also happens in a run without faults.');
	const afterFault = async (): Promise<readonly RunFinding[]> => {
		const findings = await suspect(doubts['after-fault']);
		const unlessDecided = { behavior, allowed: findings, forbidden: findings };
		return [{ ...needsFault(checker, named, run, inControl, findings), unlessDecided }];
	};
	switch (cause) {
		case 'crash':
			return [invalid(checker, await anomalyOfExit(exit, run))];
		case 'no-fault':
			return unprovoked();
		case 'after-fault':
			return afterFault();
		case 'crash-on-disk':
		case 'crash-report':
		case 'first-start':
		case 'helper':
			return suspect(doubts[cause]);
		case 'damage':
			if (exit.failedStartAfter !== undefined) return listed(excuses.damage);
			if (!isRepeatable(run)) return [needsFault(checker, named, run, inControl, listed(excuses.damage))];
			return [needsDamage(named, run, afterFault, listed(excuses.damage))];
		default:
			return listed(excuses[cause]);
	}
}

/** An exit after a fault may not need it. */
function needsFault(
	checker: string,
	{ name }: NamedExit,
	run: RecordedRun,
	ifNot: () => RuleFindings,
	ifSo: readonly RunFinding[],
): OpenFinding {
	// A run with `steps` restarts its nodes even without faults.
	const isSame = (other: NamedExit): boolean => other.name === name && other.cause === 'no-fault';
	return {
		checker,
		level: 'open',
		control: withoutFaults(run),
		conclude: (control) => (!(control instanceof Error) && exitsOf(control).some(isSame) ? ifNot() : ifSo),
	};
}

/** A node that has started on damaged files may read them only later, or exit for another reason. */
function needsDamage(
	{ name }: NamedExit,
	{ spec, test, faults }: RecordedRun,
	ifNot: () => RuleFindings,
	ifSo: readonly RunFinding[],
): OpenFinding {
	const damage = faults.map(({ fault }) => fault.kind).filter((kind) => isDamage(kind, test.system));
	return {
		checker: 'exits',
		level: 'open',
		control: { ...spec, without: [...new Set([...(spec.without ?? []), ...damage])].sort() },
		conclude: (control) =>
			control instanceof Error || exitsOf(control).some((one) => one.name === name) ? ifNot() : ifSo,
	};
}

function withAllowance(anomaly: Anomaly, name: string): Anomaly {
	return { ...anomaly, message: `${anomaly.message} If this exit is intended, add \`--allow ${quoted(name)}\`.` };
}
