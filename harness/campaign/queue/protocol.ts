import { createHash } from 'node:crypto';
import { versions } from '../../controller/store/versions.ts';
import type { PlannedRun } from '../../model/index.ts';
import type { Builds } from '../plan/builds.ts';
import { codeIdentity } from '../plan/code-identity.ts';
import type { ExecutedRun } from '../workers/run-planned.ts';

/** What must match on both sides, because it can change what a seed does. */
export interface Release {
	readonly faultline: string;
	/** A hash of Faultline's code, because different checkouts can have the same version. */
	readonly code: string;
	readonly node: string;
}

/** A running worker. */
export interface WorkerEntry {
	/** Its host and process id. */
	readonly id: string;
	readonly release: Release;
	/** The number of parallel runs. */
	readonly jobs: number;
}

/** A running campaign. Its paths are absolute paths on the coordinator's host. */
export interface CampaignEntry {
	/** Stays the same when the campaign is resumed. */
	readonly id: string;
	/** New for each start of the coordinator. Workers drop the batches of earlier sessions. */
	readonly session: string;
	readonly host: string;
	readonly release: Release;
	/** SHA-256 of the bundle. */
	readonly bundle: string;
	readonly cwd: string;
	readonly out: string;
	readonly configFile: string | null;
	readonly builds: Builds;
	readonly runTimeoutMs: number;
	/** The secrets from the campaign's command line by the names of their variables. */
	readonly secrets: Readonly<Record<string, string>>;
}

/** One BullMQ job: runs that one core executes sequentially. */
export interface QueueBatch {
	readonly campaign: string;
	readonly session: string;
	readonly runs: readonly NumberedRun[];
}

/** A run with its number in the session. */
export interface NumberedRun {
	readonly number: number;
	readonly planned: PlannedRun;
}

/** The result of a run, and its packed folder if it has one. */
export interface RunResult {
	readonly number: number;
	readonly run: ExecutedRun;
	readonly folder?: Buffer;
}

/** A worker's message to the coordinator. */
export type WorkerReport =
	| { readonly type: 'results'; readonly results: readonly RunResult[] }
	/** The worker cannot run these, or their process died. */
	| { readonly type: 'failed'; readonly numbers: readonly number[]; readonly reason: string }
	/** The worker is leaving. */
	| { readonly type: 'returned'; readonly numbers: readonly number[] };

/** @param workerFile `bin/campaign-worker` */
export async function releaseOf(workerFile: string): Promise<Release> {
	const code = await codeIdentity(workerFile);
	return { ...versions, code: code.slice(0, 12) };
}

/** Why the other side cannot work with this one; undefined if it can. */
export function whyIncompatible(other: Release, own: Release): string | undefined {
	if (other.faultline !== own.faultline) return `it has Faultline ${other.faultline}, not ${own.faultline}`;
	if (other.code !== own.code) return `it has the build ${other.code} of Faultline ${own.faultline}, not ${own.code}`;
	return other.node === own.node ? undefined : `it has Node ${other.node}, not ${own.node}`;
}

/** Each release has its own queue, so a worker never takes a batch that it must refuse. */
export function queueNameOf({ faultline, code, node }: Release): string {
	return `runs-${sha256([faultline, code, node].join()).slice(0, 16)}`;
}

/** Returns the hex digest. */
export function sha256(content: string | Buffer): string {
	return createHash('sha256').update(content).digest('hex');
}
