import { join, posix } from 'node:path';
import type { NewFile } from './new-file.ts';
import { pathFrom, type Repository } from './repository.ts';
import type { InitTarget } from './targets.ts';

/** A workflow for GitHub Actions in the root of the repository, with a job for each target. Without a target it runs the example. */
export function workflowFor(targets: readonly InitTarget[], repository: Repository): NewFile {
	const here = pathFrom(repository.root, '.');
	const name = nameOf('faultline', here);
	const jobs = targets.length > 0 ? targets : [{ folder: '.', found: 'the example', setup: [] }];
	return {
		path: pathFrom('.', join(repository.root, '.github', 'workflows', `${name}.yml`)),
		purpose: 'tests each change, and more each night',
		text: `name: ${name}
on:
  pull_request:
  push: { branches: [main] }
  schedule: [{ cron: '17 1 * * *' }]

permissions: { contents: read }

jobs:
${jobs.map((target) => jobOf(target, posix.join(here, target.folder), repository)).join('\n')}`,
	};
}

/** `faultline-services-orders` */
function nameOf(first: string, folder: string): string {
	return folder === '.' ? first : `${first}-${folder.replaceAll(/[^\w-]+/g, '-')}`;
}

/** @param folder relative to the repository root */
function jobOf({ argument, setup }: InitTarget, folder: string, { packages, manager }: Repository): string {
	const campaign = ['npx faultline campaign', argument].filter((word) => word !== undefined).join(' ');
	const defaults = folder === '.' ? '' : `    defaults: { run: { working-directory: ${JSON.stringify(folder)} } }\n`;
	const elsewhere = packages === folder ? '' : `\n        working-directory: ${JSON.stringify(packages)}`;
	const steps = [
		`${manager.install}${elsewhere}`,
		...setup,
		'sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0 # The simulation of Linux programs needs it.',
	];
	return `  ${nameOf('test', folder)}:
    runs-on: ubuntu-latest
    timeout-minutes: 60
${defaults}    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 26 }
${steps.map((step) => `      - run: ${step}\n`).join('')}      - if: github.event_name != 'schedule'
        run: ${campaign} --seeds 1..63 --budget 10m --reporter list,html,junit,github
      # The run number gives each night new seeds.
      - if: github.event_name == 'schedule'
        run: ${campaign} --seeds \${{ github.run_number }}00000.. --budget 45m --reporter list,html,junit,github
      - uses: actions/upload-artifact@v4
        if: always()
        with: { name: ${nameOf('faultline', folder)}, path: ${JSON.stringify(posix.join(folder, 'runs'))}, retention-days: 14 }
`;
}
