import type { Inspection, Message, NodeContext, NodeId, NodeProgram } from '../../../harness/model/index.ts';
import { FailureDetector } from '../file-system/failure-detector.ts';
import { FileClient } from '../file-system/file-client.ts';
import { Requests } from '../file-system/requests.ts';
import { outputOf } from './files.ts';
import type { JobSpecification } from './jobs.ts';
import type { DriverMessage, Location, Submit, TaskDone, Work } from './messages.ts';
import type { DataflowOptions } from './options.ts';
import { type AssignedEvent, Scheduler } from './scheduler.ts';

export interface DriverInternals {
	readonly events: readonly AssignedEvent[];
}

const file = 'jobs';

/** A result task is done once its file exists, which cannot be lost. */
const inFile = { executor: '', life: 0 } as const;

/**
 * The driver tracks each task and the location of its output, which is in the memory of an executor. When one of them dies or
 * restarts, the driver forgets the output that was there.
 *
 * After a restart it knows the jobs from its disk, and the finished tasks from the files in the output folders.
 */
export class Driver extends Scheduler implements NodeProgram<DriverMessage> {
	private readonly lives = new Map<NodeId, number>();
	private readonly detector: FailureDetector;
	private readonly requests: Requests;
	private readonly files: FileClient;
	private isReady = false;

	constructor(context: NodeContext, options: DataflowOptions, nameNode: NodeId) {
		super(context, options);
		this.detector = new FailureDetector(options.deadAfterHeartbeats);
		this.requests = new Requests(context);
		this.files = new FileClient(this.requests, nameNode, `driver/${context.random.integer(0, 1e9)}`);
	}

	start(): void {
		for (const specification of this.context.storage.read(file) as readonly JobSpecification[]) {
			this.add(specification);
		}
		this.files.list('/out/', (paths) => {
			for (const path of paths) this.redo(path);
			this.isReady = true;
			this.watch();
		});
	}

	private redo(path: string): void {
		const [, , job = '', partition = ''] = path.split('/');
		const result = this.jobs.get(job)?.stages.at(-1)?.stage;
		if (result === undefined || !path.startsWith(outputOf(job))) return;
		this.complete(job, { stage: result.number, partition: Number(partition), attempt: '', ...inFile });
	}

	receive(message: Message<DriverMessage>): void {
		const { src, body } = message;
		if (this.requests.receive(body) || !this.isReady) return;
		switch (body.type) {
			case 'work':
				this.onWork(src, body);
				break;
			case 'task-done':
				this.onTaskDone(src, body);
				break;
			case 'submit':
				this.onSubmit(message as Message<Submit>);
				break;
			case 'unfinished': {
				const jobs = [...this.unfinished].map(({ specification }) => specification.job);
				this.context.reply(message, { type: 'unfinished-jobs', jobs });
			}
		}
	}

	private onSubmit(message: Message<Submit>): void {
		const { specification } = message.body;
		if (!this.jobs.has(specification.job)) {
			if (this.unfinished.size >= this.options.unfinishedJobsMax) return;
			this.add(specification);
			this.context.storage.append(file, specification);
		}
		this.context.storage.sync(() => this.context.reply(message, { type: 'submitted' }));
	}

	private onWork(executor: NodeId, { life, running, missing, holds }: Work): void {
		this.hear(executor, life);
		const ongoing = running === null ? undefined : this.ongoing(running);
		for (const location of missing) this.outputIsMissing(location);
		const drop = running !== null && (ongoing === undefined || missing.length > 0);
		if (drop && ongoing !== undefined) {
			ongoing.task.attempts = ongoing.task.attempts.filter((attempt) => attempt !== ongoing.attempt);
		}
		const unfinished = new Set([...this.unfinished].map(({ specification }) => specification.job));
		this.context.send(executor, {
			type: 'assigned',
			life,
			about: running,
			assignment: running === null ? this.assignmentFor(executor, life) : null,
			drop,
			forget: holds.filter((job) => !unfinished.has(job)),
		});
	}

	private onTaskDone(executor: NodeId, { job, location }: TaskDone): void {
		this.hear(executor, location.life);
		this.complete(job, this.isResult(job, location) ? { ...location, ...inFile } : location);
		this.context.send(executor, { type: 'task-done-ok', attempt: location.attempt });
	}

	private isResult(job: string, { stage }: Location): boolean {
		return this.jobs.get(job)?.stages.length === stage + 1;
	}

	private hear(executor: NodeId, life: number): void {
		const known = this.lives.get(executor);
		if (known !== undefined && known !== life) this.lose(executor);
		this.lives.set(executor, life);
		this.detector.heard(executor, life, this.beat);
	}

	private watch(): void {
		this.beat++;
		for (const executor of this.lives.keys()) {
			if (!this.detector.isDead(executor, this.beat)) continue;
			this.lives.delete(executor);
			this.lose(executor);
		}
		this.context.setTimer('watch', this.options.heartbeatMs, () => this.watch());
	}

	/** The executor's memory is unreachable: its outputs are recomputed when needed. */
	private lose(executor: NodeId): void {
		for (const task of this.openTasks()) {
			if (task.output?.executor === executor) this.loseOutput(task);
			task.attempts = task.attempts.filter((attempt) => attempt.executor !== executor);
		}
	}

	protected loseOutput(task: { output: Location | null }): void {
		task.output = null;
	}

	/** An executor is alive, and another one cannot reach it. */
	private outputIsMissing(location: Location): void {
		for (const task of this.openTasks()) {
			if (task.output?.attempt === location.attempt) this.loseOutput(task);
		}
	}

	inspect(): Inspection {
		return {
			role: 'coordinator',
			jobs: this.jobs.size,
			unfinished: this.unfinished.size,
			attempts: this.attemptCount,
		};
	}

	internals(): DriverInternals {
		return this;
	}
}
