import { closeSync, openSync, renameSync, writeFileSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { makeOutputFolder } from '../../controller/store/output-folder.ts';
import type { CampaignHeader, CampaignRun, FaultPointReport, FolderHashes } from '../../model/index.ts';
import type { CampaignRecord } from './read-record.ts';
import type { CampaignLine, Controller } from './records.ts';

/** The journal cannot be written, for example because the disk is full. Exit code 255; recorded runs are kept. */
export class JournalError extends Error {
	override readonly name = 'JournalError';
}

export const journalName = 'journal.jsonl';

/** Records the finished runs of a campaign. Each run is flushed to the operating system before the campaign continues. */
export class Journal {
	readonly #file: string;
	readonly #descriptor: number;

	/** Creates a journal and replaces an existing one. */
	static begin(out: string, header: CampaignHeader, controller: Controller): Journal {
		return new Journal(out, [{ type: 'campaign', header, controller }]);
	}

	/** Takes over the journal of an interrupted campaign. */
	static continue(
		out: string,
		{ header, runs, faultPointReports, millis }: CampaignRecord,
		controller: Controller,
	): Journal {
		const ended = runs.map((run) => ({ type: 'run', run, elapsedMs: millis }) as const);
		const tried = faultPointReports.map((report) => ({ type: 'faultPoints', report, elapsedMs: millis }) as const);
		return new Journal(out, [{ type: 'campaign', header, controller }, ...ended, ...tried]);
	}

	/** Replaces the file atomically. A process that still writes to the old file does no harm. */
	private constructor(out: string, lines: readonly CampaignLine[]) {
		this.#file = join(out, journalName);
		const temporary = `${this.#file}.tmp`;
		this.#descriptor = guard(this.#file, () => {
			makeOutputFolder(out);
			writeFileSync(temporary, lines.map(toLine).join(''));
			renameSync(temporary, this.#file);
			return openSync(this.#file, 'a');
		});
	}

	append(run: CampaignRun, elapsedMs: number): void {
		this.#write({ type: 'run', run, elapsedMs: Math.round(elapsedMs) });
	}

	faultPoints(report: FaultPointReport, elapsedMs: number): void {
		this.#write({ type: 'faultPoints', report, elapsedMs: Math.round(elapsedMs) });
	}

	/** @param program see `programKey` */
	files(program: string, files: FolderHashes): void {
		this.#write({ type: 'files', program, files });
	}

	/** @param withdrawn the `runKey` of each run that another one has replaced */
	end(millis: number, withdrawn: readonly string[] = []): void {
		this.#write({ type: 'end', millis, ...(withdrawn.length > 0 && { withdrawn }) });
	}

	close(): void {
		closeSync(this.#descriptor);
	}

	#write(line: CampaignLine): void {
		const bytes = Buffer.from(toLine(line));
		guard(this.#file, () => {
			for (let written = 0; written < bytes.length;) written += writeSync(this.#descriptor, bytes, written);
		});
	}
}

function toLine(line: CampaignLine): string {
	return `${JSON.stringify(line)}\n`;
}

function guard<T>(file: string, task: () => T): T {
	try {
		return task();
	} catch (error) {
		const { code, message } = error as NodeJS.ErrnoException;
		const remedy = code === 'ENOSPC' ? 'The disk is full: free some space' : 'Choose a different folder with --out';
		throw new JournalError(
			`Cannot write the campaign's journal ${file}: ${message}. ${remedy}. Then rerun the command to resume the campaign.`,
			{ cause: error },
		);
	}
}
