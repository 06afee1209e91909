import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';
import { codeVersion } from '../../campaign/findings/code-version.ts';
import {
	defaultFolder,
	type Finding,
	findingsIn,
	readFinding,
	replaceFinding,
} from '../../campaign/findings/finding-files.ts';
import { type Conclusion, shows, type Verification, verify as verifyFinding } from '../../campaign/findings/verify.ts';
import { jobsDefault, jobsMax, runTimeoutMsDefault } from '../../campaign/plan/resolved-campaign.ts';
import { versions } from '../../controller/store/versions.ts';
import { type CampaignRun, commandLine, type Outcome, outcomeWith } from '../../model/index.ts';
import { withConfig } from '../../options/config.ts';
import { parseCount, parseDurationMs } from '../../options/parse.ts';
import { type Command, configOption, defineCommand, jsonOption, text } from '../command.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { interruptible } from '../lifecycle/interrupt.ts';
import { withProgress } from '../print/progress.ts';
import { shortText } from '../print/short-text.ts';
import { verificationMarkdown } from '../print/verification-markdown.ts';

const exitCodeOf: Readonly<Record<Conclusion, ExitCode>> = {
	fixed: exitCodes.valid,
	present: exitCodes.invalid,
	weaker: exitCodes.unknown,
	unclear: exitCodes.unknown,
};

export const verify: Command = defineCommand({
	usage: 'verify <finding>',
	description: 'Check that a finding is fixed, and that its check has not been weakened',
	positionals: {
		finding: { type: 'string', demandOption: true, describe: 'Finding id, id prefix, or file' },
	},
	options: {
		findings: text(`Findings folder [default: from the config, or ${defaultFolder}]`),
		seed: text('First new seed; set it to repeat a verification [default: random]'),
		budget: text('Time budget; no new run starts after it: 10m'),
		jobs: text('Parallel runs [default: one per core in sim, 1 elsewhere]'),
		...jsonOption,
		...configOption,
	},
	examples: [
		['$0 verify my-queue-lost-element-3fa2b1c0', 'after a fix; the output is for the pull request'],
		['$0 verify my-queue --json', 'the only finding whose id begins with my-queue'],
	],
	async run(args, { registry: builtIn, output, workerFile, createExecutor }) {
		const config = (await withConfig(builtIn, args.config)).config;
		const folder = args.findings ?? config.findings ?? defaultFolder;
		const { finding, file } = readFinding(args.finding, folder);
		const { options } = finding;
		const { registry, file: configFile } = await withConfig(builtIn, args.config ?? options.config);
		const runtime = options.runtime ?? 'sim';
		const jobs = args.jobs === undefined ? jobsDefault(runtime) : parseCount('--jobs', args.jobs, 1, jobsMax);
		const firstSeed =
			args.seed === undefined ? BigInt(randomInt(1_000_000, 2 ** 47)) : BigInt(parseCount('--seed', args.seed, 0));
		const budgetMs = args.budget === undefined ? null : parseDurationMs('--budget', args.budget);
		const known = findingsIn(folder).filter((other) => other.finding.id !== finding.finding.id);
		const result = await withProgress(output, 'verifying', (onProgress) =>
			interruptible(output.note, async (signal) => {
				const common = { registry, versions, signal, workerFile, configFile, runTimeoutMs: runTimeoutMsDefault };
				const executor = createExecutor(runtime, { ...common, jobs: Math.max(jobs, availableParallelism()) });
				try {
					return await verifyFinding(finding, {
						registry,
						executor,
						jobs,
						signal,
						firstSeed,
						budgetMs,
						isKnown: (run: CampaignRun) => known.some((other) => shows(run, other)),
						onProgress,
					});
				} finally {
					await executor.close();
				}
			}),
		);
		await updateFinding(finding, file, result);
		const outcome = outcomeOf(readFinding(file, folder).finding, file, result);
		if (args.json) output.json({ finding: finding.finding.id, ...result, outcomes: [outcome] });
		const given = (['findings', 'config'] as const).flatMap((name) => (args[name] ? [`--${name}`, args[name]] : []));
		const again = commandLine('verify', finding.finding.id, ...given, '--seed', result.fresh.firstSeed);
		output.line(output.short ? shortText(outcome) : verificationMarkdown(finding, result, again));
		return exitCodeOf[result.conclusion];
	},
});

function outcomeOf({ finding, found, options }: Finding, file: string, result: Verification): Outcome {
	const { conclusion, reasons, fresh } = result;
	const [shown] = fresh.shown;
	const replay = conclusion === 'present' ? (shown?.replay ?? commandLine('replay', file)) : null;
	const fixed = `Fixed: ${fresh.clean} new runs did not reproduce the finding.`;
	return outcomeWith({
		verdict: ({ fixed: 'valid', present: 'invalid', weaker: 'unknown', unclear: 'unknown' } as const)[conclusion],
		reason: conclusion === 'fixed' ? fixed : reasons.join(' '),
		system: options.system,
		anomaly: finding.kind ?? found.type,
		finding: finding.id,
		state: finding.state,
		seed: shown?.seed ?? null,
		replay,
		next: replay,
	});
}

/** Records that a finding is fixed or has regressed. */
async function updateFinding(finding: Finding, file: string, { conclusion, fresh }: Verification): Promise<void> {
	const old = finding.finding;
	if (conclusion === 'fixed' && old.state !== 'fixed') {
		replaceFinding({ ...finding, finding: { ...old, state: 'fixed', cleanRuns: old.cleanRuns + fresh.clean } }, file);
	}
	if (conclusion === 'present' && old.state === 'fixed') {
		const last = { at: new Date().toISOString(), seed: old.last.seed, ...(await codeVersion()) };
		replaceFinding({ ...finding, finding: { ...old, state: 'back', last, cleanRuns: 0 } }, file);
	}
}
