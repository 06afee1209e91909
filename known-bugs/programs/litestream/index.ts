import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { installFromConda, installFromGo } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

/** MinIO stands for S3. */
export const litestream: ReleasedProgram = {
	name: 'litestream',
	campaign: [pathOf('litestream/litestream.faultline.ts')],
	definition: ['litestream.faultline.ts', 'app.py', '../endpoints.py'],
	async install(version, folder) {
		await installFromGo(folder, `github.com/benbjohnson/litestream/cmd/litestream@v${version}`);
		mkdirSync(join(folder, 's3'));
		await installFromConda(join(folder, 's3'), 'minio-server');
		symlinkSync('../s3/bin/minio', join(folder, 'bin/minio'));
	},
	rows: [{ id: 'litestream', kind: 'hunt', version: '0.5.18' }],
};
