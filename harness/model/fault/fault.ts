import type { NodeId } from '../node/message.ts';
import { type ConnectionAction, type ConnectionScope, isConnectionKind } from './connection-fault.ts';
import type { Distribution } from './distribution.ts';
import type { FaultPointTrigger, InjectedError, PowerOutcome } from './fault-point.ts';

/** One direction of the network between two nodes. */
export interface Link {
	readonly from: NodeId;
	readonly to: NodeId;
}

/** Network faults. */
export type LinkFault =
	/** All messages on these links are lost. With `rejects`, the sender of a packet gets the answer of a closed port. */
	| { readonly kind: 'cut'; readonly links: readonly Link[]; readonly rejects?: true }
	/** Each message is lost with this probability, 0 to 1. */
	| { readonly kind: 'loss'; readonly links: readonly Link[]; readonly probability: number }
	/** Each message arrives twice with this probability, 0 to 1. */
	| { readonly kind: 'duplicate'; readonly links: readonly Link[]; readonly probability: number }
	/** Each message is delayed by an additional time, drawn separately, so that messages overtake each other. */
	| { readonly kind: 'delay'; readonly links: readonly Link[]; readonly delay: Distribution }
	/** Each message is delayed by `holdMs` with this probability, 0 to 1. Later messages overtake it. */
	| {
			readonly kind: 'reorder';
			readonly links: readonly Link[];
			readonly probability: number;
			readonly holdMs: number;
	  }
	/**
	 * Each link transmits this many bytes per second, one message after the other. Faster senders fill a queue. A
	 * message that would wait for more than a second is lost, as in the full queue of a router.
	 */
	| { readonly kind: 'bandwidth'; readonly links: readonly Link[]; readonly bytesPerSecond: number };

/** Faults of TCP connections. With `at`, the fault hits only the request that its only node sends at this fault point. */
export type ConnectionFault = ConnectionAction & ConnectionScope & { readonly at?: FaultPointTrigger };

/** Whether the fault hits requests on TCP connections. */
export function isConnectionFault(fault: Fault): fault is ConnectionFault {
	return isConnectionKind(fault.kind);
}

/** Process faults. */
export type ProcessFault =
	/**
	 * SIGKILL. Healing restarts the node. Writes that were not synced are all lost (`lost`), or a prefix of each
	 * file's writes survives and may end within an append (`torn`). Without `unsynced` the runtime chooses.
	 */
	| {
			readonly kind: 'crash';
			readonly nodes: readonly NodeId[];
			readonly unsynced?: 'lost' | 'torn';
			/** The state that the power failure leaves, instead of a random one. It requires `unsynced`. */
			readonly outcome?: PowerOutcome;
			/** The crash waits until its only node reaches this fault point. Without `unsynced` it is a kill. */
			readonly at?: FaultPointTrigger;
			/** From now on, each start gets the process ids of the previous one, as in a container. By default it gets new ones. */
			readonly samePids?: true;
			/** The nodes are a minority without which the others must serve. Clients do not contact them first: see `--heal quorum`. */
			readonly leavesQuorum?: true;
	  }
	/**
	 * A clean shutdown: SIGTERM, and SIGKILL if the program has not exited after a grace period. Healing restarts the
	 * node.
	 */
	| {
			readonly kind: 'stop';
			readonly nodes: readonly NodeId[];
			/** The build that the nodes run from their next start on: `new` is `ServerProgram.upgrade`. Healing keeps it. */
			readonly build?: 'old' | 'new';
	  }
	/**
	 * A `stop` after which the nodes have another IP address, as a new pod has. Their names resolve to it, and packets of
	 * other nodes to the old one are lost. Clients keep reaching them, as through a load balancer.
	 */
	| { readonly kind: 'new-address'; readonly nodes: readonly NodeId[] }
	/** SIGSTOP. Healing resumes the node, which then receives all messages that arrived meanwhile. */
	| {
			readonly kind: 'pause';
			readonly nodes: readonly NodeId[];
			/** The kernel stops too, as in a suspended virtual machine: it accepts no connection and acknowledges nothing. */
			readonly freezesMachine?: true;
			/** Clients send further requests without waiting for their answers, as independent users do. */
			readonly underLoad?: true;
	  }
	/**
	 * One syscall of a simulated Linux program lasts until the healing, while the other threads go on. A call on a file takes effect at
	 * its end, and a send at its beginning.
	 */
	| { readonly kind: 'syscall-slow'; readonly nodes: readonly NodeId[]; readonly at: FaultPointTrigger };

