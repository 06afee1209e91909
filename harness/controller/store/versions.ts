import { randomBytes } from 'node:crypto';
import type { Versions } from './run-folder.ts';

/** The versions that each run records. Another version may give a different run for the same seed. */
export const versions: Versions = { faultline: '0.1.0', node: process.version };

/** Draws a seed for a test without one. It has 48 bits, so it is short and exact as a number. */
export function drawSeed(): string {
	return String(randomBytes(6).readUIntBE(0, 6));
}
