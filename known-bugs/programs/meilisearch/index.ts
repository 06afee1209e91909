import { installFromConda } from '../../packages.ts';
import { lostChange, pathOf, type ReleasedProgram } from '../../program.ts';

/** This version also loses writes in a kill. The search at fault points reports a power failure only if a kill at the same call loses nothing. */
const needsPowerFailure = /^replay: .*reaches "serving [^"]*"[^:]*: power-failure/m;
const fileOfTaskIsGone = /^log: .*Failure to delete the content files.*No such file/m;

export const meilisearch: ReleasedProgram = {
	name: 'meilisearch',
	campaign: [pathOf('meilisearch/meilisearch.faultline.ts')],
	definition: ['meilisearch.faultline.ts'],
	install: (version, folder) => installFromConda(folder, `meilisearch=${version}`),
	rows: [
		{
			id: 'meilisearch-6749',
			kind: 'published',
			version: '1.5.1',
			symptoms: [lostChange, needsPowerFailure, fileOfTaskIsGone],
		},
	],
};
