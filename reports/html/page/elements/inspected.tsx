import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';

/**
 * A diagram whose parts have a `title`. Shows the title of the part under the pointer, or of the last touched part,
 * below the diagram. Tooltips appear late, and never on a phone.
 */
export function Inspected({ children }: { children: ComponentChildren }) {
	const [text, setText] = useState('');
	const read = ({ target }: Event) => {
		const part = target instanceof Element ? target.closest('g:has(> title)') : null;
		setText(part?.querySelector(':scope > title')?.textContent ?? '');
	};
	return (
		<div class="inspected" onPointerOver={read} onPointerDown={read}>
			{children}
			<output class="readout">{text}</output>
		</div>
	);
}
