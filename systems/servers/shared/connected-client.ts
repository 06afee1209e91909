import {
	type Address,
	type AsyncClient,
	asyncClient,
	type ClientContext,
	type Completion,
	type CreateClient,
	type Invocation,
	type NodeId,
	UsageError,
} from '../../../harness/model/index.ts';
import { noConnection } from './no-connection.ts';

export interface ConnectedClientOptions<Connection> {
	/** The node that the client talks to. Default: its home. */
	choose?(context: ClientContext): NodeId;
	/** Connects once. Rejects when the server does not accept the connection. */
	connect(address: Address, context: ClientContext): Promise<Connection>;
	/** Closes the connection immediately, even during an operation. */
	disconnect(connection: Connection): void;
	perform(connection: Connection, invocation: Invocation, context: ClientContext): Promise<Completion>;
	/** Resolves to true if the connection can serve the next operation after this error of `perform`. Default: it cannot. */
	recover?(connection: Connection, error: Error): Promise<boolean>;
	/** Whether an operation that `perform` rejected may have taken effect. */
	completionOf(error: Error, invocation: Invocation): Exclude<Completion, { readonly type: 'ok' }>;
}

/** A client with one connection to its node. After an error the next operation opens another one, unless `recover` keeps it. */
export function connectedClient<Connection>(options: ConnectedClientOptions<Connection>): CreateClient {
	return asyncClient((context) => new ConnectedClient(context, options));
}

/** See `connectedClient`. For clients that talk to several nodes. */
export class ConnectedClient<Connection> implements AsyncClient {
	readonly #context: ClientContext;
	readonly #options: ConnectedClientOptions<Connection>;
	#connection: Connection | undefined;

	constructor(context: ClientContext, options: ConnectedClientOptions<Connection>) {
		this.#context = context;
		this.#options = options;
	}

	async invoke(invocation: Invocation, signal: AbortSignal): Promise<Completion> {
		let connection: Connection;
		try {
			connection = await this.#connect(signal);
		} catch (error) {
			if (error instanceof UsageError) throw error;
			return noConnection(error, this.#context);
		}
		try {
			return await this.#options.perform(connection, invocation, this.#context);
		} catch (error) {
			if (error instanceof UsageError) throw error;
			if (!(await this.#options.recover?.(connection, error as Error).catch(() => false))) this.close();
			const completion = this.#options.completionOf(error as Error, invocation);
			// A read changes nothing.
			return ['read', 'get'].includes(invocation.f) ? { ...completion, type: 'fail' } : completion;
		}
	}

	close(): void {
		if (this.#connection !== undefined) this.#options.disconnect(this.#connection);
		this.#connection = undefined;
	}

	async #connect(signal: AbortSignal): Promise<Connection> {
		if (this.#connection !== undefined) return this.#connection;
		const { choose = ({ home }) => home, connect } = this.#options;
		const connection = await connect(this.#context.address(choose(this.#context)), this.#context);
		// The client was closed meanwhile.
		if (signal.aborted) this.#options.disconnect(connection);
		signal.throwIfAborted();
		this.#connection = connection;
		return connection;
	}
}
