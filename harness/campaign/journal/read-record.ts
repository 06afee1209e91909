import { readFileSync } from 'node:fs';
import { type CampaignHeader, type CampaignRun, type FaultPointReport, UsageError } from '../../model/index.ts';
import { noBuild } from '../plan/builds.ts';
import { runKey } from '../plan/plan.ts';
import { type CampaignLine, type Controller, parseLine } from './records.ts';

/** The contents of a journal or a blob. */
export interface CampaignRecord {
	readonly file: string;
	readonly header: CampaignHeader;
	readonly controller: Controller;
	/** In order of completion. */
	readonly runs: readonly CampaignRun[];
	readonly faultPointReports: readonly FaultPointReport[];
	/** Wall time until the last line. */
	readonly millis: number;
	/** False for a campaign that was interrupted or is still running. */
	readonly ended: boolean;
}

/**
 * Reads a journal or a blob. Ignores an incomplete last line, which a killed process leaves. Throws a `UsageError`
 * for any other error in the file.
 */
export function readRecord(file: string): CampaignRecord {
	const lines = readText(file).split('\n').slice(0, -1);
	const [first, ...rest] = lines.map((text, index) => parse(text, file, index + 1));
	if (first?.type !== 'campaign') {
		throw new UsageError(
			`${file}:1: expected the header of a campaign, got ${first === undefined ? 'nothing' : `a line of type \`${first.type}\``}`,
		);
	}
	const runs = new Map<string, CampaignRun>();
	const faultPointReports: FaultPointReport[] = [];
	const builds = { ...first.header.builds };
	let millis = 0;
	let ended = false;
	for (const [index, line] of rest.entries()) {
		if (ended || line.type === 'campaign')
			throw new UsageError(`${file}:${index + 2}: expected no line of type \`${line.type}\` here`);
		if (line.type === 'run') {
			runs.set(runKey(line.run), line.run);
			millis = line.elapsedMs;
		} else if (line.type === 'faultPoints') {
			faultPointReports.push(line.report);
			millis = line.elapsedMs;
		} else if (line.type === 'files') {
			builds[line.program] = { ...(builds[line.program] ?? noBuild), computer: line.files };
		} else {
			millis = line.millis;
			ended = true;
			for (const key of line.withdrawn ?? []) runs.delete(key);
		}
	}
	const header = Object.keys(builds).length === 0 ? first.header : { ...first.header, builds };
	return { file, header, controller: first.controller, runs: [...runs.values()], faultPointReports, millis, ended };
}

function readText(file: string): string {
	try {
		return readFileSync(file, 'utf8');
	} catch (error) {
		throw new UsageError(`Cannot read ${file}: ${(error as Error).message}`, { cause: error });
	}
}

function parse(text: string, file: string, number: number): CampaignLine {
	try {
		return parseLine(text);
	} catch (error) {
		throw new UsageError(
			`${file}:${number}: expected a line of a campaign's journal in the format of this version of Faultline: ${(error as Error).message}`,
			{ cause: error },
		);
	}
}
