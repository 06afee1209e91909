import type { JsonValue } from '../support/json.ts';

/** How an option is written, and which values it may have. */
export type RunOption = {
	/** For `--help`. Absent if only a campaign chooses the option. The command line then has it only within `--spec`. */
	readonly help?: string;
	/** The field of `TestOptions`, if it cannot be derived from the option's name. */
	readonly field?: string;
	/** Not printed before a run, nor in its command, while it has its default. */
	readonly isQuiet?: true;
} & (
	| RequiredNumber<'duration' | 'number' | 'clients'>
	| { readonly type: 'duration' | 'share' | 'count' | 'text' | 'schedule' | 'values' | 'nodes' | 'names' }
	| Choice
);

/** A duration is in milliseconds. */
interface RequiredNumber<Type extends string> {
	readonly type: Type;
	readonly min: number;
	readonly default: number;
	/** Systems and workloads may override the default. */
	readonly hasOwnDefault?: true;
}

/** The first choice is the default, and absent in `TestOptions`. */
interface Choice {
	readonly type: 'choice';
	readonly choices: readonly [string, string, ...string[]];
}

/**
 * The options of a run that apply to any system and any fault, declared once. The command line, configs, `run()`,
 * `replay`, `test.json` and the printed commands are derived from this table: `operationTimeout` is
 * `--operation-timeout`, and `operationTimeoutMs` in `TestOptions`.
 */
