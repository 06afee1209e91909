import { type ComponentChildren, createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { isIn } from '../../trace/select-parts.ts';
import type { MessagePart } from '../../trace/trace-data.ts';

/** The parts of the run whose messages are embedded in the page; `null` if there are none. */
export const MessageParts = createContext<readonly MessagePart[] | null>(null);

/** A link to the messages at a time, in nanoseconds; only its content if the page has no messages at that time. */
export function MomentLink({ time, children }: { time: number; children: ComponentChildren }) {
	const parts = useContext(MessageParts);
	if (parts === null || !isIn(parts, time)) return <>{children}</>;
	return (
		<a href={`#t=${time / 1e9}s`} title="The messages at this time">
			{children}
		</a>
	);
}

/** A link to the events at a time, in nanoseconds. */
export function TimelineLink({ time, children }: { time: number; children: ComponentChildren }) {
	return (
		<a href={`#events=${(time / 1e9).toFixed(6)}s`} title="The events at this time">
			{children}
		</a>
	);
}
