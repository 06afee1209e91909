import { describeFaultPoint } from '../../model/fault/fault-point.ts';
import { countOf } from '../../model/support/words.ts';
import type { MissedFault } from '../plan/triggered-faults.ts';

const nearestMax = 8;

/** Explains why a triggered fault was not injected. */
export function describeMissedFaultPoint({
	fault: {
		nodes: [node],
		at,
	},
	reached,
}: MissedFault): string {
	if (at.matching !== undefined)
		return `it never happened that ${node} ${at.matching.verb} ${at.target}. Check the pattern, or make the run longer`;
	const faultPoint = describeFaultPoint(at);
	const count = reached.get(faultPoint);
	if (count !== undefined) {
		return `${node} reached ${JSON.stringify(faultPoint)} only ${countOf(count, 'time')}. Lower the count, or make the run longer`;
	}
	const never = `${node} never reached ${JSON.stringify(faultPoint)}`;
	if (reached.size === 0) return `${never}, or any other fault point: it used no file of its own and sent nothing`;
	const likeness = (other: string): number =>
		(other.endsWith(` ${at.target}`) ? 4 : 0) +
		(other.split(' ')[1] === at.call ? 2 : 0) +
		(other.startsWith(`${at.phase} `) ? 1 : 0);
	const nearest = [...reached].sort(([a], [b]) => likeness(b) - likeness(a)).slice(0, nearestMax);
	const lines = nearest.map(([other, calls]) => `\n  ${JSON.stringify(other)} ${countOf(calls, 'time')}`);
	return `${never}. It reached ${countOf(reached.size, 'fault point')}. The nearest are:${lines.join('')}`;
}