/** Clock faults. */
export type ClockFault =
	/** The wall clock jumps by this time, forwards or backwards, and stays wrong until the fault is healed. With `stays`, the healing does not set it right. */
	| { readonly kind: 'clock-step'; readonly nodes: readonly NodeId[]; readonly offsetMs: number; readonly stays?: true }
	/** Every wall clock is wrong by a different time: `offsetsMs[i]` is that of `nodes[i]`. */
	| { readonly kind: 'clock-skew'; readonly nodes: readonly NodeId[]; readonly offsetsMs: readonly number[] }
	/** The clock and all timers run at `rate` times the true speed: 1.05 gains three seconds a minute. */
	| { readonly kind: 'clock-drift'; readonly nodes: readonly NodeId[]; readonly rate: number };

/**
 * Disk faults. For a node that uses `NodeContext`, **a disk error terminates the node**, as in PostgreSQL, etcd and TiKV,
 * because the node cannot know what is durable. The node stays down until the fault is healed. A program with its own
 * files gets the error from its syscall and reads the damaged bytes, as on Linux: see `simulation/linux/disk/README.md`.
 */
export type DiskFault =
	/** Each sync takes this additional time. */
	| { readonly kind: 'disk-slow'; readonly nodes: readonly NodeId[]; readonly delay: Distribution }
	/**
	 * The disk is full (ENOSPC): the next sync of a write terminates the node. On a real disk this is the next write that
	 * needs a new block, because a few records may still fit into the last block of their file.
	 */
	| { readonly kind: 'disk-full'; readonly nodes: readonly NodeId[] }
	/** Each sync fails with this probability, 0 to 1 (EIO), and terminates the node. */
	| { readonly kind: 'disk-write-error'; readonly nodes: readonly NodeId[]; readonly probability: number }
	/** Restarts the nodes with an unreadable disk (EIO): the first read of a file terminates them. */
	| { readonly kind: 'disk-read-error'; readonly nodes: readonly NodeId[] }
	/**
	 * Restarts the nodes after flipping this many bits in synced data. The checksum detects the flip and terminates the
	 * node; healing repairs the disk. The last record of a file is spared, because there a flip looks like a torn write.
	 * In a program's own files, any byte may be hit, and the flip stays.
	 */
	| { readonly kind: 'disk-bit-flip'; readonly nodes: readonly NodeId[]; readonly bits: number }
	/**
	 * The nodes restart without the last records of each of their files, whether these were synced or not. No error
	 * reports the loss. Of a program's own files, up to `records` lose a random number of bytes at their end.
	 */
	| { readonly kind: 'disk-truncate'; readonly nodes: readonly NodeId[]; readonly records: number }
	/** The nodes restart with an empty disk, like a new machine with the old name. */
	| { readonly kind: 'disk-wipe'; readonly nodes: readonly NodeId[] }
	/**
	 * Syncs report success but do nothing. A crash during the fault loses all writes since the injection. Healing is
	 * a power failure: it loses them too, and restarts the nodes with a correct disk.
	 */
	| { readonly kind: 'disk-lost-sync'; readonly nodes: readonly NodeId[] }
	/** One syscall of a simulated Linux program fails, when the only node of the fault reaches this fault point. */
	| {
			readonly kind: 'syscall-error';
			readonly nodes: readonly NodeId[];
			readonly error: InjectedError;
			readonly at: FaultPointTrigger;
	  };

