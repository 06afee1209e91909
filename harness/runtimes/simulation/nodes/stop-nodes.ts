import type { Clock } from '../../cluster.ts';
import { stopGraceMs } from '../../support.ts';
import type { SimulatedNode } from './node.ts';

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
	const cancel = clock.setTimer(stopGraceMs * 1e6, finish);
	for (const node of nodes) {
		node.stop(() => {
			if (--running === 0) clock.setTimer(0, finish);
		});
	}
}
