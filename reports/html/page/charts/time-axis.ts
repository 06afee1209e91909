/** The visible time range, in seconds since the start of the run. */
export type TimeRange = readonly [from: number, to: number];

/** The margins of every plot, in pixels: equal, so that all plots share one time axis. */
export const axisWidth = 64;
export const rightPadding = 18;