/**
 * A Byzantine node (Lamport, Shostak and Pease 1982). Its own state stays correct, but what it sends is wrong. A
 * traitor cannot send in the name of another node. Clients are always among those that it deceives.
 */
export type TraitorFault =
	/** The nodes tamper with this share (0 to 1) of their messages to these peers. */
	| {
			readonly kind: 'traitor';
			readonly nodes: readonly NodeId[];
			readonly conduct: Conduct;
			readonly peers: readonly NodeId[];
			readonly share: number;
	  }
	/**
	 * Each node has a twin with the same name and a copy of its disk (Bano and others 2020). The twins talk to `peers`
	 * and to every second client, the originals to the others. Twins reach only twins, and originals only originals.
	 */
	| { readonly kind: 'twins'; readonly nodes: readonly NodeId[]; readonly peers: readonly NodeId[] };

/**
 * What a traitor does with a message:
 * - `silent`: drops it.
 * - `lie`: sends a well-formed message with different values, the same to every node that it deceives.
 * - `contradict`: sends both the true and the false message in quick succession, in random order.
 * - `replay`: also resends an old message.
 * - `delay`: sends it up to half a second late.
 */
export type Conduct = 'silent' | 'lie' | 'contradict' | 'replay' | 'delay';

/** Faults that a runtime injects itself. The faults below are composed of these, or do not affect the cluster. */
export type ClusterFault = LinkFault | ConnectionFault | ProcessFault | ClockFault | DiskFault | TraitorFault;

/** A fault that waits until its node reaches a fault point. */
export type AimedFault = (
	| Extract<ClusterFault, { readonly kind: 'crash' | 'syscall-error' | 'syscall-slow' }>
	| ConnectionFault
) & {
	readonly at: FaultPointTrigger;
};

export function isAimed(fault: Fault): fault is AimedFault {
	return 'at' in fault && fault.at !== undefined;
}

/** A fault that repeats until it is healed. */
export type RepeatedFault =
	/**
	 * The nodes crash, restart after `downMs`, and crash again after a time drawn from `up`, possibly while they are
	 * still recovering. After healing they stay up.
	 */
	| {
			readonly kind: 'crash-loop';
			readonly nodes: readonly NodeId[];
			readonly downMs: number;
			readonly up: Distribution;
	  }
	/** The wall clocks jump forwards and back every `periodMs`. */
	| {
			readonly kind: 'clock-strobe';
			readonly nodes: readonly NodeId[];
			readonly offsetMs: number;
			readonly periodMs: number;
	  };

/** A membership change, made through the operations of the system under test (`System.membership`). */
export type MembershipFault =
	/** The nodes are removed from the cluster and stopped. Healing starts them and adds them again. */
	| { readonly kind: 'member-remove'; readonly nodes: readonly NodeId[] }
	/**
	 * The nodes are removed from the cluster, lose their disks, and are added again as new members. Healing does
	 * nothing more.
	 */
	| { readonly kind: 'member-replace'; readonly nodes: readonly NodeId[] };

/** An operator runs one of `System.actions` on the only node of the fault. The fault ends when the action does. */
export interface ActionFault {
	readonly kind: 'action';
	readonly name: string;
	readonly nodes: readonly NodeId[];
	/** See `Action`. */
	readonly interruptsService?: true;
}

/** The name of an upgrade, a downgrade or an action. Undefined for any other fault. */
export function changeOf(fault: Fault): string | undefined {
	if (fault.kind === 'action') return fault.interruptsService ? undefined : fault.name;
	if (fault.kind !== 'stop' || fault.build === undefined) return undefined;
	return fault.build === 'new' ? 'upgrade' : 'downgrade';
}

