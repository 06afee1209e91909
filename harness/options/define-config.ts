import type {
	Checker,
	Nemesis,
	RuntimeName,
	ServerDefinition,
	System,
	TestSettings,
	Thresholds,
} from '../model/index.ts';

/** The name of a behavior to review: in every system, or in the one with this name or command. */
export type NamedBehavior = string | { readonly system: string; readonly behavior: string };

/** A matrix of tests: a campaign runs every combination with every seed. Each list is the plural of an option of `run()`. */
export interface MatrixConfig extends Omit<TestSettings, 'allow' | 'forbid'> {
	/** Behaviors to review that are intended, by their whole names. `--accept` adds to this list. */
	readonly allow?: readonly NamedBehavior[];
	/** Behaviors to review that make a run invalid. The first words of a name are enough: `['exit']`. */
	readonly forbid?: readonly NamedBehavior[];
	/**
	 * Names of built-in systems, your own systems, and servers that a command starts: `{ command: './shop', port: 8080 }`.
	 * Default: your own systems, or all built-in ones.
	 */
	readonly systems?: readonly (string | System | ServerDefinition)[];
	/** Default: the default workload of each system. */
	readonly workloads?: readonly string[];
	/**
	 * Each entry is one mix of nemeses: `'swarm'`, `'none'`, `'partition,crash'` or `['partition', 'crash']`. An entry can also be
	 * your own nemesis. Mixes then refer to it by name, and a swarm may select it.
	 */
	readonly nemeses?: readonly (string | readonly string[] | Nemesis)[];
	/** Seeded bugs. `'none'` is the correct system, `'all'` is every mutant. */
	readonly mutants?: readonly string[];
	readonly runtimes?: readonly RuntimeName[];
	/** `'1..200'`, `7`, or `'1..'` for as many as the budget allows. */
	readonly seeds?: string | number;
	/** The exploration strategy: `swarm`, `pct` or `adversary`. */
	readonly strategy?: string;
	/**
	 * Faults at the file calls of simulated Linux programs. `'on'` shares the budget with random faults, and `'all'` goes on until every
	 * fault point is tried. Default: on where it applies, unless `nemeses` or `schedule` choose the faults.
	 */
	readonly faultPoints?: 'on' | 'all' | 'off';
}

/** One of several matrices in a campaign. It inherits each option that it does not set. */
export interface ProjectConfig extends MatrixConfig {
	readonly name: string;
}

/** A campaign: the default export of `faultline.config.ts`, and the argument of `campaign()`. */
export interface FaultlineConfig extends MatrixConfig {
	/** Your own checkers, which workloads refer to by name. */
	readonly checkers?: readonly Checker[];
	readonly projects?: readonly ProjectConfig[];
	/** The time budget: `'10m'`. When it runs out, running simulations are stopped too. */
	readonly budget?: string;
	/** The number of parallel runs. Default: one per core in the simulation, 1 elsewhere. */
	readonly jobs?: number | string;
	/** Stop after the first run that is not valid, or after this number of them. */
	readonly bail?: number | boolean;
	/** The CPU time limit per simulated run. Default: `'10m'`. */
	readonly runTimeout?: string;
	/** The total time budget for shrinking the first failure of each kind. `'0s'` disables shrinking. Default: `'60s'`. */
	readonly shrinkBudget?: string;
	/** A folder of findings to update after the campaign: what is new, known, fixed, regressed. Default: none. */
	readonly findings?: string;
	/** `list`, `html`, `json`, `junit`, `github` or `blob`. */
	readonly reporters?: readonly string[];
	/** The folder for failing runs, reports and the journal. */
	readonly out?: string;
	/** The thresholds that a campaign must meet to pass, in addition to finding no anomaly. */
	readonly thresholds?: Partial<Thresholds>;
}

/**
 * Returns the config unchanged. It gives editors and the compiler its type.
 *
 * ```ts
 * import { defineConfig } from 'faultline';
 * export default defineConfig({ systems: ['raft'], nemeses: ['swarm'], seeds: '1..200', budget: '10m' });
 * ```
 */
export function defineConfig(config: FaultlineConfig): FaultlineConfig {
	return config;
}
