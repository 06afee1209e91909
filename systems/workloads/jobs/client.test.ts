import { expect, it } from 'vitest';
import { exactlyOnce } from '../../../checkers/protocols/exactly-once/index.ts';
import { type ClientContext, History, type HttpResponse } from '../../../harness/model/index.ts';
import { JobsClient } from './client.ts';

/** Answers a request, and may charge the job. */
type Server = (isHealed: boolean, charge: () => void) => number;

/** Submits one job with this many attempts during a fault, and judges it after the healing. */
async function outcomeOf(server: Server, attempts: number, repeatable: boolean) {
	const charges: number[] = [];
	let isHealed = false;
	const context: Partial<ClientContext> = {
		notes: new Map(),
		sleep: () => new Promise((done) => setImmediate(done)),
		http: async () => ({ status: server(isHealed, () => charges.push(1)) }) as HttpResponse,
		eventually: ({ look }, done) => look(() => done()),
	};
	const submit = async ({ http }: ClientContext): Promise<boolean> => {
		for (let i = 0; i < attempts; i++) if ((await http('api', 'POST', '/jobs/1')).status === 200) return true;
		return false;
	};
	const options = { submit, effects: { charge: async () => charges }, repeatable };
	const client = new JobsClient(context as ClientContext, options, { settleMs: undefined, quietMs: 1 });
	const history = new History();
	for (const [process, f] of ['submit', 'settled-read'].entries()) {
		const event = { process, time: process, f, value: 1 };
		history.append({ ...event, type: 'invoke' });
		history.append({ ...event, ...(await client.invoke(event).catch(() => ({ type: 'fail' as const }))) });
		isHealed = true;
	}
	const parameters = { timeoutMs: 60_000, operation: 'submit', outcomes: [['charge']], repeatable };
	const { anomalies, toReview = [] } = await exactlyOnce.check({ history, faults: [] }, parameters);
	return [...anomalies.map(({ type }) => type), ...toReview.map(({ behavior }) => `to review: ${behavior}`)];
}

/** A server by what it does during the fault, and after it. */
function serverOf(during: 'charges' | 'nothing', after: 'charges' | 'nothing', status: number): Server {
	return (isHealed, charge) => {
		if ((isHealed ? after : during) === 'charges') charge();
		return isHealed ? status : 500;
	};
}

it.each([
	['succeeds', serverOf('nothing', 'charges', 200), []],
	['is refused as done', serverOf('charges', 'nothing', 409), []],
	['is refused for ever', serverOf('nothing', 'nothing', 409), ['stuck-request']],
	['is acknowledged without an effect', serverOf('nothing', 'nothing', 200), ['stuck-request']],
	['runs again', serverOf('charges', 'charges', 200), ['doubled-effect']],
])('judges a repeatable job whose retry %s', async (_, server, expected) => {
	expect(await outcomeOf(server, 1, true)).toEqual(expected);
});

it('accepts the effect of a repeatable job whose first connection was refused', async () => {
	const wasDown: Server = (isHealed, charge) => {
		if (!isHealed) throw new Error('ECONNREFUSED');
		charge();
		return 200;
	};
	expect(await outcomeOf(wasDown, 1, true)).toEqual([]);
});

it('repeats any other job only if its client has retried it', async () => {
	expect(await outcomeOf(serverOf('nothing', 'nothing', 409), 2, false)).toEqual(['to review: stuck-request']);
	expect(await outcomeOf(serverOf('nothing', 'charges', 200), 2, false)).toEqual([]);
	expect(await outcomeOf(serverOf('nothing', 'nothing', 409), 1, false)).toEqual([]);
	expect(await outcomeOf(serverOf('charges', 'charges', 200), 1, false)).toEqual([]);
});
