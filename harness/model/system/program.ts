import type { Address } from '../client/address.ts';
import type { ByteConnection, SendRequest } from '../client/connection.ts';
import type { NodeId } from '../node/message.ts';
import type { CreateNode, Inspection } from '../node/node.ts';
import { UsageError } from '../support/errors.ts';
import type { DocumentedDelay } from './documented-delay.ts';
import type { KnownBug } from './known-bug.ts';

/**
 * The program on the nodes of a system. A runtime decides which programs it runs (`Runtime.runs`) and which faults it
 * can inject into them (`Runtime.supports`).
 */
export type Program = ContextProgram | ExecutableProgram | WasiProgram | ServerProgram | RolesProgram | ComposeProgram;

/** A program that uses `NodeContext`. It runs in every runtime and supports every fault. */
export interface ContextProgram {
	readonly kind: 'node';
	readonly createNode: CreateNode;
}

/**
 * An executable file in any language that speaks Maelstrom's protocol: one JSON message per line on stdin and stdout,
 * its log on stderr. Each node has its own working directory, which survives a crash.
 */
export interface ExecutableProgram {
	readonly kind: 'executable';
	/** `store` if it answers `put`, `delete`, `get` and `compact` (docs/stores.md) instead of Maelstrom's messages. */
	readonly protocol?: 'store';
	/** The file and its arguments. A relative path is resolved against Faultline's working directory. */
	readonly command: readonly [string, ...string[]];
	/** Variables to add to the controller's environment. */
	readonly env?: Readonly<Record<string, string>>;
}

/**
 * A program in any language that was compiled for WASI preview 1 and speaks Maelstrom's protocol. It runs in virtual
 * time, and power failures can lose its unsynced writes.
 */
export interface WasiProgram {
	readonly kind: 'wasi';
	/** The `.wasm` file. A relative path is resolved against Faultline's working directory. */
	readonly file: string;
	readonly args?: readonly string[];
	readonly env?: Readonly<Record<string, string>>;
}

/** The advice for a user who tries to run a server as WebAssembly. */
export const noWasmServers: string =
	"WebAssembly is only for nodes that speak Maelstrom's protocol on stdin and stdout. Test the ordinary build of a server (`go build`) as its `command`: the simulation runs it on Linux x86-64. Elsewhere, use `--runtime process`, or an `image` and `--runtime docker`";

/**
 * A server with its own protocol, such as a database. Containers need its `image`; the simulation and processes need a
 * `command` whose program is installed on the host. Clients
 * reach it over the network with `ClientContext.http`, `connect` or `address`.
 */
