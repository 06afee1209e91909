import type { Anomaly } from '../../../harness/model/index.ts';
import type { EffectsRead, ExactlyOnceEvidence, ObservedRequest } from './evidence.ts';
import type { ExactlyOnceOptions } from './options.ts';

/** Finds all anomalies, at most one for each id. */
export function brokenRules(evidence: ExactlyOnceEvidence, options: ExactlyOnceOptions): readonly Anomaly[] {
	const effects = wrongEffects(evidence, options);
	return [
		...effects,
		// A lost or doubled effect also changes the total. Report only the cause.
		...(effects.length > 0 ? [] : wrongTotals(evidence, options)),
		...negativeBalances(evidence, options),
		...notSettled(evidence, options),
	];
}

function wrongEffects(
	{ requests, effects }: ExactlyOnceEvidence,
	{ outcomes }: ExactlyOnceOptions,
): readonly Anomaly[] {
	const anomalies = new Map<string, Anomaly>();
	for (const read of effects) {
		for (const id of new Set([...requests.keys(), ...read.effects.keys()])) {
			const anomaly = wrongEffect(id, requests.get(id), read, outcomes);
			if (anomaly === undefined || (isMissing(anomaly) && !read.isSettled)) continue;
			const known = anomalies.get(id);
			if (known === undefined || (isMissing(known) && !isMissing(anomaly))) anomalies.set(id, anomaly);
		}
	}
	return [...anomalies.values()];
}

/** More time may bring a missing effect, but never undoes a wrong one. */
function isMissing({ type }: Anomaly): boolean {
	return ['lost-effect', 'half-done', 'uncompensated'].includes(type);
}

/** Checks one request against a read. */
function wrongEffect(
	id: string,
	request: ObservedRequest | undefined,
	read: EffectsRead,
	outcomes: readonly (readonly string[])[],
): Anomaly | undefined {
	const effects = read.effects.get(id) ?? [];
	const name = request?.asked ?? id;
	const anomaly = (type: string, message: string): Anomaly => ({
		type,
		message,
		operations: request === undefined ? [read.invoked] : [request.invoked, read.invoked].sort((a, b) => a - b),
		details: { id, effects },
	});
	if (effects.length === 0) {
		const isDue = request?.promisedAt !== undefined && request.promisedAt < read.invoked;
		return isDue ? anomaly('lost-effect', `${name} was acknowledged, but had no effect.`) : undefined;
	}
	if (request === undefined || request.invoked > read.completed) {
		return anomaly('unexpected-effect', `No client requested ${name}, but it had the effects ${listed(effects)}.`);
	}
	if (!request.mayHappen) {
		return anomaly('unexpected-effect', `${name} failed for its client, but it had the effects ${listed(effects)}.`);
	}
	const doubled = effects.find((effect) =>
		outcomes.every((outcome) => count(outcome, effect) < count(effects, effect)),
	);
	if (doubled !== undefined && outcomes.some((outcome) => outcome.includes(doubled))) {
		return anomaly('doubled-effect', `${name} had its effect ${doubled} ${count(effects, doubled)} times.`);
	}
	if (outcomes.some((outcome) => isWithin(effects, outcome) && isWithin(outcome, effects))) return undefined;
	const open = outcomes.filter((outcome) => isWithin(effects, outcome));
	if (open.length === 0) {
		return anomaly('contradictory-effects', `${name} had the effects ${listed(effects)}, which contradict each other.`);
	}
	const missing = open.map((outcome) => listed(outcome.filter((effect) => !effects.includes(effect)))).join(', or ');
	return open[0] === outcomes[0]
		? anomaly('half-done', `${name} had only the effects ${listed(effects)}. Missing: ${missing}.`)
		: anomaly(
				'uncompensated',
				`${name} had the effects ${listed(effects)}, and was not compensated. Missing: ${missing}.`,
			);
}

function listed(effects: readonly string[]): string {
	return effects.join(' and ');
}

function count(effects: readonly string[], effect: string): number {
	return effects.filter((other) => other === effect).length;
}

/** Whether `others` contains each effect at least as often. */
function isWithin(effects: readonly string[], others: readonly string[]): boolean {
	return effects.every((effect) => count(effects, effect) <= count(others, effect));
}

function wrongTotals({ balances }: ExactlyOnceEvidence, { total }: ExactlyOnceOptions): readonly Anomaly[] {
	if (total === null) return [];
	const anomalies: Anomaly[] = [];
	for (const read of balances) {
		if (!read.isSettled) continue;
		const sum = Object.values(read.balances).reduce<number>((whole, balance) => whole + Number(balance), 0);
		if (sum === total) continue;
		anomalies.push({
			type: 'not-conserved',
			message: `After the system had settled, the balances were ${JSON.stringify(read.balances)}. Their total is ${sum}, but must be ${total}.`,
			operations: [read.invoked],
			details: { sum, total },
		});
	}
	return anomalies;
}

function negativeBalances(
	{ balances }: ExactlyOnceEvidence,
	{ mayBeNegative }: ExactlyOnceOptions,
): readonly Anomaly[] {
	if (mayBeNegative) return [];
	const anomalies: Anomaly[] = [];
	for (const { f, invoked, balances: read } of balances) {
		const negative = Object.entries(read).find(([, balance]) => typeof balance === 'number' && balance < 0);
		if (negative === undefined) continue;
		const [account, balance] = negative;
		anomalies.push({
			type: 'negative-balance',
			message: `An operation \`${f}\` returned a balance of ${balance} for ${account}.`,
			operations: [invoked],
			details: { account, balance },
		});
	}
	return anomalies;
}

/** Only the last read counts, and only if there was enough time before it. */
function notSettled(
	{ settled, unsettled, healedAt }: ExactlyOnceEvidence,
	{ settleMs, read }: ExactlyOnceOptions,
): readonly Anomaly[] {
	const last = unsettled.at(-1);
	if (last === undefined || last.invoked < (settled.at(-1)?.invoked ?? -1)) return [];
	const afterMs = (last.completedAt - healedAt) / 1e6;
	if (afterMs < settleMs) return [];
	return [
		{
			type: 'not-settled',
			message:
				`${(afterMs / 1000).toFixed(1)} s after all faults were healed, an operation \`${read}\` found that the system had not settled. It waits for ${JSON.stringify(last.waitingFor)}. ` +
				`The limit is ${settleMs / 1000} s.`,
			operations: [last.invoked],
			details: { afterMs, settleMs, waitingFor: last.waitingFor },
		},
	];
}
