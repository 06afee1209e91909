import { useRef, useState } from 'preact/hooks';

export function CopyCommand({ command, deterministic }: { command: string; deterministic: boolean }) {
	const code = useRef<HTMLElement>(null);
	const [copied, setCopied] = useState(false);
	async function copy() {
		setCopied(await copyText(command, code.current));
		setTimeout(() => setCopied(false), 2_000);
	}
	return (
		<div class="replay">
			<span class="replay-title">{deterministic ? 'Repeat this run exactly' : 'Run the same test again'}</span>
			<code ref={code}>{wordsOf(command)}</code>
			<button type="button" onClick={() => void copy()} aria-live="polite">
				{copied ? 'Copied' : 'Copy'}
			</button>
		</div>
	);
}

/** One element for each word: browsers would also break a line after the hyphens of `--nodes`. */
function wordsOf(command: string) {
	return command.split(' ').flatMap((word, index) => [
		index === 0 ? '' : ' ',
		<span key={index} class="command-word">
			{word}
		</span>,
	]);
}

/** If the clipboard is not available, selects the text, so that the user can copy it with the keyboard. */
async function copyText(text: string, element: HTMLElement | null): Promise<boolean> {
	try {
		await navigator.clipboard.writeText(text);
		return true;
	} catch {
		if (element !== null) getSelection()?.selectAllChildren(element);
		return false;
	}
}
