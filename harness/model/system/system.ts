import type { Invariant } from '../checker/invariant.ts';
import type { CheckerChoice } from '../checker/verdict.ts';
import type { CreateClient } from '../client/client.ts';
import type { ScriptContext } from '../client/script.ts';
import type { FaultKind, FaultName } from '../fault/fault.ts';
import type { Generator, GeneratorEvent } from '../generator.ts';
import type { Invocation } from '../history/operation.ts';
import type { MessageBody, NodeId } from '../node/message.ts';
import type { CreateNode, Inspection } from '../node/node.ts';
import type { TestOptions } from '../run/run.ts';
import type { JsonValue } from '../support/json.ts';
import type { ActionContext, Actions, ReplicaData } from './actions.ts';
import type { SuspectedRun } from './control-run.ts';
import type { FinalCheck } from './final-check.ts';
import type { Preparation } from './preparation.ts';
import type { HasProgram, ServerProgram } from './program.ts';
import type { WorkloadOptions } from './run-properties.ts';
import type { ScenarioObjects } from './scenario-objects.ts';
import type { StandbySupport } from './standby.ts';

/** A system under test: its node program, its workloads, and everything else that the harness needs. */
export interface System extends HasProgram {
	readonly name: string;
	/** One sentence. */
	readonly description: string;
	readonly nodeCount: number;
	/** The smallest supported cluster; default 1. */
	readonly nodeCountMin?: number;
	/** The largest supported cluster; no limit by default. */
	readonly nodeCountMax?: number;
	/**
	 * The module that exports the system, as `import.meta.url`. Processes and containers load the system from it. The
	 * simulation and built-in systems do not need it.
	 */
	readonly module?: string;
	/** For a server: its program as a role of a deployment, if `program` has settings that only its own tests need. */
	readonly dependencyProgram?: ServerProgram;
	/** For a server: how it runs in a role with `standby`. */
	readonly standbySupport?: StandbySupport;
	/**
	 * Runs once, when all servers are ready and before the first operation or fault: it creates tables, or forms a
	 * cluster. If it rejects or takes more than 120 s, the run ends with an error and without a verdict.
	 */
	bootstrap?(context: ScriptContext): Promise<unknown>;
	/** Checks of the final state, by a sentence that says what must hold. They run after the final operations. */
	readonly finalChecks?: Readonly<Record<string, FinalCheck>>;
	/** The client of every workload that does not define its own. */
	readonly createClient: CreateClient;
	/**
	 * Loads the packages that clients need. Called before anything is started, so that a missing package fails the run
	 * early.
	 */
	loadClient?(): Promise<unknown>;
	readonly workloads: readonly Workload[];
	/** The workload of a run that names none. Without it, a run must name one. */
	readonly defaultWorkload?: string;
	/** The default mix of nemeses, by name; `['swarm']` draws one from each seed. */
	readonly nemeses: readonly string[];
	/** While `nemeses` equals this, it is only the mix of a single run: a campaign draws from all promised faults. @internal */
	readonly usualNemeses?: readonly string[];
	readonly mutants: readonly Mutant[];
	/** White-box properties, which the simulation checks after every event. */
	readonly invariants?: readonly Invariant[];
	/** Messages of assertions that a campaign must reach. An assertion that no run executes is missed only if it is listed here. */
	readonly assertions?: readonly string[];
	/**
	 * Describes a change of a node's state for the story of a failure, such as `n2 becomes leader of term 3`;
	 * undefined if it is not relevant. Without this function the story describes only changes of leaders. After a
	 * start `before` is empty.
	 */
	describeChange?(node: NodeId, before: Inspection, after: Inspection): string | undefined;
	/** Defaults of this system. For example, a MapReduce job takes longer than a read of a register. */
	readonly defaults?: TestDefaults;
	/**
	 * False if the system has no leader: a swarm then leaves out the nemeses that target a leader. By default a swarm
	 * draws both.
	 */
	readonly hasLeader?: boolean;
	/**
	 * The kinds of faults that the system promises to survive. Default: all that do not damage synced data. A campaign draws no
	 * others. `crash` includes power failures. To change single faults, use `includeFaults` and `excludeFaults`.
	 */
	readonly tolerates?: readonly FaultKind[];
	/** Further faults that the system promises to survive, such as `disk-truncate`. */
	readonly includeFaults?: readonly FaultName[];
	/**
	 * Faults that the system does not promise to survive, such as `power-failure`. A campaign does not draw them, and an anomaly
	 * that needs one is `unknown`.
	 */
	readonly excludeFaults?: readonly FaultName[];
	/** Behaviors to review that are intended, by their whole names. A test can add others. */
	readonly allow?: readonly string[];
	/** Behaviors to review that make a run invalid. The first words of a name are enough: `exit`. */
	readonly forbid?: readonly string[];
	/**
	 * True if the system promises to detect damage to its files, for example with checksums. After `disk-bit-flip` or
	 * `disk-truncate` it may refuse to start or lose the damaged data, but a read of a value that no client wrote is
	 * invalid. By default such a read is `unknown`.
	 */
	readonly hasChecksums?: boolean;
	/**
	 * True if the cluster promises to lose nothing while all damaged files of a run are on a minority of its nodes, or of
	 * each role. Such a node gets an empty disk if it refuses to start, and is then not compared. Some runs of a default
	 * campaign then damage one node.
	 */
	readonly toleratesMinorityDamage?: boolean;
	/** True if any majority of the nodes serves all operations. Some runs of a default campaign then leave a minority down. */
	readonly servesWithMajority?: boolean;
	/**
	 * The number of traitors that a cluster of this size tolerates; none by default. A swarm injects traitor faults only
	 * if this is above zero.
	 */
	traitorsMax?(nodeCount: number): number;
	/** Operations that change the cluster's members. Without them, membership nemeses are not supported. */
	readonly membership?: MembershipOperations;
	/** What an operator does to the running system. Actions are scheduled, recorded and shrunk like faults: see docs/real-systems.md. */
	readonly actions?: Actions;
	/** After each run, all replicas must come to agree on this data. */
	readonly replicaData?: ReplicaData;
	/** Runs the system's own checker on `node` after each run, and returns its messages about damage. Rejects if it cannot check. */
	readonly checkIntegrity?: (context: ActionContext) => Promise<readonly string[]>;
	/** The cluster sizes from which a swarm draws; default: three and `nodeCount`. */
	readonly swarmNodeCounts?: readonly number[];
	/** The number in the first node's name: 0 for `n0`, `n1`, …; default 1. */
	readonly firstNode?: 0 | 1;
	/** Services that nodes can call, in addition to their peers. */
	readonly services?: readonly Service[];
}

