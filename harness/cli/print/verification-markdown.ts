import type { Finding } from '../../campaign/findings/finding-files.ts';
import type { Conclusion, Verification } from '../../campaign/findings/verify.ts';
import { versions } from '../../controller/store/versions.ts';
import { countOf, percentOf } from '../../model/support/words.ts';

const titles: Readonly<Record<Conclusion, string>> = {
	fixed: '✅ Fixed',
	present: '❌ Not fixed',
	weaker: '⚠️ Not verified: the test was weakened',
	unclear: '⚠️ Inconclusive',
};

/**
 * The result of `faultline verify` as a block for a pull request.
 *
 * @param command repeats the verification
 */
export function verificationMarkdown(finding: Finding, result: Verification, command: string): string {
	const { id, kind, rate } = finding.finding;
	const { system } = finding.options;
	const rows = rowsOf(result);
	return [
		`### ${titles[result.conclusion]}: \`${id}\``,
		'',
		`\`${kind ?? finding.found.type}\` of \`${system}\`, found by ${finding.found.checker} in ${rate.shown} of ${countOf(rate.runs, 'run')}.`,
		...result.reasons.map((reason) => `**${reason}**`),
		'',
		...(rows.length === 0
			? []
			: ['| check | result |', '| --- | --- |', ...rows.map((row) => `| ${row.join(' | ')} |`), '']),
		`<sub>\`${command}\`, Faultline ${versions.faultline}</sub>`,
	].join('\n');
}

function rowsOf({
	recorded,
	fresh,
	rejectsHistory,
}: Verification): readonly (readonly [check: string, result: string])[] {
	const rows: [string, string][] = [];
	if (recorded !== undefined) {
		rows.push([
			'the recorded run, replayed',
			recorded.shown > 0 ? 'still fails' : `${countOf(recorded.runs, 'run')} without it`,
		]);
	} else if (fresh.clean > 0)
		rows.push(['the recorded run', 'not replayed: recorded by a different version of Faultline']);
	const found = fresh.shown[0];
	if (found !== undefined) rows.push(['new seeds', `seed ${found.seed} reproduces it: \`${found.replay}\``]);
	else if (fresh.faultPoints !== undefined) rows.push(['new seeds', fresh.faultPoints]);
	else if (fresh.clean > 0) {
		const confidence = `${percentOf(Math.floor(fresh.confidence * 1000) / 1000)} confidence`;
		rows.push(['new seeds', `${countOf(fresh.clean, 'run')} without it (${fresh.needed} needed): ${confidence}`]);
	}
	for (const other of fresh.others.slice(0, 3)) {
		rows.push(['another anomaly', `${other.anomalies[0]?.type ?? ''} with seed ${other.seed}: \`${other.replay}\``]);
	}
	if (rejectsHistory !== undefined)
		rows.push(['the recorded history', rejectsHistory ? 'still rejected' : 'accepted now']);
	return rows;
}
