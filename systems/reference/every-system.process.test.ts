import { describe } from 'vitest';
import { systems } from '../index.ts';
import { everySystemContract } from './every-system.contract.ts';

// A system that does not recover takes two deadlines to get its verdict.
describe('every system in processes', { timeout: 900_000 }, () => everySystemContract(systems, 'process', 'processes'));
