import type { SourceFrame } from '../../harness/model/index.ts';

/**
 * Formats the innermost frames of the program's own code: `save (store.py:31) ← add (service.py:12)`. If all frames
 * belong to libraries, it formats those. Empty if no frame has a name or a line.
 */
export function stackLabel(frames: readonly SourceFrame[] = [], framesMax = 2): string {
	const named = frames.filter((frame) => (frame.function ?? frame.file) !== undefined);
	const own = named.filter(({ isLibrary }) => isLibrary !== true);
	return (own.length > 0 ? own : named).slice(0, framesMax).map(frameLabel).join(' ← ');
}

function frameLabel({ function: name, file, line }: SourceFrame): string {
	if (file === undefined) return name ?? '';
	const base = file.slice(file.lastIndexOf('/') + 1);
	const place = line === undefined ? base : `${base}:${line}`;
	return name === undefined ? place : `${name} (${place})`;
}