export const runOptions = {
	/** Options of the workload: `{ level: 'snapshot-isolation' }`. `npx faultline list workloads` lists them. */
	options: {
		type: 'values',
		field: 'workloadOptions',
		help: 'Workload options as JSON: \'{"level":"snapshot-isolation"}\'. `npx faultline list workloads` lists them',
	},
	/** Whether a nemesis that finds no target is an error. A swarm allows it by default. @internal */
	idleNemeses: {
		type: 'choice',
		choices: ['error', 'allowed'],
	},
	/** Fault schedule, inline or as a file: `'at 5s crash primary for 2s'`. */
	schedule: {
		type: 'schedule',
		help: 'Fault schedule, inline or as a file: "at 5s cut n1 from n2,n3; at 9s heal"',
	},
	/** Further faults that the system must survive: `['disk-truncate']`. */
	includeFaults: { type: 'names', help: 'Further faults that the system must survive: disk-truncate' },
	/** Faults that the system need not survive: `['power-failure']`. They are not drawn, and an anomaly that needs one is `unknown`. */
	excludeFaults: {
		type: 'names',
		help: 'Faults that the system need not survive, and that are not drawn: power-failure',
	},
	/** Behaviors to review that are intended, by their whole names: `['stale-read in items']`. */
	allow: { type: 'names', help: 'A behavior to review that is intended; can be repeated' },
	/** Behaviors to review that make a run invalid. The first words of a name are enough: `['exit']`. */
	forbid: { type: 'names', help: 'A behavior to review that makes a run invalid; can be repeated' },
	/** The number of nodes, or their names: `5`, `'n0..n4'`. */
	nodes: {
		type: 'nodes',
		help: "Number of nodes, or their names: 5, n0..n4 [default: the system's own]",
	},
	/** The number of clients that run at the same time. `'3n'` means three for each node. */
	concurrency: {
		type: 'clients',
		min: 1,
		default: 10,
		hasOwnDefault: true,
		help: 'Number of concurrent clients; 3n: three per node',
	},
	/** How long clients work while faults are injected. Virtual time in the simulation. */
	time: {
		type: 'duration',
		min: 1,
		default: 60_000,
		hasOwnDefault: true,
		help: 'How long clients work while faults are injected; virtual time in sim',
	},
	/**
	 * What decides when faults and operations come. With `progress`, a fault comes when the system has acknowledged something new, and
	 * clients work in bursts around the faults, which costs less CPU time for each fault. With `long`, one fault at a time lasts for
	 * seconds to minutes, and the run goes on until the system has served again.
	 */
	pace: {
		type: 'choice',
		choices: ['clock', 'progress', 'long'],
		help: 'When faults come: by the clock, after progress, or long ones in turn (in sim) [default: clock]',
	},
	/**
	 * With the pace `progress`, a simulation ends its faults before `time` if it would do more than this work, counted in ptrace stops. A
	 * campaign sets it.
	 * @internal
	 */
	size: {
		type: 'count',
	},
	/** The triggered faults that earlier runs have tried. A campaign sets it. @internal */
	triedFaults: {
		type: 'text',
	},
	/**
	 * Runs this many operations instead of running for `time`, then kills and restarts a node, and then stops and restarts it. After a
	 * triggered fault, the run only checks the recovery. For Linux programs in the simulation.
	 */
	steps: {
		type: 'count',
		help: 'In sim, a short run instead of --time: this many operations, then a kill and a clean stop of a node, each with a restart',
	},
	/** Whether a run with `steps` kills and stops a node. Use `off` for a program that keeps its data only in memory. @internal */
	restarts: {
		type: 'choice',
		choices: ['on', 'off'],
	},
	/** How long clients continue after all faults are healed, before the final operations. */
	recovery: {
		type: 'duration',
		min: 0,
		default: 10_000,
		hasOwnDefault: true,
		help: 'How long clients keep running after all faults are healed',
	},
	/**
	 * Whether clients continue during the recovery time. With `off` the run goes quiet when the faults end, and background work must finish
	 * without a new request. With `auto`, some seeds of a system with background work do, unless the test names its faults.
	 */
	recoveryLoad: {
		type: 'choice',
		choices: ['auto', 'on', 'off'],
		help: 'Whether clients keep running after the faults: on or off [default: auto, off for some seeds of a system with background work]',
	},
	/**
	 * Requires that nodes start and operations succeed again within this time after all faults are healed. A slower run is invalid.
	 * Without it, a recovery that takes more than 10 s is to review.
	 */
	recoveryLimit: {
		type: 'duration',
		help: 'Deadline for the recovery and for background work; a slower run is invalid [default: 6m; more than 10s is to review]',
	},
	/** Operations per second, across all clients. */
	rate: {
		type: 'number',
		min: 0.001,
		default: 100,
		hasOwnDefault: true,
		help: 'Operations per second, across all clients',
	},
	/** An operation that takes longer ends as `info`: its outcome is unknown. */
	operationTimeout: {
		type: 'duration',
		min: 1,
		default: 5000,
		hasOwnDefault: true,
		help: 'Timeout per operation; after it, the operation has an unknown outcome (info)',
	},
	/** A checker that takes longer returns `unknown`. */
	checkTimeout: {
		type: 'duration',
		min: 1,
		default: 60_000,
		isQuiet: true,
		help: 'Timeout per checker; if exceeded, its verdict is unknown',
	},
	/**
	 * The share of operations of each kind that must succeed in the best part of a run, `'50%'` by default. With fewer, the
	 * run is `unknown`.
	 */
	successMin: {
		type: 'share',
		help: "Minimum success rate per operation type in the best part of a run; below it, the verdict is unknown [default: 50%, or the workload's own]",
	},
	/** What is healed when the faults end. With `quorum`, a minority stays down until the others have served. */
	heal: {
		type: 'choice',
		choices: ['all', 'quorum'],
		help: 'Nodes to heal when the faults end: all, or quorum (the rest when the quorum has served) [default: all]',
	},
	/** The file system of simulated Linux programs. It decides what a power failure can leave. */
	fileSystem: {
		type: 'choice',
		choices: ['ext4-or-xfs', 'ext4', 'xfs', 'btrfs'],
		help: 'In sim, the file system of Linux programs in power failures: ext4, xfs or btrfs [default: ext4-or-xfs]',
	},
	/** The number of bytes that the disk of a simulated Linux program writes atomically. With 512, a power failure can tear a page. */
	sectorSize: {
		type: 'choice',
		choices: ['4096', '512'],
		help: 'In sim, the bytes that a disk writes atomically; with 512, power failures tear pages [default: 4096]',
	},
	/**
	 * Whether the disk of a simulated Linux program is synced when its first start ends, as the kernel does within 35 s. A file
	 * that the first start forgets to sync then hides no other bug.
	 * @internal
	 */
	initialSync: {
		type: 'choice',
		choices: ['off', 'on'],
	},
	/**
	 * How the rules of an API are learned. `limited`: for at most half of `time`. `complete`: for as long as it takes. `separate`: in a run of its own,
	 * which all runs of a campaign share. The seed then chooses as many resources as fit into `time`.
	 * @internal
	 */
	learning: {
		type: 'choice',
		choices: ['limited', 'complete', 'separate'],
	},
	/** The name of one of the `settings` of the system's servers. */
	setting: { type: 'text', help: 'Run a built-in server with another of its safe configurations, by name' },
	/** Whether the simulation checks the white-box invariants of the system. */
	invariants: {
		type: 'choice',
		choices: ['on', 'off'],
		help: 'Check white-box invariants (in sim) and assertions: on or off [default: on]',
	},
	/**
	 * The names of environment variables that the program gets: `['DATABASE_URL']`. Only the names are recorded, so a replay
	 * needs the variables in its own environment.
	 */
	env: {
		type: 'names',
		help: 'Pass this environment variable to the program, which gets no others from your shell; can be repeated',
	},
	/** A file with lines `NAME=value` whose variables the program gets. Only its path and the names are recorded. */
	envFile: { type: 'text', help: 'File with environment variables to pass to the program: .env' },
	/** The executable of the next build, for the nemeses `upgrade` and `downgrade`. It replaces the first word of the server's command. */
	upgrade: { type: 'text', help: "In sim, the executable of the server's next build, for --nemesis upgrade" },
	/** The container image, for the runtime `docker`. */
	image: { type: 'text', help: 'Container image for --runtime docker' },
	/** The Compose file, for a system whose nodes are services. */
	compose: { type: 'text', help: 'Compose file, for a system whose nodes are services' },
} as const;

