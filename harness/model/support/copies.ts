/** A class, which may be abstract or have a private constructor. */
interface Class {
	readonly prototype: object;
}

/**
 * Makes `value instanceof original` true for instances from every copy of the class. Several copies exist because a
 * bundle may contain its own, and because a project may have installed the package twice. Subclasses keep the
 * ordinary `instanceof`, unless they are shared too.
 *
 * @param name identifies the class; the same in all copies
 */
export function shareAcrossCopies(original: Class, name: string): void {
	const mark = Symbol.for(`faultline.${name}`);
	Object.defineProperty(original.prototype, mark, { value: true });
	Object.defineProperty(original, Symbol.hasInstance, {
		value(this: unknown, value: unknown): boolean {
			if (this !== original) return Function.prototype[Symbol.hasInstance].call(this as () => void, value);
			return typeof value === 'object' && value !== null && mark in value;
		},
	});
}
