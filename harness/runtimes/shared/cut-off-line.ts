/** The last line of a trace that lacks its remaining events. It has no time. */
export function cutOffLine(dropped: number): string {
	return JSON.stringify({ kind: 'cut-off', detail: `${dropped} more events were not kept` });
}
