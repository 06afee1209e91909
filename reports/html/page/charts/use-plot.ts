import type { RefObject } from 'preact';
import { useWidth } from '../elements/use-width.ts';
import type { PixelScale } from './crowds.ts';
import { axisWidth, rightPadding, type TimeRange } from './time-axis.ts';

/** The element, the width and the scale of a diagram that shares the time axis of the charts. */
export function usePlot(
	range: TimeRange,
	end: number,
): { readonly frame: RefObject<HTMLDivElement | null>; readonly width: number; readonly scale: PixelScale } {
	const [frame, width] = useWidth<HTMLDivElement>();
	const plotWidth = Math.max(width - axisWidth - rightPadding, 50);
	const x = (second: number) => axisWidth + ((second - range[0]) / (range[1] - range[0])) * plotWidth;
	return { frame, width, scale: { x, left: axisWidth, right: axisWidth + plotWidth, end } };
}
