import { compileGo } from '../../harness/runtimes/simulation/wasi/fixtures/toolchains.ts';
import { describedService } from '../../systems/index.ts';
import { obstaclesTo, pathOf, useWorkingDirectory } from './host.ts';
import { checked, ran } from './outcomes.ts';
import { pin } from './pin.ts';

useWorkingDirectory('value', { value: 'old\n' });

const short = { time: '2s', recovery: '1s', rate: 20 };

const expiring = describedService({
	name: 'expiring',
	program: {
		command: () => [process.execPath, pathOf('systems/services/openapi/fixtures/business-rules.mjs'), 'expires'],
		port: 8080,
		dataFolder: '/data',
	},
	description: 'served',
});

pin(
	'control runs',
	{ 'objects that expire in the control run too': ran({ system: expiring, time: '4s', recovery: '500ms' }) },
	obstaclesTo([], ['node', 'libstdc++']),
);

pin(
	'redis',
	{ 'a power failure': ran({ system: 'redis', nodes: 1, schedule: 'at 1s crash-lost n1 for 100ms', ...short }) },
	obstaclesTo(['redis-server'], ['redis-server', 'libstdc++']),
);

const isOldOrNew = { data: 'value', check: 'read -r line <value && test "$line" = old -o "$line" = new' };

pin(
	'exec --check',
	{
		'a write in place': checked('echo new >value', isOldOrNew),
		'a rename without a sync of the folder': checked('echo new >next && sync next && mv next value', {
			...isOldOrNew,
			durable: true,
		}),
	},
	obstaclesTo([], ['dash', 'coreutils']),
);

const durableSet = (mode: string, schedule: string) => async () => {
	const file = await compileGo('durable-set');
	return ran({ system: `${file} ${mode}`, workload: 'g-set', nodes: 1, schedule, ...short })();
};

pin(
	'WASI',
	{
		'a power failure without a sync': durableSet('no-sync', 'at 1s crash-lost n0 for 100ms'),
		'a truncation': durableSet('sync', 'at 1s disk-truncate n0 for 100ms'),
	},
	obstaclesTo(['go'], ['go']),
);