export interface ServerProgram {
	readonly kind: 'server';
	/** The official image: `redis:7`. It keeps its entry point, which may change file owners and drop privileges. */
	readonly image?: string;
	/**
	 * Debian packages that contain the same server. If `image` cannot be pulled, an image is built from them. It has no
	 * entry point, and a user `server` with the id 999, which official images use as well.
	 */
	readonly packages?: readonly string[];
	/** The Debian release that `packages` come from: `trixie`. Default: the package sources of the host. */
	readonly debianRelease?: string;
	/** The port for clients; 0 if it has none. */
	readonly port: number;
	/**
	 * In the simulation, clients also reach a server that listens only on loopback (127.0.0.1), as development servers
	 * do.
	 */
	readonly forwardsPort?: true;
	/** The folder whose synced files survive a power failure. Without it, power failures are not supported. */
	readonly dataFolder?: string;
	/** Changes of the configuration that keep all promises of the server, by name. `--setting` selects one, and a campaign draws them. */
	readonly settings?: Readonly<Record<string, Setting>>;
	/** The command line, which begins with the name of the program. Without it a container runs its image's own command. */
	command?(context: ServerContext): readonly string[];
	/**
	 * The programs that `command` starts, each with its Debian package: `{ 'redis-server': 'redis-server' }`. A program
	 * outside of PATH has its absolute path, in which `*` stands for the newest version; one with the same name in PATH
	 * takes precedence. The simulation is the server's default runtime if they and its `needs` are installed or, if it lists
	 * neither, if the host has the program of its `command`.
	 */
	readonly executables?: Readonly<Record<string, string>>;
	/** Other programs and files that it needs outside containers, in the same form. */
	readonly needs?: Readonly<Record<string, string>>;
	/**
	 * Maps a file of `needs` to an executable from a different distribution that can replace it:
	 * `{ '/usr/share/java/zookeeper.jar': 'zkServer.sh' }`. If the executable is in the user's PATH, it is in the
	 * server's PATH too.
	 */
	readonly alternatives?: Readonly<Record<string, string>>;
	readonly env?: Readonly<Record<string, string>>;
	/**
	 * The exits that its manual describes, each as a text that the process logs just before it exits. They are only listed, also if the
	 * server is a role of a deployment. A crash is never one of them.
	 */
	readonly documentedExits?: readonly string[];
	/** The delays that its manual describes. What one of them explains is only listed. @internal */
	readonly documentedDelays?: readonly DocumentedDelay[];
	/** A campaign reports each of these bugs as known, and does not shrink it. @internal */
	readonly knownBugs?: readonly KnownBug[];
	/** The next build, which the nemesis `upgrade` starts over the same data. Only the simulation supports it. */
	readonly upgrade?: Upgrade;
	/**
	 * A command that initializes a node's data directory; undefined for a node that starts empty. The simulation runs it
	 * once for each node, and caches the files for later runs, so they must not depend on addresses or on other nodes.
	 * Each node has its own random numbers, which are the same for every seed. The command can reach only `localhost`.
	 * Other runtimes do not run it: `command` must also work without these files, as after the loss of a disk.
	 */
	setup?(context: Pick<ServerContext, 'node' | 'nodes'>): readonly string[] | undefined;
	/**
	 * Nodes with the same `setup` command start from copies of one disk, including every random id on it. This suits replicas that begin
	 * with a copy of their primary, and saves time when the files contain no identity.
	 */
	readonly clonesSetup?: true;
	/**
	 * Config files that exist when the server starts, by absolute path. They are read-only, and must be outside
	 * `dataFolder`.
	 */
	files?(context: ServerContext): Readonly<Record<string, string>>;
	/** The first start of each node waits until the node before it is ready. This suits members that join one by one. */
	readonly startsInTurn?: true;
	/**
	 * Returns whether the node can serve clients. Called repeatedly during deployment, but not later: a node that restarts during a partition is up, though not ready. A rejection means no. Without this function, a server is ready when it accepts a connection.
	 */
	isReady?(context: ServerContext, signal: AbortSignal): Promise<boolean>;
	/**
	 * Returns the node's state; called twice a second. `role: 'leader'` lets nemeses target a leader. After a
	 * rejection the last state remains.
	 */
	inspect?(context: ServerContext, signal: AbortSignal): Promise<Inspection>;
}

/** Servers with different jobs: the `nodes` of `defineSystem`. A `ServerProgram` is the short form of one role. */
export interface RolesProgram {
	readonly kind: 'roles';
	readonly roles: readonly Role[];
}

/** The nodes of a deployment that run the same server. */
export interface Role {
	/** A host name that resolves to all its nodes. Absent for the only role of a `ServerProgram`. */
	readonly name?: string;
	readonly nodes: readonly NodeId[];
	readonly server: ServerProgram;
	/** The nodes that must be ready before its first start. */
	readonly after: readonly NodeId[];
	/** It stands for a third party, so no fault hits its processes, disk or clock. */
	readonly isExternal: boolean;
	/** Set if it runs a built-in server, and not a program of the user. */
	readonly isBuiltIn?: true;
	/** Whether the `home` of a client may be one of its nodes. */
	readonly isContact: boolean;
	/** Set if its two nodes are a primary and a standby. Its name then resolves only to the primary. */
	readonly standby?: 'synchronous' | 'asynchronous';
}

