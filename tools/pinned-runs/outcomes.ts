import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import {
	type CheckerResult,
	describeFaultPoint,
	describeTriggeredFault,
	faultPointCoverageOf,
} from '../../harness/model/index.ts';
import {
	campaign,
	type ExecOptions,
	exec,
	explain,
	type FaultlineConfig,
	RuntimeError,
	replay,
	run,
	type System,
	shrink,
	type TestDefinition,
	type TestRun,
} from '../../index.ts';

/** What is pinned of a run. */
export interface PinnedOutcome {
	/** The result and its cause, as lines without times and values, which depend on the build of a program. */
	readonly verdict: readonly string[];
	/** The trace hashes. */
	readonly hash: string;
}

/** Executes a run. */
export type Pin = () => Promise<PinnedOutcome>;

/** Enough for every search to end by itself, so that its result does not depend on the speed of the host. */
const budget = '10m';

/** One run. It has the seed 1 and no nemesis, unless the definition names them. */
export function ran(definition: TestDefinition): Pin {
	return async () => outcomeOf(await simulate(definition));
}

/** A run that ends with an error instead of a verdict, and therefore has no hash. */
export function refused(definition: TestDefinition): Pin {
	return () =>
		simulate(definition).then(outcomeOf, (error) => {
			if (!(error instanceof RuntimeError)) throw error;
			return { verdict: [`error ${error.reason}: ${gistOf(error.message)}`], hash: 'none' };
		});
}

/** A file of `repros/`. */
export function replayed(file: string, ...systems: readonly System[]): Pin {
	return async () => {
		const { run, reproduced } = await replay(join(import.meta.dirname, 'repros', file), { systems });
		const { verdict, hash } = outcomeOf(run);
		return { verdict: [...verdict, reproduced ? 'reproduced' : 'not reproduced'], hash };
	};
}

/** A failing run, and the smallest run that shrinking finds for it. */
export function shrunk(definition: TestDefinition): Pin {
	return async () => {
		const failed = await simulate(definition);
		const { run, after, ended, needsAllFaults } = await shrink(failed, { budget });
		const size = `operations ${after.operations}, faults ${after.faults}, nodes ${after.nodes}`;
		return {
			verdict: [...outcomeOf(run).verdict, `${size}; ended: ${ended}; needs all faults: ${needsAllFaults}`],
			hash: `${failed.verdict.traceHash}, shrunk ${run.verdict.traceHash}`,
		};
	};
}

/** A failing run with its story. */
export function explained(definition: TestDefinition): Pin {
	return async () => {
		const failed = await explain(await simulate(definition));
		const { verdict, hash } = outcomeOf(failed);
		const { headline, files } = failed.story!;
		const story = [
			`story: ${gistOf(headline)}`,
			...files.filter(({ isDecisive }) => isDecisive).map(({ path }) => `  decisive file: ${path}`),
		];
		return { verdict: [...verdict, ...story], hash };
	};
}

/** A campaign that tries every fault at every fault point. The hashes are those of its failures at fault points. */
export function triedAtFaultPoints(config: FaultlineConfig): Pin {
	return async () => {
		const settings = { seeds: 1, faultPoints: 'all', shrinkBudget: '0s', out: temporaryFolder() } as const;
		const { passed, faultPointReports = [] } = await campaign({ ...settings, ...config });
		const { faultPoints, tried, failures, undecided } = faultPointCoverageOf(faultPointReports)[0]!;
		const verdict = [
			`${passed ? 'passed' : 'failed'}, ${tried === faultPoints.length ? 'all' : 'not all'} fault points tried, ${undecided.length} undecided`,
			...failures.map(({ type, fault }) => `${type}: ${fault ? describeTriggeredFault(fault) : 'without a fault'}`),
			...distinct(faultPoints.map((faultPoint) => `  fault point: ${describeFaultPoint(faultPoint)}`)).sort(),
		];
		return { verdict, hash: failures.map(({ traceHash }) => traceHash).join(', ') || 'none' };
	};
}

/** `exec --check` of a shell script. The hash is that of the script without a fault. */
export function checked(script: string, options: ExecOptions): Pin {
	return async () => {
		const { crashes, traceHash } = await exec(['sh', '-c', script], { out: temporaryFolder(), ...options });
		const { valid, findings, undecided, faultPoints } = crashes!;
		const verdict = [
			wordOf(valid),
			...findings.map(({ type, fault }) => `${type}: ${fault}`),
			...undecided.map((fault) => `undecided: ${fault}`),
			...distinct(faultPoints.map(({ faultPoint }) => `  fault point: ${faultPoint}`)),
		];
		return { verdict, hash: traceHash };
	};
}

function simulate(definition: TestDefinition): Promise<TestRun> {
	return run({ runtime: 'sim', seed: 1, nemesis: 'none', ...definition });
}

function outcomeOf({ result, verdict, story }: TestRun): PinnedOutcome {
	const checkers = Object.entries(verdict.checkers).sort(([a], [b]) => (a < b ? -1 : 1));
	const passed = checkers.filter(([, { valid }]) => valid === true).map(([name]) => name);
	const faults = (story?.steps ?? []).filter(({ kind }) => kind === 'fault');
	return {
		verdict: [
			result.toUpperCase(),
			...(passed.length > 0 ? [`valid: ${passed.join(', ')}`] : []),
			...checkers.flatMap(([name, checker]) => describeChecker(name, checker)),
			...distinct(faults.map(({ text }) => `  fault: ${gistOf(text)}`)),
			...(story?.likelyCause ? [`  likely cause: ${gistOf(story.likelyCause.text)}`] : []),
		],
		hash: String(verdict.traceHash),
	};
}

/** The types of all anomalies, and the first anomaly. */
function describeChecker(name: string, { valid, anomalies, reason, toReview = [] }: CheckerResult): string[] {
	const review = toReview.map(({ behavior }) => `${name} to review: ${behavior}`);
	if (valid === true) return review;
	const [first] = anomalies;
	const types = distinct(anomalies.map(({ type, kind }) => (kind === undefined ? type : `${type} (${kind})`))).sort();
	return [
		`${name} ${wordOf(valid)}: ${valid === false ? types.join(', ') : gistOf(reason ?? '')}`,
		...(first === undefined ? [] : [`  ${gistOf(first.summary ?? first.message)}`]),
		...review,
	];
}

/** The first sentence, with `#` for each number and list of numbers. */
function gistOf(text: string): string {
	const [sentence = ''] = text.split(/\.\s|\.$|\n/);
	return sentence.replaceAll(/(?<![A-Za-z\d])\d+(?:(?:\.|, ?)\d+)*/g, '#').slice(0, 200);
}

function wordOf(valid: boolean | 'unknown'): string {
	return valid === 'unknown' ? valid : valid ? 'valid' : 'invalid';
}

function distinct(lines: readonly string[]): string[] {
	return [...new Set(lines)];
}

function temporaryFolder(): string {
	const folder = mkdtempSync(join(tmpdir(), 'faultline-pinned-'));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	return folder;
}
