import { registry } from '../../../../registry.ts';
import { raft } from '../../../../systems/reference/raft/index.ts';
import { processRuntime as runtime } from '../../../runtimes/index.ts';
import { describeSchedules } from './plan-schedule.contract.ts';

describeSchedules(runtime, raft, registry);
