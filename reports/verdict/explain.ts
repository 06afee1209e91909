import {
	describeTested,
	type RunRecord,
	reviewItemsOf,
	testedIn,
	type Validity,
	type Verdict,
} from '../../harness/model/index.ts';
import { formatCount } from '../text/format.ts';
import { type Basis, basisOf } from './basis.ts';

export const verdictWord: (valid: Validity) => 'valid' | 'invalid' | 'unknown' = (valid) =>
	valid === 'unknown' ? 'unknown' : valid ? 'valid' : 'invalid';

/** The verdict in a few sentences that require no special knowledge. A valid one says how much was tested. */
export function explainVerdict(run: RunRecord): string {
	const { verdict, faults, source } = run;
	if (verdict.valid === true) {
		const tested = { operations: verdict.operations, ...(source === undefined && { tested: testedIn(run) }) };
		return `${conclusionOf(verdict)} ${describeTested([tested])}`;
	}
	const { ok, fail, info } = verdict.operations;
	const operations = `${formatCount(ok + fail + info)} operation${ok + fail + info === 1 ? '' : 's'}`;
	const injected = faults.filter(({ type }) => type === 'inject').length;
	const during = injected === 0 ? '' : ` during ${formatCount(injected)} fault${injected === 1 ? '' : 's'}`;
	return [`Clients ran ${operations}${during}.`, conclusionOf(verdict), ...knownBugSentences(verdict)].join(' ');
}

/** The sentences that name a known bug. Empty if the verdict has none. */
export function knownBugSentences({ knownBug }: Verdict): readonly string[] {
	return knownBug === undefined
		? []
		: [`The run has the symptoms of a known bug: ${knownBug.title}.`, `See ${knownBug.link}`];
}

function conclusionOf(verdict: Verdict): string {
	if (Object.keys(verdict.checkers).length === 0) return 'No checker ran, so the verdict means nothing.';
	if (verdict.valid === true) return 'No checker found an anomaly.';
	if (verdict.valid === false) return accusations[basisOf(verdict)];
	if (verdict.checkers['client-answers'] !== undefined)
		return 'The client did not perform the requested operation, so this run says nothing about the system.';
	const toReview = reviewItemsOf(verdict).length;
	if (toReview > 0)
		return `${toReview === 1 ? 'One behavior is' : `${toReview} behaviors are`} suspicious, but may be intended: the verdict is unknown until you decide.`;
	if (verdict.checkers['programs']?.valid === 'unknown')
		return 'A node refused files that a fault had damaged. That is not a bug, but it ended the test early.';
	if (verdict.checkers['recovery']?.valid === 'unknown')
		return 'Inconclusive: the system did not recover while the clients ran, which does not prove a bug.';
	if (verdict.checkers['answers'] !== undefined)
		return 'Too few operations succeeded, so this run does not show that the system works.';
	return 'Inconclusive: a checker could not decide.';
}

/** Each sentence claims only what its basis shows. */
const accusations: Readonly<Record<Basis, string>> = {
	proof: 'A correct system cannot produce these results.',
	'learned-rule': 'The service broke a rule that it follows for sequential requests without faults.',
	hint: 'The service did what a hint forbids.',
	'failed-start': 'A node that starts normally failed to restart after a fault.',
	crash: 'A node crashed.',
	'no-recovery': 'The system did not recover, although no fault was active.',
	'failed-action': 'An action that works without faults did not work again after them.',
	forbidden: 'The system did what this test forbids.',
	limit: 'The system exceeded a limit of this test.',
	invariant: 'The clients saw no anomaly, but an invariant of the cluster was violated.',
};
