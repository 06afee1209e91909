import type { Checker } from '../harness/model/index.ts';
import { apiObjects } from './api-objects/index.ts';
import { consistency } from './consistency/index.ts';
import { etcd } from './etcd/index.ts';
import { clientAnswers } from './general/client-answers/index.ts';
import { cost } from './general/cost.ts';
import { progress } from './general/progress.ts';
import { statistics } from './general/statistics.ts';
import { linearizability } from './linearizability/index.ts';
import { atomicCommitment } from './protocols/atomic-commitment/index.ts';
import { consensus } from './protocols/consensus.ts';
import { consistentCut } from './protocols/consistent-cut/index.ts';
import { dataflow } from './protocols/dataflow.ts';
import { equalStates } from './protocols/equal-states.ts';
import { exactlyOnce } from './protocols/exactly-once/index.ts';
import { interactiveConsistency } from './protocols/interactive-consistency.ts';
import { mapReduce, mapReduceOf } from './protocols/mapreduce/index.ts';
import { listAppend, rwRegister, transactions } from './transactions/index.ts';
import { bank } from './workloads/bank/index.ts';
import { bestEffort } from './workloads/best-effort.ts';
import { broadcast } from './workloads/broadcast/index.ts';
import { casRefusals } from './workloads/cas-refusals.ts';
import { causalReverse } from './workloads/causal-reverse.ts';
import { counter } from './workloads/counter/index.ts';
import { echo } from './workloads/echo.ts';
import { inventory } from './workloads/inventory.ts';
import { kafka } from './workloads/kafka/index.ts';
import { monotonic } from './workloads/monotonic/index.ts';
import { setFull } from './workloads/set-full/index.ts';
import { store } from './workloads/store/index.ts';
import { totalQueue } from './workloads/total-queue/index.ts';
import { uniqueIds } from './workloads/unique-ids.ts';
import { versions } from './workloads/versions.ts';

export {
	type MapFunction,
	type MappedOperation,
	mapHistory,
	type OperationMap,
	UnknownFormError,
	type UnmappedOperation,
} from '../harness/model/index.ts';
export { type CheckLinearizableOptions, checkLinearizable, type RecordedEvent } from './check-linearizable.ts';
export { type CheckTransactionsOptions, checkTransactions } from './check-transactions.ts';
export { type Level, levelNames } from './consistency/levels.ts';
export type { DecidedLevels, LevelsNotDecided, LevelsSummary } from './consistency/summary.ts';
export { historyModels } from './history-models.ts';
export { type Algorithm, algorithms } from './linearizability/algorithms.ts';
export {
	type CheckHistoryOptions,
	checkHistory,
	checkHistoryInThreads,
} from './linearizability/check-history.ts';
export { asModel, inconsistent, type Model, type SequentialOperation } from './linearizability/model.ts';
export { findModel, models } from './linearizability/models.ts';
export { type NondeterministicModel, nondeterministic } from './linearizability/nondeterministic.ts';
export type { SequentialJob, SequentialJobs } from './protocols/mapreduce/reference.ts';
export { ModelError } from './shared/model-error.ts';
export { type IsolationLevel, isolationLevels } from './transactions/levels.ts';
export {
	apiObjects,
	atomicCommitment,
	bank,
	bestEffort,
	broadcast,
	casRefusals,
	causalReverse,
	clientAnswers,
	consensus,
	consistency,
	consistentCut,
	cost,
	counter,
	dataflow,
	echo,
	equalStates,
	etcd,
	exactlyOnce,
	interactiveConsistency,
	inventory,
	kafka,
	linearizability,
	listAppend,
	mapReduce,
	mapReduceOf,
	monotonic,
	progress,
	rwRegister,
	setFull,
	statistics,
	store,
	totalQueue,
	transactions,
	uniqueIds,
	versions,
};

/** All checkers. */
export const checkers: readonly Checker[] = [
	linearizability,
	consistency,
	echo,
	uniqueIds,
	broadcast,
	clientAnswers,
	counter,
	kafka,
	setFull,
	totalQueue,
	transactions,
	listAppend,
	rwRegister,
	bank,
	inventory,
	store,
	etcd,
	causalReverse,
	monotonic,
	versions,
	casRefusals,
	bestEffort,
	atomicCommitment,
	consensus,
	consistentCut,
	equalStates,
	exactlyOnce,
	interactiveConsistency,
	mapReduce,
	dataflow,
	progress,
	cost,
	apiObjects,
	statistics,
];
