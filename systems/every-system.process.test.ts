import { everySystemContract } from './every-system.contract.ts';
import { systems } from './index.ts';

everySystemContract(systems, 'process', 'processes');
