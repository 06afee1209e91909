// Node loads this into each thread of the measured campaign. It writes the `Note`s of `account.ts` to a file.
const { subscribe } = require('node:diagnostics_channel');
const { appendFileSync } = require('node:fs');

function note(fields) {
	appendFileSync('notes.jsonl', `${JSON.stringify({ atMs: Date.now(), ...fields })}\n`);
}

subscribe('faultline:job', ({ phase, planned }) => note({ type: 'job', phase, options: planned.options }));

subscribe('faultline:phases', (phases) => {
	const group = phases.find(({ kind }) => kind === undefined);
	note({ type: 'phase', name: group?.describe().replace(/[\d,]+ /, '') ?? phases.at(-1)?.kind ?? 'other' });
});

subscribe('faultline:run', ({ history, faults, verdict }) =>
	note({
		type: 'run',
		valid: verdict.valid,
		successes: [...history.events()].filter(({ type }) => type === 'ok').map(({ time }) => time),
		injections: faults.filter(({ type }) => type === 'inject'),
	}),
);
