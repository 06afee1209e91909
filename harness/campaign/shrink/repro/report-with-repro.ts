import type { Registry, RunRecord } from '../../../model/index.ts';
import type { Repro } from './repro.ts';

/** The HTML report of a run, with its smallest run if shrinking has found one. */
export function reportWithRepro(
	run: RunRecord,
	found: { readonly repro: Repro; readonly file: string } | undefined,
	registry: Registry,
): string {
	if (found === undefined || found.repro.shrunk === 'not') return registry.reports.html(run);
	return registry.reports.html({ ...run, shrunk: { file: found.file } });
}
