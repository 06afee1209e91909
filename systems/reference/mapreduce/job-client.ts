import { MessageClient } from '../../message-client.ts';

/** What the clients of MapReduce and dataflow share. A job continues after its operation has timed out. */
export abstract class JobClient extends MessageClient {
	/** Asks until it gets an answer. */
	protected abstract askForUnfinished(then: (jobs: readonly string[]) => void): void;

	/** Waits until every job is finished or the deadline of the run is over, and returns the unfinished ones: `{ unfinished }`. */
	protected settle(): void {
		let unfinished: readonly string[] | undefined;
		const look = (report: (missing: number) => void): void => {
			let hasEnded = false;
			const end = (jobs?: readonly string[]): void => {
				if (hasEnded) return;
				hasEnded = true;
				unfinished = jobs;
				this.context.cancelTimer('deadline');
				report(jobs?.length ?? Number.POSITIVE_INFINITY);
			};
			this.context.setTimer('deadline', this.deadlineMs({ f: 'settle', value: null }), end);
			this.askForUnfinished(end);
		};
		this.context.eventually({ subject: 'jobs', look }, () => {
			if (unfinished === undefined) this.timeOut();
			else this.succeed({ unfinished });
		});
	}

	protected timeOut(): void {
		this.finish({ type: 'info', outcome: 'unavailable', error: 'No end in time' });
	}
}
