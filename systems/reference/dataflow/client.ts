import {
	type ClientContext,
	type Invocation,
	type Message,
	type NodeId,
	unknownOperation,
} from '../../../harness/model/index.ts';
import { FileClient } from '../file-system/file-client.ts';
import type { FileReply, Path } from '../file-system/messages.ts';
import { nameNodeOf } from '../file-system/placement.ts';
import { Requests } from '../file-system/requests.ts';
import { lineOf } from '../mapreduce/corpus.ts';
import { JobClient } from '../mapreduce/job-client.ts';
import { inputOf, type OutputFile, outputFileOf, outputOf } from './files.ts';
import type { JobSpecification } from './jobs.ts';
import type { DriverReply } from './messages.ts';

/** The interval at which it polls for job completion. */
const pollMs = 60;

type Output = {
	readonly job: string;
	readonly state: 'running' | 'done';
	readonly files: readonly OutputFile[];
};

/**
 * A client of the cluster. Its operations:
 *
 * - `run`: writes the text of the job to the file system, submits the job, waits until all output files are there, and returns them, `{ job,
 *   state, files }`. If the job does not end in time, the operation is `info`, and the job continues.
 * - `read`, of `{ job }`: the output files that are there.
 * - `settle`: waits until every job is finished, and returns the unfinished ones: `{ unfinished }`.
 */
export class DataflowClient extends JobClient {
	readonly #driver: NodeId;
	readonly #requests: Requests;
	readonly #files: FileClient;

	constructor(context: ClientContext) {
		super(context);
		this.#driver = nameNodeOf(context.nodes);
		this.#requests = new Requests(context);
		this.#files = new FileClient(this.#requests, this.#driver, context.id);
	}

	protected begin({ f, value }: Invocation): void {
		if (f === 'run') this.#run(value as JobSpecification);
		else if (f === 'read') this.#read((value as { readonly job: string }).job, (output) => this.succeed(output));
		else if (f === 'settle') this.settle();
		else throw unknownOperation(f, ['run', 'read', 'settle']);
	}

	#run(specification: JobSpecification): void {
		const { job, lines } = specification;
		const text = Array.from({ length: lines }, (_, number) => lineOf(specification, number));
		this.#files.create(inputOf(job), () => {
			this.#files.append(inputOf(job), text, () => {
				this.#requests.ask(this.#driver, { type: 'submit', specification }, () => this.#awaitOutput(job));
			});
		});
	}

	#awaitOutput(job: string): void {
		this.#read(job, (output) => {
			if (output.state === 'done') this.succeed(output);
			else this.retry(pollMs, () => this.#awaitOutput(job));
		});
	}

	/** Each file records the total number of files. */
	#read(job: string, then: (output: Output) => void): void {
		this.#files.list(outputOf(job), (paths) => {
			this.#readFiles(paths, [], (files, expected) => {
				then({ job, state: files.length === expected ? 'done' : 'running', files });
			});
		});
	}

	#readFiles(
		[path, ...rest]: readonly Path[],
		files: readonly OutputFile[],
		then: (files: readonly OutputFile[], expected: number) => void,
		expected = Number.POSITIVE_INFINITY,
	): void {
		if (path === undefined) then(files, expected);
		else {
			this.#files.read(path, (records) => {
				const all = Number(records?.[1] ?? expected);
				this.#readFiles(rest, [...files, outputFileOf(path, records ?? [])], then, all);
			});
		}
	}

	protected askForUnfinished(then: (jobs: readonly string[]) => void): void {
		this.#requests.ask(this.#driver, { type: 'unfinished' }, (reply: FileReply | DriverReply) => {
			if (reply.type === 'unfinished-jobs') then(reply.jobs);
		});
	}

	override receive({ body }: Message): void {
		this.#requests.receive(body);
	}

	override close(): void {
		super.close();
		this.#files.cancel();
	}
}