/**
 * A service that the nodes can call over the network, such as Maelstrom's `lin-kv`. Nodes and clients send messages
 * to its name. No fault affects it, and it starts once per run. It is written as a node program and works in every
 * runtime.
 */
export interface Service {
	readonly name: string;
	readonly createNode: CreateNode;
}

/**
 * Operations of the system's clients that remove and add nodes. They must be idempotent: a change that is already
 * done succeeds.
 */
export interface MembershipOperations {
	remove(node: NodeId): Invocation;
	add(node: NodeId): Invocation;
}

/** The options of a test for which a system may define its own defaults. */
export type TestDefaults = Partial<
	Pick<TestOptions, 'concurrency' | 'timeMs' | 'recoveryMs' | 'rate' | 'operationTimeoutMs'>
>;

/** The operations of the clients, and the checks after the run. */
export interface Workload {
	readonly name: string;
	readonly description: string;
	/** Set for a system that has only background work. A run then lasts its time without operations, and the final checks judge it. */
	readonly hasNoClients?: true;
	/** What happens before the first fault, if later operations depend on it. It counts toward the run's time, but leaves half of it to the test. */
	readonly preparation?: Preparation;
	/**
	 * An infinite generator of client operations. The run sets the rate and the duration.
	 *
	 * @param earlier the events of the `preparation`
	 */
	operations(options: WorkloadOptions, earlier?: readonly GeneratorEvent[]): Generator;
	/**
	 * The last reads, after everything is healed and the recovery time is over. Must be finite.
	 *
	 * @param earlier all events so far, in a workload with a `preparation`
	 * @param round how often they have run before. With `--steps` they also run after each restart, up to the first operation
	 * whose function begins with `final-`. They run again after a final check has waited.
	 */
	finalOperations?(options: WorkloadOptions, earlier?: readonly GeneratorEvent[], round?: number): Generator;
	/**
	 * The operations of a control run, for a workload whose checker has learned its rules: the requests of the suspected run, one at a
	 * time. They run on a fresh copy of the system without faults. Must be finite. The generator may throw a `ControlRunError`.
	 */
	controlRun?(suspected: SuspectedRun): Generator;
	/** Lets shrinking omit operations, if the system assigns the ids of objects. */
	readonly objects?: ScenarioObjects;
	/**
	 * A request that every node must answer after each start, before it receives anything else: Maelstrom's
	 * `topology`.
	 */
	setup?(nodes: readonly NodeId[]): MessageBody;
	readonly checkers: readonly CheckerChoice[];
	/** Workload-specific options, which a run sets with `--options '{"level":"serializable"}'`. */
	readonly options?: readonly WorkloadOption[];
	/** The client of this workload, if it cannot use that of the system. */
	readonly createClient?: CreateClient;
	/** Adapts the client, whether it is the system's or the workload's: it may translate operations and their results. */
	wrapClient?(createClient: CreateClient): CreateClient;
	/** The only size of cluster that its checkers can judge. It overrides that of the system. */
	readonly nodeCount?: number;
	/** Defaults of this workload. They override those of its system, unless it is the only workload of a definition. */
	readonly defaults?: TestDefaults;
	/** The default mix of nemeses for this workload, by name, if it differs from that of the system. */
	readonly nemeses?: readonly string[];
	/** The same for a workload that many systems share. A definition with `nemeses`, or one that promises no crash, overrides it. */
	readonly usualNemeses?: readonly string[];
	/** True if the system does not promise what this workload checks. A campaign then runs it only by name. */
	readonly expectsAnomalies?: boolean;
	/** True if it reaches file operations that the default workload does not. The default campaign then tries its fault points too. */
	readonly hasOwnFaultPoints?: boolean;
	/** False if the system's backups do not contain what it writes, such as user accounts. They are then not checked. */
	readonly isInBackups?: boolean;
	/** Whether its operations remove members from the cluster. No minority is then left down. */
	readonly changesMembers?: boolean;
	/**
	 * Functions that a correct system may reject every time, such as a `cas` whose expected value is rarely correct.
	 * Without this field, a run that rejected all of 100 operations of a function is `unknown`.
	 */
	readonly mayAlwaysFail?: readonly string[];
	/** Names the data of an operation that has no `key`. Like a key, that data must work again after the faults. @internal */
	keyOf?(invocation: Invocation): string | undefined;
	/**
	 * The share of operations of each kind that must succeed after the last fault, from 0 to 1; default 0.5. With fewer,
	 * the run is `unknown`. An ordinary refusal, such as a `cas` that found another value, counts as a success. 0 only
	 * requires that each kind succeeded once.
	 */
	readonly successMin?: number;
}

/** An option of a workload, such as the isolation level that it checks. */
export interface WorkloadOption {
	readonly name: string;
	/** Its values and its default. */
	readonly description: string;
	/**
	 * Returns the workload with this value. Throws a `UsageError` for an invalid one, or leaves that to the workload's
	 * checkers.
	 */
	apply(workload: Workload, value: JsonValue): Workload;
}

/** A known bug seeded into a correct system, to test the harness itself. */
export interface Mutant extends HasProgram {
	readonly name: string;
	/** The bug, and the property that it violates. */
	readonly description: string;
	/** Real systems that had this bug. */
	readonly seenIn: string;
	/** The kind of property that it violates; `safety` by default. */
	readonly breaks?: 'safety' | 'liveness' | 'cost';
	/** The workload that detects the bug, if it is not the default one. */
	readonly workload?: string;
}
