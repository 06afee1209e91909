import type { Verdict } from '../checker/verdict.ts';
import type { FaultEvent, RefusedFault } from '../fault/fault.ts';
import type { History } from '../history/history.ts';
import type { ReachedAssertions } from '../node/assertions.ts';
import { type NodeId, nodeNames } from '../node/message.ts';
import type { Delays, Scenario, SeedBranch } from '../scenario.ts';
import type { ProcessorIdentity, ProgramIdentity } from './program-identity.ts';
import {
	durationWord,
	fieldOf,
	type RunOption,
	type RunOptionFields,
	type RunOptionName,
	runOptionEntries,
	wordOf,
} from './run-options.ts';
import type { RuntimeName } from './runtime-traits.ts';
import type { Story } from './story.ts';
import { type ServerOptions, serverWords } from './system-choice.ts';

/**
 * Everything that determines a run, with every default filled in. It is printed before the run and stored in
 * `test.json`. `runOptions` declares most fields.
 */
export interface TestOptions extends RunOptionFields {
	/** The name of a system, or the command line of a program. */
	readonly system: string;
	/** Set if `system` is the command line of a server. `null` is explained at `mayHaveOptionsInName`. */
	readonly server?: ServerOptions | null;
	readonly workload: string;
	readonly runtime: RuntimeName;
	/** Set if the runtime is the simulation, but the system defaults to another runtime on this host or on others. */
	readonly choosesSimulation?: true;
	/** Names of nemeses; empty for none. */
	readonly nemeses: readonly string[];
	/** The name of the seeded bug (mutant) to run. */
	readonly mutant: string | null;
	readonly nodeCount: number;
	/** 0 if the nodes are `n0`, `n1`, …; absent if they start at `n1`. */
	readonly firstNode?: 0;
	/** Absent where the nodes are numbered. */
	readonly nodeNames?: readonly NodeId[];
	/** A string of decimal digits, below 2^64. */
	readonly seed: string;
	/**
	 * The operations and faults of the run, if they do not come from the workload and the nemeses. Then `nemeses` is
	 * empty.
	 */
	readonly scenario?: Scenario;
	readonly delays?: Delays;
	readonly branches?: readonly SeedBranch[];
	/** The variable names that `envFile` defined when the test began. */
	readonly envFileNames?: readonly string[];
	/** The config file that defines systems, nemeses or checkers of this run, if the command named one. */
	readonly config?: string;
}

/** A finished run, for reports. */
export interface RunRecord {
	readonly options: TestOptions;
	readonly versions: { readonly faultline: string; readonly node: string };
	/** The build of the program, if the run was stored and its system is not built in. */
	readonly build?: ProgramIdentity;
	/** Host files that simulated programs used. Set only right after the run. Some may not exist. */
	readonly usedFiles?: readonly string[];
	/** See `ProgramIdentity.processor`. Set only right after the run, also if it was not stored. */
	readonly processor?: ProcessorIdentity;
	/** The program's assertions, and whether each was reached. Set only right after the run, if the program has any. */
	readonly assertions?: ReachedAssertions;
	readonly verdict: Verdict;
	readonly history: History;
	readonly faults: readonly FaultEvent[];
	/** Absent if there are none. */
	readonly refusedFaults?: readonly RefusedFault[];
	/** In a run with the change `later-crash`: when that crash was injected, in nanoseconds. Absent if it was not postponed. @internal */
	readonly postponedCrashAt?: number;
	/** The lines of its trace, in order; absent if none was recorded. */
	readonly trace?: () => Iterable<string>;
	/** The run's folder, if it was stored. */
	readonly directory?: string;
	/** The `repro.json` that the run replays, if any. */
	readonly repro?: string;
	/** The smallest run that fails in the same way, if known. */
	readonly shrunk?: ShrunkRun;
	/** How the run failed, or how the smallest run with the same failure did. Absent if it has no anomaly and nothing to review. */
	readonly story?: Story;
	/**
	 * The library call that replays the run. Set if its system, a nemesis or a checker exists only in the calling
	 * program.
	 */
	readonly call?: string;
	/** The origin of a history that another tool recorded. Most options are empty then. */
	readonly source?: HistorySource;
}

