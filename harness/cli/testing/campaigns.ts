import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { vi } from 'vitest';
import { type CampaignRecord, readRecord } from '../../campaign/journal/read-record.ts';
import { FakeExecutor } from '../../campaign/testing/fake-executor.ts';
import type { CampaignRun } from '../../model/index.ts';
import type { CliResult } from './call-cli.ts';
import { writeParts } from './parts.ts';
import { type CliProgram, setUpProgram } from './program.ts';

export const short: readonly string[] = ['--time', '3s', '--recovery', '2s', '--rate', '30'];
export const unshrunk: readonly string[] = ['--shrink-budget', '0s'];
/** The budget of a campaign with `slowAndWrongIn` ends during the slow run. */
export const slowCampaign: readonly string[] = ['--seeds', '1..2', '--nemesis', 'pause', '--budget', '10s'];

/** A statement for `writeConfig`: in this start within a process, the node needs real time for each request. From then on it forgets writes. */
export function slowAndWrongIn(life: number): string {
	return `if (lives >= ${life}) value = -1;
		if (lives === ${life}) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 120);`;
}

/** The command line, with helpers for `faultline campaign`. */
export interface CampaignProgram extends CliProgram {
	/** Returns the name of an unused output folder. */
	newOut(): string;
	/** Runs a campaign of short simulations in this thread. */
	campaign(out: string, ...args: readonly string[]): Promise<CliResult>;
	/** The same with the fake executor and a fake clock. The result has the seeds that it was asked to run. */
	fakeCampaign(out: string, ...args: readonly string[]): Promise<CliResult & { readonly seeds: readonly string[] }>;
	journalOf(out: string): CampaignRecord;
	/** Leaves the journal as if the campaign had been killed after this number of runs, by default after all. */
	cutJournal(out: string, runs?: number): void;
	/** Writes a config with the system `mine`. The statement `node` runs before each reply, and may plant a bug. */
	writeConfig(name: string, node: string, config: string, checker?: string): string;
}

export function setUpCampaigns(...settings: Parameters<typeof setUpProgram>): CampaignProgram {
	const program = setUpProgram(...settings);
	const journalFile = (out: string): string => join(program.folder, out, 'journal.jsonl');
	let outs = 0;
	writeParts(program.folder);
	return {
		...program,
		newOut: () => `out-${outs++}`,
		campaign: (out, ...args) => program.call(...campaignCommand(out), ...args),
		async fakeCampaign(out, ...args) {
			const executor = new FakeExecutor();
			vi.useFakeTimers({ toFake: ['performance'] });
			try {
				const result = await program.callWith(() => executor, ...campaignCommand(out), ...args);
				return { ...result, seeds: executor.seeds };
			} finally {
				vi.useRealTimers();
			}
		},
		journalOf: (out) => readRecord(journalFile(out)),
		cutJournal(out, runs) {
			const [first, ...lines] = readFileSync(journalFile(out), 'utf8')
				.trimEnd()
				.split('\n')
				.map((line) => JSON.parse(line));
			// Otherwise this process would count as the controller, which still runs.
			first.controller.startedAt = 'earlier';
			const kept = [first, ...lines.filter(({ type }) => type !== 'end').slice(0, runs)];
			writeFileSync(journalFile(out), kept.map((line) => `${JSON.stringify(line)}\n`).join(''));
		},
		writeConfig: (name, node, config, checker) => program.write(name, configSource(node, config, checker)),
	};
}

/** The first arguments of a campaign of short runs, one at a time. */
export function campaignCommand(out: string): readonly string[] {
	return ['campaign', ...short, ...unshrunk, '--jobs', '1', '--out', out];
}

/** Removes results that depend on speed or place. */
export function outcomes(runs: readonly CampaignRun[]): readonly string[] {
	return runs.map(({ options, mix, result, traceHash }) => JSON.stringify([options, mix, result, traceHash])).sort();
}

function configSource(node: string, config: string, checker = 'linearizability'): string {
	return `
		import { defineSystem, repeat } from './parts.mjs';
		let starts = 0;
		function createNode(node) {
			starts++;
			const lives = (globalThis[import.meta.filename] = (globalThis[import.meta.filename] ?? 0) + 1);
			let value = 0;
			return {
				start() {},
				receive(message) {
					if (message.body.type === 'write') value = message.body.value;
					${node}
					node.reply(message, { type: message.body.type + '_ok', value });
				},
				inspect: () => ({ value }),
			};
		}
		const mine = defineSystem({
			name: 'mine',
			nodeCount: 1,
			nemeses: [],
			createNode,
			operations: () => repeat((_, i) => (i % 2 ? { f: 'read', value: null } : { f: 'write', value: i })),
			check: [{ checker: '${checker}', options: { model: 'register', initial: 0 } }],
		});
		export default { ${config.includes('systems:') ? '' : 'systems: [mine],'} ${config} };`;
}
