import type { SourceFrame } from '../model/index.ts';

/** The stack of a stopped thread. */
export interface CapturedStack {
	/** The innermost comes first. */
	readonly frames: readonly CapturedFrame[];
}

export type CapturedFrame = SourceFrame;
