/** The types of anomalies that a lost suffix of a log causes. */
export const losses: readonly string[] = [
	'lost-write',
	'lost-element',
	'stale-value',
	'nonlinearizable',
	'version-went-back',
	'reused-version',
	'G0-realtime',
];
