import { installFromPypi } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

export const docket: ReleasedProgram = {
	name: 'docket',
	campaign: [pathOf('docket/docket.faultline.ts')],
	definition: ['docket.faultline.ts', 'app.py', '../endpoints.py'],
	install: (version, folder) => installFromPypi(folder, `pydocket==${version}`),
	rows: [{ id: 'docket', kind: 'hunt', version: '0.36.1' }],
};
