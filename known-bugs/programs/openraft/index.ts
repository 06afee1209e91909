import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runIn } from '../../packages.ts';
import { pathOf, type ReleasedProgram } from '../../program.ts';

const manifestOf = (version: string): string => `
package = { name = "openraft-map", edition = "2024" }
bin = [{ name = "openraft-map", path = "main.rs" }]
features = { alpha = [] }
profile.release = { opt-level = 1, panic = "abort" }

[dependencies]
openraft = { version = "=${version}", default-features = false, features = ["tokio-rt", "serde", "type-alias"] }
openraft-macros = "=${version}"
openraft-rt = "=${version}"
openraft-rt-tokio = "=${version}"
futures-util = "0.3"
serde = { version = "1", features = ["derive"] }
serde_json = "1"
tokio = { version = "1", features = ["io-util", "macros", "net", "rt-multi-thread", "signal", "sync", "time"] }
tracing-subscriber = { version = "0.3", default-features = false, features = ["fmt"] }
`;

export const openraft: ReleasedProgram = {
	name: 'openraft',
	campaign: [pathOf('openraft/openraft.faultline.ts')],
	definition: ['openraft.faultline.ts', 'main.rs'],
	install(version, folder) {
		writeFileSync(join(folder, 'Cargo.toml'), manifestOf(version));
		copyFileSync(pathOf('openraft/main.rs'), join(folder, 'main.rs'));
		const features = version.includes('alpha') ? ['--features=alpha'] : [];
		return runIn(folder, 'cargo', 'install', '--quiet', '--path', '.', '--root', folder, ...features);
	},
	rows: [
		{ id: 'openraft', kind: 'hunt', version: '0.10.2' },
		{
			id: 'openraft-665f228',
			kind: 'second-blind',
			version: '0.10.0-alpha.37',
			corrected: '0.10.2',
			symptoms: [/^(no-recovery|no-progress): .*Behind/m],
		},
		{
			id: 'openraft-18ee3d1',
			kind: 'second-blind',
			version: '0.10.0-alpha.37',
			corrected: '0.10.2',
			symptoms: [
				/^(no-recovery|no-progress|diverged-replicas): /m,
				/^log: .*error replication to target.*timed out/m,
				/^fault: .*"kind":"crash"/m,
			],
		},
		{
			id: 'openraft-2167',
			kind: 'second-blind',
			version: '0.10.0-alpha.37',
			corrected: '0.10.2',
			symptoms: [
				/^(nonlinearizable|diverged-replicas): /m,
				/^fault: .*"kind":"crash"/m,
				/^(?![\s\S]*\nfault: .*"name":"(remove|demote-others)")/,
			],
		},
	],
};
