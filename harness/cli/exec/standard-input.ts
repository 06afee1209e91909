import type { SimulatedCommand } from '../../runtimes/simulation/exec/command.ts';
import { inputBlocks, repeatable } from '../../runtimes/simulation/exec/input-blocks.ts';

type ReadInput = SimulatedCommand['readInput'];

/** The stdin of this process. It stays untouched unless the command reads it. */
export class HostInput {
	#blocks: AsyncIterator<Uint8Array> | undefined;

	/** A terminal delivers each line when it is typed. */
	readonly read: ReadInput = async () => {
		this.#blocks ??= process.stdin.isTTY ? process.stdin[Symbol.asyncIterator]() : inputBlocks(process.stdin);
		return (await this.#blocks.next()).value;
	};

	/** Returns a reader that begins at the first byte, so that each of several runs gets the same input. */
	readonly fromStart: () => ReadInput = repeatable(this.read);

	close(): void {
		if (this.#blocks !== undefined) process.stdin.destroy();
	}
}
