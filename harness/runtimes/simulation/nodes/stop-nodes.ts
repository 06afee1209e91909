import type { Clock } from '../../cluster.ts';
import type { SimulatedNode } from './node.ts';

/** The time that a program has for its shutdown, as in `docker stop`. */
const graceNanos = 10e9;

/** Asks the programs to shut down. Calls `then` in an event of its own, when all have ended or the grace period is over. */
export function stopNodes(nodes: readonly SimulatedNode[], clock: Clock, then: () => void): void {
	let running = nodes.length;
	let isOver = false;
	const finish = (): void => {
		if (isOver) return;
		isOver = true;
		cancel();
		then();
	};
	const cancel = clock.setTimer(graceNanos, finish);
	for (const node of nodes) {
		node.stop(() => {
			if (--running === 0) clock.setTimer(0, finish);
		});
	}
}
