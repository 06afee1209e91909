import { type ClientContext, type Completion, textOfError } from '../../../harness/model/index.ts';

const pauseMs = 100;

/** The completion of an operation if no server accepted a connection: nothing was sent. The client pauses, as applications do before a retry. */
export async function noConnection(error: unknown, { sleep }: Pick<ClientContext, 'sleep'>): Promise<Completion> {
	await sleep(pauseMs);
	return { type: 'fail', outcome: 'unavailable', error: `no connection: ${textOfError(error)}` };
}
