import { isRequest, type RunRecord } from '../../../harness/model/index.ts';
import { forDisplay } from '../../../harness/model/secrets/credentials.ts';
import { truncate } from '../../../harness/model/secrets/mask-text.ts';
import { type Conversation, statusOf } from '../../../harness/wire/conversation.ts';
import type { Router } from '../../../harness/wire/route.ts';
import { faultSpans } from '../../faults/fault-spans.ts';
import { escapeControl } from '../../text/format-value.ts';
import type { ServerErrorData } from './api-data.ts';

type ServerError = Omit<ServerErrorData, 'count' | 'faults'>;

/** Groups the responses with a status of 500 or more. Without decoded connections, the errors of operations show them. */
export function serverErrorsOf(
	run: RunRecord,
	conversations: readonly Conversation[],
	router: Router,
): readonly ServerErrorData[] {
	const onWire = conversations.flatMap((conversation) => errorsIn(conversation, router));
	const spans = faultSpans(run.faults);
	const groups = new Map<string, ServerErrorData>();
	for (const error of onWire.length > 0 ? onWire : errorsOfOperations(run, router)) {
		const { route, status, server, time, body } = error;
		const key = `${server} ${route} ${status}`;
		const first = groups.get(key) ?? {
			...error,
			route: escapeControl(truncate(route, 200)),
			body: escapeControl(truncate(body, 200)),
			count: 0,
			faults: [
				...new Set(
					spans.filter(({ from, to }) => from <= time && time <= (to ?? Infinity)).map(({ fault }) => fault.kind),
				),
			],
		};
		groups.set(key, { ...first, count: first.count + 1 });
	}
	return [...groups.values()];
}

function errorsIn(conversation: Conversation, router: Router): readonly ServerError[] {
	return conversation.exchanges.flatMap((exchange) => {
		const { request, response } = exchange;
		const status = statusOf(conversation, exchange) ?? 0;
		if (response === undefined || status < 500) return [];
		return [
			{
				route: router(request.text),
				status,
				server: conversation.to,
				time: response.sentAt,
				body: response.text.slice(4),
			},
		];
	});
}

function errorsOfOperations({ history }: RunRecord, router: Router): readonly ServerError[] {
	const errors: ServerError[] = [];
	for (const { f, key, error = '', status = 0, invokedAt: time } of history.operations()) {
		if (status < 500) continue;
		const route = isRequest(f, key) ? router(`${f} ${key}`) : f;
		errors.push({ route, status, server: '', time, body: forDisplay(error.replace(/^status \d+:?/, '')) });
	}
	return errors;
}
