import { raft } from '../../../../systems/reference/raft/index.ts';
import { describeWithEngine } from '../../../runtimes/fixtures/docker-engine.ts';
import { dockerRuntime } from '../../../runtimes/index.ts';
import { describeLoadFaults } from '../clients/load.contract.ts';
import { describeRepeatedFaults } from './fault-injector.contract.ts';
import { describeMembershipFaults } from './membership.contract.ts';

describeWithEngine('faults of the controller in docker', () => {
	describeRepeatedFaults(dockerRuntime);
	describeLoadFaults(dockerRuntime);
	describeMembershipFaults(dockerRuntime, raft);
});
