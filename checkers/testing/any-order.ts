import type { History, JsonValue, Operation } from '../../harness/model/index.ts';

/** Executes a request, and returns its complete answer. */
export type ServeRequest<State> = (
	state: State,
	operation: Pick<Operation, 'f' | 'input' | 'key'>,
) => { readonly state: State; readonly answer: JsonValue };

/**
 * Whether some order of the operations explains all answers. It tries every order: this is the definition of linearizability,
 * for histories of a dozen operations. A crashed operation may be left out.
 */
export function hasAnyOrder<State>(history: History, initial: State, serve: ServeRequest<State>): boolean {
	const isCrashed = ({ completed }: Operation) => completed === Number.POSITIVE_INFINITY;
	const search = (state: State, rest: readonly Operation[]): boolean => {
		if (rest.every(isCrashed)) return true;
		const firstReturn = Math.min(...rest.map(({ completed }) => completed));
		return rest.some((operation) => {
			if (operation.invoked > firstReturn) return false;
			const { state: next, answer } = serve(state, operation);
			if (!isCrashed(operation) && JSON.stringify(answer) !== JSON.stringify(operation.output)) return false;
			return search(
				next,
				rest.filter((one) => one !== operation),
			);
		});
	};
	return search(
		initial,
		[...history.operations()].filter(({ type }) => type !== 'fail'),
	);
}
