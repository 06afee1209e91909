import type { RunRecord } from '../../model/index.ts';
import type { Repro } from './repro/repro.ts';
import type { Size } from './trials/candidate.ts';
import type { EndReason, Extent } from './trials/extent.ts';
import type { AnomalyKind } from './trials/kind.ts';
import type { ReproductionRate } from './trials/reproduction-rate.ts';

export interface ShrinkOptions {
	/**
	 * After this time the smallest candidate so far is the result. In the simulation it counts CPU time, so that the
	 * result does not depend on host load. Other runtimes count wall-clock time.
	 */
	readonly budgetMs: number;
	/** The type of the anomaly to keep, if the run shows several; default: the first one. */
	readonly anomaly?: string | undefined;
	/** Called after each pass. */
	onProgress?(progress: ShrinkProgress): void;
}

export interface ShrinkProgress {
	readonly pass: string;
	readonly size: Size;
	readonly candidates: number;
}

export interface Shrunk {
	readonly repro: Repro;
	/** The run of the repro. */
	readonly run: RunRecord;
	readonly kind: AnomalyKind;
	readonly before: Size;
	readonly after: Size;
	/** The number of candidates tried. */
	readonly candidates: number;
	readonly ended: EndReason;
	readonly extent: Extent;
	/** The run was tried without each of its faults, and did not fail. Never set outside the simulation. */
	readonly needsAllFaults: boolean;
	/** Outside the simulation: how often the smallest run failed when it was repeated. */
	readonly share?: ReproductionRate;
	/** Mutants only: the correct program fails in the same run, so the checker or the workload may be wrong. */
	readonly correctFails: boolean;
}
