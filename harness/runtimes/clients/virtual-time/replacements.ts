import { syncBuiltinESMExports } from 'node:module';

type Original = (...args: never[]) => unknown;

/** Tracks patched functions, so that they can be restored. */
export class Replacements {
	readonly #undo: (() => void)[] = [];

	/** Replaces a function of an object. `make` gets the original, bound to the object. */
	replace<Target extends object, Name extends keyof Target>(
		target: Target,
		name: Name,
		make: (original: Target[Name]) => unknown,
	): void {
		this.replaceMethod(target, name, (original) => make((original as Original).bind(target) as Target[Name]));
	}

	/** Replaces a method of a prototype, or a class. */
	replaceMethod<Target extends object, Name extends keyof Target>(
		target: Target,
		name: Name,
		make: (original: Target[Name]) => unknown,
	): void {
		const own = Object.getOwnPropertyDescriptor(target, name);
		const value = make(target[name]);
		Object.defineProperty(target, name, {
			value,
			enumerable: own?.enumerable ?? false,
			configurable: true,
			writable: true,
		});
		this.#undo.push(() => {
			// Other code has wrapped the replacement, and must keep its wrapper.
			if (target[name] !== value) return;
			if (own === undefined) delete target[name];
			else Object.defineProperty(target, name, own);
		});
	}

	/** Makes the changes visible to `import { … } from 'node:…'`. */
	publish(): void {
		syncBuiltinESMExports();
	}

	undo(): void {
		for (const undo of this.#undo.splice(0).reverse()) undo();
		syncBuiltinESMExports();
	}
}
