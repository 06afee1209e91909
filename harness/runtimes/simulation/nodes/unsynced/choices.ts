import type { Random } from '../../../../model/index.ts';
import type { Choose } from './outcome.ts';

/** Loses everything that can be lost. */
export const loseAll: Choose = () => 0;

/**
 * Answers at random. Independent draws would hardly ever leave a long file almost whole, so each file gets one of three patterns:
 * all pages but one, the pages up to some point, or any pages.
 */
export function randomChoices(random: Random): Choose {
	let pattern = 'any';
	let incomplete = 0;
	return (options, question) => {
		if (question.kind === 'sectors' && random.chance(1 / 2)) return 0;
		if (question.kind !== 'page' || question.pages.length === 1) return random.integer(0, options - 1);
		const { index, pages } = question;
		if (index === 0) {
			pattern = random.pick(['all but one', 'all but one', 'in order', 'any']);
			incomplete = random.integer(0, pages.length - 1);
		}
		if (pattern === 'any') return random.integer(0, options - 1);
		if (index === incomplete) return random.integer(0, options - 2);
		return pattern === 'in order' && index > incomplete ? 0 : options - 1;
	};
}

/** Calls a function once for each possible sequence of answers. Their number grows exponentially with the pages. */
export function* everyChoice<Result>(run: (choose: Choose) => Result): Iterable<Result> {
	const path: { answer: number; readonly options: number }[] = [];
	do {
		let depth = 0;
		yield run((options) => {
			path[depth] ??= { answer: 0, options };
			return path[depth++]!.answer;
		});
		while (path.length > 0 && ++path.at(-1)!.answer === path.at(-1)!.options) path.pop();
	} while (path.length > 0);
}
