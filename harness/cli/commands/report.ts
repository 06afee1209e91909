import { defaultOut } from '../arguments/newest.ts';
import { type Command, commonOptions, defineCommand, flag, text } from '../command.ts';
import { mergeShards } from '../report/merge-shards.ts';
import { chooseMode } from '../report/modes.ts';
import { rewriteReport } from '../report/rewrite-report.ts';
import { serveReport } from '../report/serve-report.ts';

const mode = (describe: string) => ({ ...flag(describe), group: 'Modes (at most one):' });

export const report: Command = defineCommand({
	usage: 'report [paths..]',
	description: 'Regenerate or open an HTML report, or merge shards',
	positionals: {
		paths: {
			type: 'string',
			array: true,
			describe: `A run's folder or an --out folder [default: the newest in ${defaultOut}]. See also --merge`,
		},
	},
	options: {
		open: mode('Open the report of a run, a campaign or a benchmark in the browser, and serve it until Ctrl-C'),
		serve: mode('Like --open, but only print the URL'),
		merge: mode('Merge the shards of a campaign. The paths are blob files, or folders that contain them'),
		port: text('With --open or --serve: the port on 127.0.0.1 [default: any free port]'),
		reporter: text('With --merge: list, html, json, junit, github [default: list,html]'),
		out: text(`With --merge: output folder for reports and failing runs [default: ${defaultOut}]`),
		'shrink-budget': text('With --merge: time limit for shrinking one failure of each kind; 0s: off [default: 60s]'),
		json: flag('With --merge: print only JSON on stdout'),
		findings: text("With --merge: the findings folder to update [default: the config's]"),
		config: text('With --merge: config file [default: faultline.config.ts, if it exists]'),
		debug: commonOptions.debug,
	},
	usual: ['open', 'serve', 'port', 'merge', 'reporter', 'out'],
	examples: [
		['$0 report', 'regenerate the report of the newest run'],
		['$0 report --open', 'open the newest report'],
		['$0 report --merge shards --out merged --reporter list,html,junit', 'after `$0 campaign --shard`'],
	],
	run(args, environment) {
		const paths = args.paths ?? [];
		switch (chooseMode(paths, args)) {
			case 'open':
			case 'serve':
				return serveReport(paths[0], args, environment.output);
			case 'merge':
				return mergeShards(paths, { ...args, out: args.out ?? defaultOut }, environment);
			case undefined:
				return rewriteReport(paths[0], environment);
		}
	},
});
