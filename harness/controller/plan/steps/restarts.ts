import { nemesis, once, sequence, sleepMs, timetable } from '../../../generator/index.ts';
import type { Fault, Generator, Nemesis, NodeId } from '../../../model/index.ts';

export type RestartKind = 'kill' | 'stop' | 'power-failure';

const downMs = 50;

/** The nemeses with which a recording run restarts one node. */
export class Restarts {
	#node: NodeId = '';
	readonly nemeses: readonly Nemesis[] = [
		this.#nemesis('kill', { kind: 'crash', nodes: [] }),
		this.#nemesis('stop', { kind: 'stop', nodes: [] }),
		this.#nemesis('power-failure', { kind: 'crash', nodes: [], unsynced: 'lost' }),
	];

	/** Ends a node's program and starts it again. It does not wait until the node is ready. */
	restart(kind: RestartKind, node: NodeId): Generator {
		this.#node = node;
		const name = nameOf(kind);
		const inject = timetable([{ atMs: 0, f: 'inject', nemesis: name }]);
		return nemesis(sequence([inject, sleepMs(downMs), once({ f: 'heal', value: name })]));
	}

	#nemesis(kind: RestartKind, fault: Extract<Fault, { kind: 'crash' | 'stop' }>): Nemesis {
		return {
			name: nameOf(kind),
			description: 'restarts one node between two steps',
			kinds: [fault.kind],
			choose: () => ({ ...fault, nodes: [this.#node] }),
		};
	}
}

function nameOf(kind: RestartKind): string {
	return `steps-${kind}`;
}
