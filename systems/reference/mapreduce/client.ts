import {
	type Completion,
	type Invocation,
	isError,
	type MessageBody,
	outcomeOfCode,
	unknownOperation,
} from '../../../harness/model/index.ts';
import { JobClient } from './job-client.ts';
import type { JobSpecification } from './jobs.ts';
import type { ClientReply, ClientRequest } from './messages.ts';
import { coordinatorOf } from './placement.ts';

/** Unanswered requests are retried after this time. All requests are idempotent. */
const resendMs = 200;
/** The interval at which it polls for job completion. */
const pollMs = 60;

type Reply = ClientReply & MessageBody;

/**
 * A client of the cluster. Its operations:
 *
 * - `run`: submits the job in its value, waits until it is done, and returns its output, `{ job, state, files }`. If
 *   the job does not end in time, the operation is `info`, and the job continues.
 * - `read`, of `{ job }`: the visible output. `fail` if there is no such job.
 * - `settle`: waits until every job is finished, and returns the unfinished ones: `{ unfinished }`.
 */
export class MapReduceClient extends JobClient {
	protected begin(invocation: Invocation): void {
		switch (invocation.f) {
			case 'run':
				this.#run(invocation.value as JobSpecification);
				break;
			case 'read':
				this.#read((invocation.value as { readonly job: string }).job);
				break;
			case 'settle':
				this.settle();
				break;
			default:
				throw unknownOperation(invocation.f, ['run', 'read', 'settle']);
		}
	}

	#run(specification: JobSpecification): void {
		this.#ask({ type: 'submit', specification }, (reply) => {
			if (reply.type === 'submit_ok') this.#awaitOutput(specification.job);
			else this.#refuse(reply);
		});
	}

	#awaitOutput(job: string): void {
		this.#ask({ type: 'read', job }, (reply) => {
			if (reply.type === 'read_ok' && reply.state === 'done') this.finish(outputOf(reply));
			else this.retry(pollMs, () => this.#awaitOutput(job));
		});
	}

	#read(job: string): void {
		this.#ask({ type: 'read', job }, (reply) => {
			if (reply.type === 'read_ok') this.finish(outputOf(reply));
			else this.#refuse(reply);
		});
	}

	protected askForUnfinished(then: (jobs: readonly string[]) => void): void {
		this.#ask({ type: 'unfinished' }, (reply) => {
			if (reply.type === 'unfinished_ok') then(reply.jobs);
		});
	}

	#refuse(reply: Reply): void {
		if (isError(reply)) this.finish({ type: 'fail', outcome: outcomeOfCode(reply.code), error: reply.text });
		else this.finish({ type: 'fail', outcome: 'error', error: `unexpected ${reply.type}` });
	}

	#ask(request: ClientRequest, then: (reply: Reply) => void): void {
		this.ask({ ...request }, { to: () => [coordinatorOf(this.context.nodes)], resendMs }, (reply) =>
			then(reply as Reply),
		);
	}
}

function outputOf({ job, state, files }: Extract<ClientReply, { readonly type: 'read_ok' }>): Completion {
	return { type: 'ok', value: { job, state, files } };
}
