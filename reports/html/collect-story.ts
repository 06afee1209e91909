import {
	commandLine,
	describeConfirmation,
	describeStack,
	type FileLoss,
	type Overlap,
	ownStoryOf,
	type RunRecord,
	type SourceFrame,
	suspectFilesOf,
} from '../../harness/model/index.ts';
import { truncate } from '../../harness/model/secrets/mask-text.ts';
import { listOf } from '../../harness/model/support/words.ts';
import { formatCount, formatSeconds } from '../text/format.ts';
import { escapeControl, legible } from '../text/format-value.ts';
import { overlapRows } from '../text/overlap-rows.ts';
import type { FileData, FrameData, OverlapData, StackData, StoryData } from './story-data.ts';

/** These limits keep the page small. `story.json` has everything. */
const stepsMax = 60;
const framesMax = 24;
const filesMax = 20;
const linesMax = 40;
const lineLengthMax = 200;
const textMax = 1_000;

/** Formats the story of a run for the page; `null` if there is none. */
export function collectStory(run: RunRecord): StoryData | null {
	if (run.story === undefined) return null;
	const { headline, likelyCause, confirmation, steps, overlapping, files, gaps } = run.story;
	const [first = '', ...evidence] = headline.split('\n');
	const isOwn = ownStoryOf(run) !== undefined;
	const suspects = suspectFilesOf(run.story);
	const isCut =
		Math.max(steps.length, overlapping ? overlapRows(overlapping).length : 0) > stepsMax || files.length > filesMax;
	return {
		headline: legible(first, textMax),
		evidence: linesOf(evidence),
		isOwn,
		hasCalls: run.story.calls !== undefined,
		replay: isOwn || run.shrunk === undefined ? null : escapeControl(commandLine('replay', run.shrunk.file)),
		likelyCause: likelyCause ? { text: legible(likelyCause.text, textMax), stack: stackOf(likelyCause.frames) } : null,
		confirmation: confirmation
			? {
					result: confirmation.result,
					text: legible(describeConfirmation(confirmation), textMax),
					folder: confirmation.folder === undefined ? null : legible(confirmation.folder, textMax),
				}
			: null,
		steps: steps.slice(-stepsMax).map(({ time, kind, text, frames }) => ({
			time,
			text: legible(text, textMax),
			look: kind === 'fault' ? 'fault' : kind === 'anomaly' ? 'decisive' : 'plain',
			stack: stackOf(frames),
		})),
		overlap: overlapping ? overlapOf(overlapping) : null,
		files: suspects.slice(0, filesMax).map(fileOf),
		otherFiles: files
			.filter((file) => !suspects.includes(file))
			.slice(0, Math.max(0, filesMax - suspects.length))
			.map(fileOf),
		gaps: [...gaps, ...(isCut ? ['This page omits some steps or files. `story.json` has all.'] : [])].map((gap) =>
			legible(gap, textMax),
		),
	};
}

/** The label has the callers too, because the innermost function is often a helper. */
function stackOf(frames: readonly SourceFrame[] = []): StackData | null {
	const label = describeStack(frames, 3);
	if (label === undefined) return null;
	// The frames of libraries may be many, and must not displace those of the program.
	const half = framesMax / 2;
	const own = frames.findIndex(({ origin }) => origin === undefined);
	const omitted: SourceFrame = { function: '…', origin: 'dependency' };
	const shown = own > half + 1 ? [...frames.slice(0, half), omitted, ...frames.slice(own)] : frames;
	return { label: oneLine(label), frames: shown.slice(0, framesMax).map(frameOf) };
}

function frameOf({ function: name = '', file, line, address = '', origin, source }: SourceFrame): FrameData {
	return {
		name: oneLine(name),
		place: oneLine(file === undefined ? address : line === undefined ? file : `${file}:${line}`),
		isOwn: origin === undefined,
		source: source && line !== undefined ? { firstLine: source.firstLine, line, lines: linesOf(source.lines) } : null,
	};
}

function overlapOf(overlap: Overlap): OverlapData {
	return {
		summary: legible(overlap.summary, textMax),
		titles: overlap.sides.map(({ title }) => oneLine(title)),
		rows: overlapRows(overlap)
			.slice(0, stepsMax)
			.map(({ time, side, text, result, isDecisive, frames }) => ({
				time,
				side,
				text: legible(text, textMax),
				result: result === undefined ? null : oneLine(result),
				look: isDecisive ? 'decisive' : 'plain',
				stack: stackOf(frames),
			})),
	};
}

function fileOf({
	node,
	time,
	changedAt,
	path,
	sizeBefore,
	sizeAfter,
	fileSystems,
	difference,
	isDecisive,
}: FileLoss): FileData {
	const [before, after] = [sizeBefore, sizeAfter].map((size) =>
		size === null ? 'missing' : `${formatCount(size)} bytes`,
	);
	const possible =
		fileSystems.length === 0 ? '' : ` Possible on ${listOf(fileSystems.map((name) => name.replace('xfs', 'XFS')))}.`;
	const summary =
		changedAt === undefined
			? `${before} before the crash of ${node} at ${formatSeconds(time)}, ${after} after it.${possible}`
			: `${before} before ${node} changed it at ${formatSeconds(changedAt)}, ${after} at the crash at ${formatSeconds(time)}.`;
	return {
		path: oneLine(path),
		summary: oneLine(summary),
		isDecisive: isDecisive === true,
		difference: linesOf(difference),
	};
}

function linesOf(lines: readonly string[]): readonly string[] {
	return [...lines.slice(0, linesMax).map(oneLine), ...(lines.length > linesMax ? ['…'] : [])];
}

function oneLine(text: string): string {
	return escapeControl(truncate(text, lineLengthMax));
}
