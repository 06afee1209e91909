import { setFlagsFromString } from 'node:v8';
import { installVirtualTime } from '../../runtimes/clients/virtual-time/install.ts';

/** Lets V8 keep its optimized code from one run to the next. Call it once in a thread that only simulates. The flags apply to the process. */
export function keepOptimizedCode(): void {
	// No object outlives its run, so a full collection between two runs would discard their shapes, and all code that knows them.
	setFlagsFromString('--retain-maps-for-n-gc=1000');
	setFlagsFromString('--no-flush-bytecode');
	// Each change of a global discards optimized code too, so the replacements are never undone.
	installVirtualTime();
}
