import { type PlannedRun, UsageError } from '../../model/index.ts';
import type { CampaignRecord } from './read-record.ts';

/**
 * Returns the runs of an earlier campaign that were not valid, with the same options. For an interrupted campaign of
 * this kind, returns all of its planned runs.
 *
 * Throws a `UsageError` if runs failed, but the filter selects none of them.
 */
export function lastFailed(
	record: CampaignRecord,
	isWanted: (run: PlannedRun) => boolean = () => true,
): readonly PlannedRun[] {
	const failed = failedRuns(record);
	const wanted = failed.filter(isWanted);
	if (failed.length === 0 || wanted.length > 0) return wanted;
	throw new UsageError(
		`${record.file} lists ${failed.length} failed runs, but the given options select none of them. Change or remove the options`,
	);
}

function failedRuns({ ended, header, runs }: CampaignRecord): readonly PlannedRun[] {
	if (!ended && header.only !== null) return header.only;
	return runs
		.filter(({ result }) => result !== 'valid')
		.map(({ options, project, mix, fault }) => ({ options, project, mix, ...(fault && { fault }) }));
}
