import type { RunEnvironment } from '../../../controller/run-test.ts';
import type { PlaceReport } from '../../../model/index.ts';
import { PlaceSearch } from '../place-search.ts';
import type { PlaceTest } from '../place-tests.ts';
import { runSlice } from '../run-slice.ts';

/** Runs the slices of a test in this thread, until none is left or a report is enough. */
export async function runAllSlices(
	test: Omit<PlaceTest, 'project'>,
	environment: RunEnvironment,
	isEnough = (_: PlaceReport): boolean => false,
): Promise<readonly PlaceReport[]> {
	const search = new PlaceSearch({ ...test, project: null }, null);
	const reports: PlaceReport[] = [];
	while (!search.isExhausted) {
		const { options, project, slice } = search.nextSlice();
		const report = { options, project, ...slice!, ...(await runSlice(options, slice!, environment)) };
		reports.push(report);
		if (isEnough(report)) break;
		search.ended(report.index, report);
	}
	return reports;
}
