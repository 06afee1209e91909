import { describeNightly, describeWithEngine } from '../harness/runtimes/fixtures/docker-engine.ts';
import { everySystemContract } from './every-system.contract.ts';
import { systems } from './index.ts';

// Containers run the same host and the same systems as processes, which CI tests with every system.
const [first, others] = [systems.slice(0, 1), systems.slice(1)];

describeWithEngine('a system in docker', () => everySystemContract(first, 'docker', 'containers'));
describeNightly('the other systems in docker', () => everySystemContract(others, 'docker', 'containers'));
