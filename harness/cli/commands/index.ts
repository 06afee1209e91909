import type { Command } from '../command.ts';
import { bench } from './bench.ts';
import { build } from './build.ts';
import { campaign } from './campaign.ts';
import { check } from './check.ts';
import { docs } from './docs.ts';
import { doctor } from './doctor.ts';
import { exec } from './exec.ts';
import { init } from './init.ts';
import { list } from './list.ts';
import { mcp } from './mcp.ts';
import { replay } from './replay.ts';
import { report } from './report.ts';
import { run } from './run.ts';
import { shrink } from './shrink.ts';
import { verify } from './verify.ts';
import { worker } from './worker.ts';

/** Every command, in the order of `--help`. */
export const commands: readonly Command[] = [
	init,
	run,
	campaign,
	replay,
	shrink,
	report,
	check,
	exec,
	verify,
	list,
	docs,
	doctor,
	build,
	bench,
	worker,
	mcp,
];