/** Faults of clients. */
export type LoadFault =
	/** Clients start operations `factor` times as fast. */
	| { readonly kind: 'burst'; readonly factor: number }
	/** This share of the clients, 0 to 1, receives every reply with this additional delay. */
	| { readonly kind: 'client-slow'; readonly share: number; readonly delay: Distribution }
	/**
	 * This share of the clients, 0 to 1, crashes. Clients with an open operation crash first, and their operation
	 * ends in `info`.
	 */
	| { readonly kind: 'client-crash'; readonly share: number };

/**
 * A fault lasts until it is healed. Faults can overlap: each is injected and healed separately, and a node that two
 * faults have stopped restarts when both are healed.
 */
export type Fault = ClusterFault | RepeatedFault | MembershipFault | ActionFault | LoadFault;

/** The kinds of faults. Nemeses declare the kinds that they inject, and runtimes the kinds that they support. */
export type FaultKind = Fault['kind'];
/** What a system can promise to survive: a kind of fault, or `power-failure`, which is a crash that loses unsynced writes. */
export type FaultName = FaultKind | 'power-failure';
/** A kind of fault that a runtime injects into its cluster. */
export type ClusterFaultKind = ClusterFault['kind'];

/**
 * Whether the runtime injects a fault of this kind. Other faults are composed of such faults, or do not affect the
 * cluster.
 */
export function isClusterFault(fault: Fault): fault is ClusterFault {
	return !(fault.kind in partsOfComposite);
}

/** The primitive faults behind each composed fault. */
const partsOfComposite = {
	'crash-loop': ['crash'],
	'clock-strobe': ['clock-step'],
	'member-remove': ['crash'],
	'member-replace': ['disk-wipe'],
	action: [],
	burst: [],
	'client-slow': [],
	'client-crash': [],
} as const satisfies Record<Exclude<FaultKind, ClusterFaultKind>, readonly ClusterFaultKind[]>;

/** The primitive faults that a runtime must support for this kind: often only the kind itself. */
export function needsOf(kind: FaultKind): readonly ClusterFaultKind[] {
	return kind in partsOfComposite
		? partsOfComposite[kind as keyof typeof partsOfComposite]
		: [kind as ClusterFaultKind];
}

/** A file system whose behaviour in a power failure the simulation models. */
export type FileSystemName = 'ext4' | 'xfs' | 'btrfs';

/**
 * One line of `faults.jsonl`. `time` is the moment at which the injection or healing was complete, in nanoseconds
 * since the start of the run. It is negative for an injection during the first start.
 */
export interface FaultEvent extends PowerFailureFacts {
	readonly time: number;
	readonly type: 'inject' | 'heal';
	/** Connects a `heal` with its `inject`. */
	readonly id: number;
	/** The name of the nemesis that chose the fault. */
	readonly nemesis: string;
	readonly fault: Fault;
	/** For an `inject`: the leader at that moment, if any. */
	readonly leader?: NodeId;
	/** For the `heal` of an action that did not succeed: why not. */
	readonly error?: string;
	/** For an `inject` that took time: when it began. */
	readonly orderedAt?: number;
	/**
	 * For a triggered fault: the same call is hit if the fault is armed at this time, shortly before the injection, with
	 * this occurrence. Absent for an injection before the run began.
	 */
	readonly armed?: { readonly time: number; readonly occurrence: number };
	/** For a triggered fault: the file of the call that it has hit. Its fault point has only a pattern. */
	readonly file?: string;
}

/** What a power failure of simulated Linux programs did to their disks. */
export interface PowerFailureFacts {
	/** The file systems that can leave each node's disk as it is now. */
	readonly fileSystems?: Readonly<Record<NodeId, readonly FileSystemName[]>>;
	/** The files that have lost a write which was made during a sync of that file, by their first name and inode: `data.db#11`. */
	readonly lostDuringSync?: readonly string[];
}

/**
 * A line of `faults.jsonl` for a membership change that the system did not confirm. It is not a fault, but its requests
 * are part of the run.
 */
export interface RefusedFault extends Pick<FaultEvent, 'time' | 'nemesis' | 'fault' | 'leader'> {
	readonly type: 'refused';
	readonly orderedAt: number;
}