/** The result of `faultline shrink` for a run. */
export interface ShrunkRun {
	/** The repro for `faultline replay`. */
	readonly file: string;
}

/** A history that another tool recorded, for `faultline check`. */
export interface HistorySource {
	readonly file: string;
	readonly model: string;
	/** The command that checks it again. */
	readonly command: string;
}

/** Defaults for options that neither the system nor the caller sets. */
export const defaultTestOptions = Object.fromEntries([
	['runtime', 'sim'],
	...runOptionEntries().flatMap(([name, option]) =>
		'default' in option ? [[fieldOf(name, option), option.default]] : [],
	),
]) as RunOptionFields & Pick<TestOptions, 'runtime'>;

/** The story of a run, unless it is that of the smaller run that shrinking has found. */
export function ownStoryOf({ story }: RunRecord): Story | undefined {
	return story?.isShrunk ? undefined : story;
}

/** The name of an option on the command line, and its value. */
export type OptionWord = readonly [name: string, value: string];

/** The options of a test with the names and values of the command line. */
export function optionWords(options: TestOptions): readonly OptionWord[] {
	const { delays, branches } = options;
	const isDefaultRuntime = options.runtime === defaultTestOptions.runtime && !options.choosesSimulation;
	const words: readonly (readonly [string, string | number | null | undefined])[] = [
		...serverWords(options.server),
		['runtime', isDefaultRuntime ? undefined : options.runtime],
		['workload', options.workload],
		['nemesis', options.nemeses.join() || 'none'],
		...runOptionEntries().map(([name, option]) => [wordOf(name), valueWord(name, option, options)] as const),
		['config', options.config],
		['mutant', options.mutant],
		['delays', delays && delaysWord(delays)],
		['branches', branches?.map(({ atMs, seed }) => `${atMs}ms:${seed}`).join()],
		['seed', options.seed],
	];
	return words.flatMap(([name, value]) => ((value ?? '') === '' ? [] : [[name, String(value)] as const]));
}

function valueWord(name: RunOptionName, option: RunOption, options: TestOptions): string | number | undefined {
	const value = options[fieldOf(name, option) as keyof TestOptions];
	if (option.type === 'nodes') return nodesWord(options);
	if (value === undefined || (option.isQuiet && 'default' in option && value === option.default)) return undefined;
	if (option.type === 'duration') return durationWord(value as number);
	if (option.type === 'schedule') return onOneLine(value as string);
	if (option.type === 'names') return String(value);
	return typeof value === 'object' ? JSON.stringify(value) : (value as string | number);
}

/** The nodes of a run. */
export function nodesOf(options: Pick<TestOptions, 'nodeCount' | 'firstNode' | 'nodeNames'>): readonly NodeId[] {
	return options.nodeNames ?? nodeNames(options.nodeCount, options.firstNode);
}

/** The value of `--nodes`. It includes the names if they do not start at the system's default. */
function nodesWord({ nodeCount, firstNode, nodeNames: names }: TestOptions): string | number | undefined {
	if (names !== undefined) return undefined;
	return firstNode === undefined ? nodeCount : `n0..n${nodeCount - 1}`;
}

/** Joins a schedule's lines without its comments, because many terminals and reports lose line breaks in a command. */
function onOneLine(schedule: string): string {
	const lines = schedule.split('\n').map((line) =>
		line
			.replace(/("(?:[^"\\]|\\.)*")|#.*/g, '$1')
			.trim()
			.replace(/;$/, ''),
	);
	return lines.filter((line) => line !== '').join('; ');
}

/** The value of `--delays`. */
function delaysWord(delays: Delays): string | undefined {
	if (delays.kind === 'constant') return undefined;
	return delays.kind === 'drawn' ? `${delays.meanMs}ms` : delays.kind;
}
