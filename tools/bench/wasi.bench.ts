import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createSimulation } from '../../harness/runtimes/index.ts';
import { buildProgram } from '../../harness/runtimes/simulation/wasi/build/build-program.ts';
import { type Measurement, timed } from './measurement.ts';
import { memoryOfRuns, residentMegabytes } from './memory.ts';

const fewNodes = 5;
const manyNodes = 55;

/** A Go program for WASI: what a node costs, and whether many runs leak memory. */
export async function* bench(): AsyncGenerator<Measurement> {
	const folder = mkdtempSync(join(tmpdir(), 'faultline-bench-'));
	try {
		const file = join(folder, 'broadcast.wasm');
		await buildProgram('systems/maelstrom/testing/executables/go/broadcast', { output: file });
		yield await furtherNode(file);
		const small = { nodes: 3, nemesis: 'crash', time: '500ms', recovery: '100ms', rate: 10 };
		yield await memoryOfRuns('wasi/memory-of-runs', { system: file, workload: 'broadcast', ...small });
	} finally {
		rmSync(folder, { recursive: true, force: true });
	}
}

/** The extra cost of a 55-node cluster over a 5-node one, until all nodes have answered `init`. */
async function furtherNode(file: string): Promise<Measurement> {
	await costOf(file, fewNodes);
	const few = await costOf(file, fewNodes);
	const many = await costOf(file, manyNodes);
	const further = manyNodes - fewNodes;
	return {
		bench: 'wasi/further-node',
		value: rounded(((many.cpuSeconds - few.cpuSeconds) * 1000) / further),
		unit: 'ms',
		megabytes: rounded((many.megabytes - few.megabytes) / further),
	};
}

async function costOf(file: string, nodeCount: number): Promise<{ cpuSeconds: number; megabytes: number }> {
	const nodes = Array.from({ length: nodeCount }, (_, i) => `n${i + 1}`);
	const before = await residentMegabytes();
	const program = { kind: 'wasi', file } as const;
	const cluster = await createSimulation({ keepTrace: false }).deploy({ runId: 'bench', seed: '1', nodes, program });
	// The nodes start when time begins.
	const { cpuSeconds } = await timed(() =>
		cluster.drive((finish) => {
			cluster.clock.setTimer(1e9, () => finish());
		}),
	);
	const megabytes = (await residentMegabytes()) - before;
	await cluster.shutdown();
	return { cpuSeconds, megabytes };
}

function rounded(value: number): number {
	return Math.round(value * 10) / 10;
}
