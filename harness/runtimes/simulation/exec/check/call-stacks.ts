import { StackResolver } from '../../linux/stacks/stack-resolver.ts';
import type { Baseline } from './baseline.ts';
import type { CrashFinding } from './report.ts';
import type { CommandHooks, Runs } from './runs.ts';
import { describeCall, parseTrial } from './trial.ts';

/** Adds the stack of its call to each finding. That takes one more run of the command, unless no finding has a call. */
export async function withStacks(
	findings: readonly CrashFinding[],
	runs: Runs,
	baseline: Baseline,
): Promise<readonly CrashFinding[]> {
	const calls = findings.map(({ fault }) => parseTrial(fault).at).map((at) => at && describeCall(at));
	if (calls.every((call) => call === undefined)) return findings;
	using resolver = new StackResolver();
	const ids = new Map<string | undefined, number>();
	const visit: CommandHooks['visit'] = ({ place, occurrence, capture }) => {
		const call = describeCall({ ...place, occurrence });
		if (calls.includes(call)) ids.set(call, resolver.add(capture()));
	};
	await runs.command({ visit }, baseline.command);
	const stacks = await resolver.resolve();
	return findings.map((finding, i) => {
		const frames = stacks[ids.get(calls[i]) ?? -1]?.frames;
		return frames === undefined ? finding : { ...finding, frames };
	});
}
