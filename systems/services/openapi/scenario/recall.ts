import { type LearningSession, Objects } from '../learn/objects.ts';
import type { LearnedLesson } from '../learned.ts';
import { describe } from '../requests.ts';
import { afterMoves, type Move } from './references.ts';

/** Applies the lessons of an earlier run to a fresh copy of the service. It creates only the objects that other lessons refer to. */
export class Recall {
	readonly #session: LearningSession;
	readonly #moves: Move[] = [];

	constructor(session: LearningSession) {
		this.#session = session;
	}

	/** Returns the lesson with the ids of this copy. */
	async apply(lesson: LearnedLesson): Promise<LearnedLesson> {
		if (!('resource' in lesson)) return 'effect' in lesson ? afterMoves(lesson, this.#moves) : lesson;
		const moved = afterMoves(lesson, this.#moves);
		if (!('resource' in moved) || moved.resource.referenced === '') return moved;
		const objects = new Objects(this.#session, moved.resource);
		objects.fields = moved.resource.fields;
		const { answer, object } = await objects.create();
		if (object === undefined) return { skipped: moved.resource.route, reason: describe(answer) };
		await objects.readUntil(object, Boolean, true);
		const resource = { ...moved.resource, referenced: object.id };
		this.#moves.push({ from: lesson.resource, to: resource });
		return { resource };
	}
}