type RunOptions = typeof runOptions;
/** The name of an option in a config and in calls of the library. */
export type RunOptionName = keyof RunOptions;

/**
 * The options of a test. `run()`, a config and the command line share them: `operationTimeout` is
 * `--operation-timeout`. A duration has a unit: `'500ms'`, `'60s'`, `'10m'`. The system or its workload may define
 * defaults.
 */
export type TestSettings = { readonly [Name in RunOptionName]?: SettingOf<RunOptions[Name]> };

type SettingOf<Option> = Option extends { readonly choices: readonly (infer Word)[] }
	? Word
	: Option extends { readonly type: 'values' }
		? { readonly [option: string]: JsonValue }
		: Option extends { readonly type: 'duration' | 'text' | 'schedule' }
			? string
			: Option extends { readonly type: 'names' }
				? readonly string[]
				: number | string;

/** The part of `TestOptions` that `runOptions` declares. Fields with a default are always present. */
export type RunOptionFields = {
	readonly [Name in RunOptionName as RunOptions[Name] extends WithDefault ? FieldOf<Name> : never]: number;
} & {
	readonly [Name in RunOptionName as RunOptions[Name] extends WithDefault | { readonly type: 'nodes' }
		? never
		: FieldOf<Name>]?: ValueOf<RunOptions[Name]>;
};

interface WithDefault {
	readonly default: number;
}

type FieldOf<Name extends RunOptionName> = RunOptions[Name] extends { readonly field: infer Field extends string }
	? Field
	: RunOptions[Name] extends { readonly type: 'duration' }
		? `${Name}Ms`
		: Name;

type ValueOf<Option> = Option extends { readonly choices: readonly [string, ...(infer Word)[]] }
	? Word
	: Option extends { readonly type: 'values' }
		? { readonly [option: string]: JsonValue }
		: Option extends { readonly type: 'share' | 'duration' | 'count' }
			? number
			: Option extends { readonly type: 'names' }
				? readonly string[]
				: string;

/** All options, with their names. */
export function runOptionEntries(): readonly (readonly [name: RunOptionName, option: RunOption])[] {
	return Object.entries(runOptions) as readonly (readonly [RunOptionName, RunOption])[];
}

/** The field of `TestOptions`: `timeMs` for `time`. */
export function fieldOf(name: RunOptionName, { type, field }: RunOption): string {
	return field ?? (type === 'duration' ? `${name}Ms` : name);
}

/** The name on the command line: `operation-timeout` for `operationTimeout`. */
export function wordOf<Name extends string>(name: Name): KebabCase<Name> {
	return name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`) as KebabCase<Name>;
}

/** `operation-timeout` for `operationTimeout`. */
export type KebabCase<Name extends string> = Name extends `${infer First}${infer Rest}`
	? `${First extends Lowercase<First> ? First : `-${Lowercase<First>}`}${KebabCase<Rest>}`
	: Name;

/** `60s`, `1500ms`. */
export function durationWord(millis: number): string {
	return millis % 1000 === 0 ? `${millis / 1000}s` : `${millis}ms`;
}
