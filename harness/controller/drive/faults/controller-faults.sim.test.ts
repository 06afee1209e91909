import { raft } from '../../../../systems/reference/raft/index.ts';
import { simulation as runtime } from '../../../runtimes/index.ts';
import { describeLoadFaults } from '../clients/load.contract.ts';
import { describeRepeatedFaults } from './fault-injector.contract.ts';
import { describeMembershipFaults } from './membership.contract.ts';

describeRepeatedFaults(runtime);
describeLoadFaults(runtime);
describeMembershipFaults(runtime, raft);
