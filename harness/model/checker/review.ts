/** The user's decisions about behaviors that are suspicious, but may be intended. */
import { maskText, truncate } from '../secrets/mask-text.ts';
import type { Anomaly, ReviewItem } from './verdict.ts';

/** Names of behaviors, from a definition, a config or options. */
export interface ReviewDecisions {
	/** Intended behaviors. Each must be a whole name, so that it cannot turn off a rule. */
	readonly allow?: readonly string[] | undefined;
	/** Behaviors that make a run invalid. The first words of a name are enough: `exit` forbids every exit that is not allowed. */
	readonly forbid?: readonly string[] | undefined;
}

const nameLengthMax = 120;

/**
 * Makes a text usable as the name of a behavior: one short line without secrets, control characters, or commas, which separate
 * names on the command line.
 */
export function behaviorName(text: string): string {
	return truncate(
		maskText(text)
			.replace(/[\s,\p{Cc}\p{Cf}\p{Cs}]+/gu, ' ')
			.trim(),
		nameLengthMax,
	);
}

/** A whole name in `forbid` wins over `allow`, which wins over the first words of a name. */
export function decisionOn(behavior: string, decisions: ReviewDecisions): 'allowed' | 'forbidden' | undefined {
	const allow = (decisions.allow ?? []).map(behaviorName);
	const forbid = (decisions.forbid ?? []).map(behaviorName);
	if (allow.includes(behavior) && !forbid.includes(behavior)) return 'allowed';
	return forbid.some((words) => behavior === words || isStartOf(behavior, words)) ? 'forbidden' : undefined;
}

function isStartOf(behavior: string, words: string): boolean {
	return behavior.startsWith(words) && /[ :]/.test(behavior.charAt(words.length));
}

/** Why a result with these behaviors is `unknown`: `to review: stale-read in items`. */
export function reviewReason(items: readonly ReviewItem[]): string {
	return `to review: ${items.map(({ behavior }) => behavior).join(', ')}`;
}

/** The behavior whose entry in `forbid` has made this an anomaly, if any. */
export function forbiddenBehaviorOf({ details }: Anomaly): string | undefined {
	const behavior = details?.['forbidden'];
	return typeof behavior === 'string' ? behavior : undefined;
}
