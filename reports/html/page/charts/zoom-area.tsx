import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { PixelScale } from './crowds.ts';
import type { TimeRange } from './time-axis.ts';

/** Zooms like the charts: drag over a time range, double-click for the whole run. */
export function ZoomArea({
	scale: { left, right },
	range,
	whole,
	zoom,
	children,
}: {
	scale: PixelScale;
	range: TimeRange;
	whole: TimeRange;
	zoom: (range: TimeRange) => void;
	children: ComponentChildren;
}) {
	const frame = useRef<HTMLDivElement>(null);
	const [dragged, setDragged] = useState<readonly [from: number, to: number] | null>(null);
	const placeOf = (event: PointerEvent) => {
		const place = event.clientX - (frame.current?.getBoundingClientRect().left ?? 0);
		return Math.min(right, Math.max(left, place));
	};
	const secondAt = (place: number) => range[0] + ((place - left) / (right - left)) * (range[1] - range[0]);
	const end = () => {
		if (dragged !== null) {
			const from = Math.min(...dragged);
			const to = Math.max(...dragged);
			if (to - from > 3) zoom([secondAt(from), secondAt(to)]);
		}
		setDragged(null);
	};
	return (
		// biome-ignore lint/a11y/noStaticElementInteractions: keys and fingers zoom with the buttons above the charts
		<div
			class="zoom-area"
			ref={frame}
			onPointerDown={(event) => {
				// Touch scrolls the page instead.
				if (event.pointerType === 'mouse') setDragged([placeOf(event), placeOf(event)]);
			}}
			onPointerMove={(event) => dragged !== null && setDragged([dragged[0], placeOf(event)])}
			onPointerUp={end}
			onPointerLeave={end}
			onDblClick={() => zoom(whole)}
		>
			{children}
			{dragged !== null && (
				<div
					class="zoom-selection"
					style={{ left: `${Math.min(...dragged)}px`, width: `${Math.abs(dragged[1] - dragged[0])}px` }}
				/>
			)}
		</div>
	);
}
