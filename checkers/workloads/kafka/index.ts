import { type Checker, type CheckerResult, defineChecker, type History } from '../../../harness/model/index.ts';
import { AnomalyCollector } from '../../shared/anomaly-collector.ts';
import { refuseOptions } from '../../shared/refuse-options.ts';
import { verdictOf } from '../../shared/verdict.ts';
import { judgeCommittedOffsets } from './committed-offsets.ts';
import { evidenceOf, type KafkaEvidence } from './evidence.ts';
import { judgeFinalPolls } from './final-polls.ts';
import { judgeLogs } from './log-rules.ts';
import { judgePolls } from './poll-rules.ts';
import { judgeTransactions } from './transaction-rules.ts';

/**
 * The checker `kafka`: append-only logs, one for each key, after Jepsen's checker of that name. Its time and memory
 * are linear in the number of records sent and polled. Operations, with the keys as strings of JSON objects:
 *
 * - `send` of a message to a key returns `[offset, message]`.
 * - `poll` of `{ key: first offset }` returns `{ key: [[offset, message], …] }`; `final-poll` of `{ node, offsets }`
 *   does the same after everything is healed and has settled.
 * - `commit_offsets` of `{ key: offset }`, and `list_committed_offsets` of `[key, …]`, which returns `{ key: offset
 *   }`.
 *
 * Operations of Jepsen's workload `kafka` are read too: see `jepsen.ts`.
 *
 * Anomalies:
 *
 * - `lost-write`: a message was acknowledged and no poll returned it, although polls returned later records.
 * - `unseen-record`: the final polls of a node end before an acknowledged message.
 * - `skipped-record`: a poll omitted a record between two others.
 * - `nonmonotonic-poll`: the offsets of a poll do not rise, or begin before the requested one.
 * - `inconsistent-offset`: an offset has two messages. `duplicate-record`: a message has two offsets.
 * - `unexpected-record`: a poll returned a message that was never sent, or whose send failed.
 * - `committed-offset-went-back`: a committed offset was forgotten.
 * - `precommitted-read`, `circular-information-flow`: transactions polled messages before they were committed.
 */
export const kafka: Checker = defineChecker({
	name: 'kafka',
	description: 'each message keeps its offset, polls skip no record, and committed offsets are not lost',
	prepare(options) {
		refuseOptions('kafka', options);
		return ({ history }) => judge(history);
	},
});

function judge(history: History): Omit<CheckerResult, 'millis'> {
	const evidence = evidenceOf(history);
	const collector = new AnomalyCollector();
	judgeLogs(evidence, collector);
	judgePolls(evidence, collector);
	judgeTransactions(evidence, collector);
	judgeFinalPolls(history, evidence, collector);
	judgeCommittedOffsets(evidence, collector);
	const statistics = { ...countRecords(evidence), anomalies: collector.counts };
	const untested = 'nothing was tested: no poll returned a record';
	return { ...verdictOf(collector, statistics.polled === 0 ? untested : undefined), statistics };
}

function countRecords({ logs }: KafkaEvidence) {
	const counts = { logs: logs.size, acknowledged: 0, polled: 0 };
	for (const log of logs.values()) {
		for (const { acknowledged, poll } of log.records) {
			if (acknowledged !== Number.POSITIVE_INFINITY) counts.acknowledged++;
			if (poll !== -1) counts.polled++;
		}
	}
	return counts;
}