/** What differs in another build of a server. */
export interface Upgrade {
	/** Default: the server's own command. */
	readonly command?: readonly string[] | ((context: ServerContext) => readonly string[]);
	/** The file that replaces the first word of the command. */
	readonly executable?: string;
	/** Variables to add to those of the server. */
	readonly env?: Readonly<Record<string, string>>;
}

/**
 * Services of a Docker Compose project. If the project is already running, the test injects and heals faults, and leaves the project running. Otherwise the project is started for the test and removed afterwards.
 */
export interface ComposeProgram {
	readonly kind: 'compose';
	/** The Compose file. `--compose` overrides it. */
	readonly compose?: string;
	/** Whether each run gets its own copy of the project, with its own volumes, instead of attaching to a running one. */
	readonly isOwnCopy?: boolean;
	/**
	 * The services that are the nodes, by name, with the port for clients; `null` for a service without clients. Replicas of a service are
	 * `api-1`, `api-2`, …
	 */
	readonly services: Readonly<Record<NodeId, number | null>>;
	/** The databases and brokers among them. A campaign tries the fault points of the other services first. */
	readonly infrastructure?: readonly NodeId[];
	/** See `ServerProgram`. Without it, a service is ready when it accepts a connection. */
	isReady?(context: ServerContext, signal: AbortSignal): Promise<boolean>;
	/** See `ServerProgram`. */
	inspect?(context: ServerContext, signal: AbortSignal): Promise<Inspection>;
}

/** A change of a server's configuration. `startsInTurn` and `isReady` replace those of the server. */
export interface Setting extends Pick<ServerProgram, 'startsInTurn' | 'isReady'> {
	/** They are appended to its command. */
	readonly args?: readonly string[] | ((context: ServerContext) => readonly string[]);
	readonly env?: Readonly<Record<string, string>>;
}

/** One node of a server cluster, and the addresses of all nodes. */
export interface ServerContext {
	readonly node: NodeId;
	/** The nodes of its role. */
	readonly nodes: readonly NodeId[];
	address(node: NodeId): Address;
	readonly http: SendRequest;
	/** Opens a TCP connection to a node, by default to its port for clients. In containers it closes after two seconds. */
	connect(node: NodeId, port?: number): Promise<ByteConnection>;
}

/** A program as its author defines it. Its fields determine its kind. */
export type ProgramDefinition =
	| Program
	| Omit<ContextProgram, 'kind'>
	| Omit<ExecutableProgram, 'kind'>
	| Omit<WasiProgram, 'kind'>
	| Omit<ServerProgram, 'kind'>
	| Omit<ComposeProgram, 'kind'>;

/** Systems and mutants have a `program`, or `createNode` as a short form of `program: { createNode }`. */
export interface HasProgram {
	readonly program?: ProgramDefinition;
	readonly createNode?: CreateNode;
}

/**
 * Returns the program of a system or a mutant, with its kind. Throws a `UsageError` unless there is exactly one
 * program.
 */
export function programOf({ name, program, createNode }: HasProgram & { readonly name: string }): Program {
	if ((program === undefined) === (createNode === undefined)) {
		const got = program === undefined ? 'neither' : 'both';
		throw new UsageError(`Expected \`${name}\` to have either \`program\` or \`createNode\`, got ${got}`);
	}
	if (createNode !== undefined) return { kind: 'node', createNode };
	return withKind(program!);
}

function withKind(program: ProgramDefinition): Program {
	if ('kind' in program) return program;
	if ('createNode' in program) return { kind: 'node', ...program };
	if ('services' in program) return { kind: 'compose', ...program };
	if ('port' in program) return { kind: 'server', ...program };
	return 'file' in program ? { kind: 'wasi', ...program } : { kind: 'executable', ...program };
}
