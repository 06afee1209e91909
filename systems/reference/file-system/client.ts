import {
	type ClientContext,
	errorCodes,
	type Invocation,
	isError,
	type JsonValue,
	type Message,
	outcomeOfCode,
	unknownOperation,
} from '../../../harness/model/index.ts';
import { MessageClient } from '../../message-client.ts';
import { FileClient } from './file-client.ts';
import type { FileReply, Path } from './messages.ts';
import { nameNodeOf } from './placement.ts';
import { Requests } from './requests.ts';

/**
 * Operations on files:
 *
 * - `append` adds a record to the file `key`, which it creates if there is none. `read` returns all records; with a number as value,
 *   those of one replica of each block;
 * - `put` replaces the file `key` by one with a single record: it writes a temporary file and renames it. `get` returns the record;
 * - `add`, `remove` and `contains` create, delete and look for an empty file. They return whether there was a change, or a file.
 */
export class FileSystemClient extends MessageClient {
	readonly #requests: Requests;
	readonly #files: FileClient;
	#temporaries = 0;
	/** Whether the edit in flight has an effect that others can see. */
	#isVisible = false;

	constructor(context: ClientContext) {
		super(context);
		this.#requests = new Requests(context);
		this.#files = new FileClient(this.#requests, nameNodeOf(context.nodes), context.id);
	}

	protected begin({ f, key, value }: Invocation): void {
		this.#isVisible = true;
		switch (f) {
			case 'append':
				this.#append(`/${key}`, value);
				break;
			case 'read':
				this.#read(`/${key}`, value);
				break;
			case 'put':
				this.#put(`/${key}`, value);
				break;
			case 'get':
				this.#files.read(`/${key}`, (records) => this.succeed(records?.[0] ?? ''));
				break;
			case 'add':
				this.#files.create(`/names/${value}`, (reply) => this.#changed(reply, errorCodes.keyAlreadyExists));
				break;
			case 'remove':
				this.#files.delete(`/names/${value}`, (reply) => this.#changed(reply, errorCodes.keyDoesNotExist));
				break;
			case 'contains': {
				const path = `/names/${value}`;
				this.#files.list(path, (paths) => this.succeed(paths.includes(path)));
				break;
			}
			default:
				throw unknownOperation(f, ['append', 'read', 'put', 'get', 'add', 'remove', 'contains']);
		}
	}

	#append(path: Path, record: JsonValue): void {
		this.#files.append(path, [record], (reply) => {
			if (isError(reply)) this.#files.create(path, () => this.#append(path, record));
			else this.succeed(record);
		});
	}

	#read(path: Path, replica: JsonValue): void {
		const then = (records: readonly JsonValue[] | null): void => this.succeed(records ?? []);
		if (typeof replica === 'number') this.#files.readReplica(path, replica, then);
		else this.#files.read(path, then);
	}

	/** "Write to a temporary file, and rename it": readers see the old record or the new one. */
	#put(path: Path, record: JsonValue): void {
		const temporary = `/temporary/${this.context.id}-${++this.#temporaries}`;
		this.#isVisible = false;
		this.#files.create(temporary, () => {
			this.#files.append(temporary, [record], () => {
				this.#isVisible = true;
				this.#files.rename(temporary, path, false, () => this.succeed(record));
			});
		});
	}

	#changed(reply: FileReply, unchanged: number): void {
		if (!isError(reply)) this.succeed(true);
		else if (reply.code === unchanged) this.succeed(false);
		else this.finish({ type: 'fail', outcome: outcomeOfCode(reply.code) ?? 'refused', error: reply.text });
	}

	override receive({ body }: Message): void {
		this.#requests.receive(body);
	}

	protected timeOut(): void {
		const isOpen = this.#isVisible && this.#files.isChanging;
		this.finish({ type: isOpen ? 'info' : 'fail', outcome: 'unavailable', error: 'No answer in time' });
	}

	override close(): void {
		super.close();
		this.#files.cancel();
	}
}
